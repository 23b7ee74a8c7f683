using Paxos.Primitives;
using Paxos.Serving.Watching;
using Paxos.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Watching;

public sealed class IntervalTreeTests
{
    private readonly IntervalTree<KeyRange> tree = new();

    [Fact]
    public void A_key_finds_exactly_the_ranges_that_contain_it()
    {
        var random = new Prng(1);
        var present = new SortedSet<KeyRange>(KeyRanges.Order);
        for (var step = 0; step < 3_000; step++)
        {
            var from = random.Next(10, 40);
            var range = new KeyRange(Bytes($"{from}"), random.Chance(0.1) ? KeyRange.Unbounded : Bytes($"{from + random.Next(1, 9)}"));
            if (present.Remove(range))
            {
                tree.Remove(range);
            }
            else
            {
                present.Add(range);
                tree.Add(range, range);
            }

            var key = $"{random.Next(10, 50)}";
            Assert.Equal(present.Where(each => each.Contains(Bytes(key).Span)), Find(key));
        }
    }

    [Fact]
    [Trait("Rule", "M6")]
    public void A_search_visits_few_of_many_prefixes()
    {
        foreach (var range in Enumerable.Range(10_000, 20_000).Select(number => KeyRange.OfPrefix(Bytes($"{number}/"))))
        {
            tree.Add(range, range);
        }

        Assert.Single(Find("17000/a"));
        Assert.Empty(Find("27000-a"));
        Assert.InRange(tree.Visits, 2, 100);
    }

    private List<KeyRange> Find(string key)
    {
        var found = new List<KeyRange>();
        tree.FindContaining(Bytes(key).Span, found);
        return found;
    }
}
