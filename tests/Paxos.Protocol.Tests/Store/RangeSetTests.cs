using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Protocol.Tests.Store;

/// <summary>The union of ranges against a model that tries every key.</summary>
public sealed class RangeSetTests
{
    private static readonly byte[][] Bounds = [[0], [0, 0], [1], [1, 0], [1, 0, 0], [1, 255], [2], [2, 0], [3], [255], [255, 255]];

    // Every gap between two bounds begins with one of these.
    private static readonly byte[][] Keys = [.. Bounds, .. Bounds.Select(bound => (byte[])[.. bound, 0])];

    private static readonly KeyRange[] Ranges = [.. Bounds.SelectMany(key => Bounds.Append([]).Select(end => new KeyRange(key, end)))];

    [Fact]
    public void Union_contains_a_range_or_a_set_exactly_if_it_contains_each_key()
    {
        var random = new Prng(5);
        for (var round = 0; round < 500; round++)
        {
            var given = Ranges.Where(range => range.Contains(range.From.Span) && random.Chance(range.IsSingle ? 0.15 : 0.03))
                .OrderBy(_ => random.NextBits()).ToArray();
            var outside = Keys.Where(key => !given.Any(range => range.Contains(key))).ToArray();
            var some = new SortedSet<byte[]>(Keys.Where(_ => random.Chance(0.15)), KeyComparer.Instance);

            var union = new RangeSet(given);

            Assert.Equal(!some.Overlaps(outside), union.Contains([.. some]));
            Assert.DoesNotContain(Ranges, range => union.Contains(range.From, range.RangeEnd)
                == outside.Any(key => range.Contains(key) || range.From.Span.SequenceEqual(key)));
        }
    }
}
