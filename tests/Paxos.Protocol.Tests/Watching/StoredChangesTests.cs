using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Paxos.Serving.Watching;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Protocol.Tests.Watching;

public sealed class StoredChangesTests
{
    [Theory]
    [InlineData(0, 50, false)]
    [InlineData(200, 50, false)]
    [InlineData(16_000, 2, false)]
    [InlineData(16_000, 30, true)]
    public void Values_stay_in_their_batch_only_if_they_fill_much_of_it_and_all_that_they_retain_is_charged(int bytes, int count, bool stay)
    {
        var batch = RandomNumberGenerator.GetBytes(1 << 20);
        var changes = Enumerable.Range(0, count).Select(index => new Change(
            new KeyValue(batch.AsMemory(index, 8), batch.AsMemory(index * bytes, bytes), 2, 9 + index, 2),
            new KeyValue(batch.AsMemory(index, 8), new byte[100_000].AsMemory(0, bytes), 2, 2, 1)));
        var stored = new StoredChanges(new ChangesResult(99, 100, [.. changes]) { AccessVersion = 7 });

        var result = stored.Detached;

        var arrays = result.Changes.SelectMany(it => new[] { it.Current.Key, it.Current.Value, it.Previous!.Key, it.Previous.Value })
            .Select(part => MemoryMarshal.TryGetArray(part, out var segment) ? segment.Array! : []).ToHashSet();
        var charged = new EventMemory(new WatchLimits(1 << 30, 1)).BufferOf(result).Bytes;
        Assert.Equal(stay, arrays.Contains(batch));
        Assert.InRange(charged, arrays.Sum(array => array.Length), 3 * result.Changes.Sum(change => change.Bytes));
        Assert.True(stored.Encoded.Span.SequenceEqual(OperationResultCodec.Encode(result, new()).Written));
    }

    [Fact]
    public void Previous_values_may_retain_what_the_current_ones_leave_of_the_limit()
    {
        var changes = Enumerable.Range(0, 8).Select(index => new Change(
            new KeyValue(new byte[8], new byte[16_000], 2, 9 + index, 2),
            new KeyValue(new byte[8], new byte[index == 0 ? 500_000 : 80_000].AsMemory(0, 16_000), 2, 2, 1))).ToList();

        var result = new StoredChanges(new ChangesResult(99, 100, changes)).Detached;

        var areShared = changes.Zip(result.Changes, (stored, it) => stored.Previous!.Value.Equals(it.Previous!.Value));
        Assert.Equal([false, .. Enumerable.Repeat(true, 7)], areShared);
        Assert.Equal(7 * 64_000, result.SlackBytes);
    }
}
