using System.Runtime.InteropServices;

namespace Paxos.Store.Codecs;

/// <summary>
/// A watch's result whose keys and values are still the store's own. Only another process needs it encoded. Any thread may read it; at
/// worst, two do the same work.
/// </summary>
public sealed class StoredChanges(ChangesResult stored)
{
    // Smaller changes are cheaper to copy into one array than to look at singly.
    private const int SharedChangeBytesMin = 1 << 10;

    // A value lies in the batch that wrote it. A slow watcher must not keep a large batch alive for one small value.
    private const int RetainedFactorMax = 3;

    private byte[]? encoded;

    public ReadOnlyMemory<byte> Encoded => encoded ??= OperationResultCodec.Encode(stored, new() { Gathers = true }).Finish();

    /// <summary>The same changes, which keep at most three times their size alive.</summary>
    public ChangesResult Detached => field ??= stored.Changes.Sum(change => change.Bytes - SharedChangeBytesMin) > 0
        ? CopyScattered()
        : (ChangesResult)OperationResultCodec.Decode(Encoded);

    private static byte[] ArrayOf(KeyValue pair) => MemoryMarshal.TryGetArray(pair.Value, out var segment) ? segment.Array! : [];

    // The limit is on the sum, and the arrays that are used best come first.
    private (HashSet<byte[]> Arrays, long SlackBytes) ChooseShared()
    {
        var arrays = new List<byte[]>();
        var usedBytes = new Dictionary<byte[], long>();
        var slackMax = 0L;
        foreach (var change in stored.Changes)
        {
            Count(change.Current);
            Count(change.Previous);
        }

        var shared = new HashSet<byte[]>();
        var slack = 0L;
        foreach (var array in arrays.OrderBy(array => array.Length / usedBytes[array]))
        {
            var unused = Math.Max(0, array.Length - usedBytes[array]);
            if (slack + unused <= slackMax)
            {
                slack += unused;
                shared.Add(array);
            }
        }

        return (shared, slack);

        void Count(KeyValue? pair)
        {
            if (pair is { Value.IsEmpty: false })
            {
                slackMax += (RetainedFactorMax - 1) * pair.Value.Length;
                CollectionsMarshal.GetValueRefOrAddDefault(usedBytes, ArrayOf(pair), out var isKnown) += pair.Value.Length;
                if (!isKnown)
                {
                    arrays.Add(ArrayOf(pair));
                }
            }
        }
    }

    private ChangesResult CopyScattered()
    {
        var (shared, slack) = ChooseShared();
        return stored with
        {
            Changes = [.. stored.Changes.Select(it => new Change(Detach(it.Current), it.Previous is null ? null : Detach(it.Previous)))],
            SlackBytes = slack,
        };

        KeyValue Detach(KeyValue pair) =>
            pair with { Key = pair.Key.ToArray(), Value = shared.Contains(ArrayOf(pair)) ? pair.Value : pair.Value.ToArray() };
    }
}
