using System.Buffers.Binary;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Replication.Source;
using Paxos.Primitives.Modes;

namespace Paxos.Node.Tests.Replication;

public sealed class WatchReaderTests
{
    private static readonly byte[] Sample =
        [.. Frame(new() { Created = true }), .. Frame(Events(5, 6, 6)), .. Frame(new()), .. Frame(Events(7, 7))];

    [Fact]
    public async Task Only_the_last_change_of_a_revision_ends_it_wherever_the_stream_is_cut()
    {
        (long, bool)[] expected = [(5, true), (6, false), (6, true), (7, false), (7, true)];

        for (var length = 0; length <= Sample.Length; length++)
        {
            var (items, _) = await ReadAsync(Sample[..length]);

            Assert.Equal(expected.Take(items.Count), items.Select(item => (item.Change!.ModRevision, item.IsLast)));
            Assert.Equal(length == Sample.Length, items.Count == expected.Length);
        }
    }

    [Fact]
    public async Task A_compaction_is_an_item_and_another_cancellation_a_failure()
    {
        var (items, _) = await ReadAsync(Frame(new() { Canceled = true, CompactRevision = 8 }));
        var (_, failure) = await ReadAsync(Frame(new() { Canceled = true, CancelReason = "etcdserver: permission denied" }));

        Assert.Equal([new WatchItem(null, IsLast: true, 8)], items);
        Assert.Equal(ReplicaCondition.SourceDenied, Assert.IsType<SourceException>(failure).Problem.Condition);
    }

    [Theory]
    [InlineData(7, 1, 5_000_000)]
    [InlineData(7, 5_000_000, 0)]
    [InlineData(6, 1, 5_000_000)]
    public async Task A_change_above_the_limit_fails_only_after_all_earlier_ones(long revision, int keyBytes, int valueBytes)
    {
        var response = Events(5, 6, revision);
        response.Events[2].Kv.Key = ByteString.CopyFrom(new byte[keyBytes]);
        response.Events[2].Kv.Value = ByteString.CopyFrom(new byte[valueBytes]);
        response.Events[2].Kv.CreateRevision = 3;

        var (items, failure) = await ReadAsync(Frame(response));

        Assert.Equal([(5, true), (6, revision > 6)], items.Select(item => (item.Change!.ModRevision, item.IsLast)));
        var problem = Assert.IsType<SourceException>(failure).Problem;
        Assert.Equal(ReplicaCondition.TooLarge, problem.Condition);
        Assert.StartsWith($"revision {revision} has", problem.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_damaged_byte_causes_an_exception_that_would_end_the_node()
    {
        foreach (var (index, bit) in Enumerable.Range(0, 8 * Sample.Length).Select(number => Math.DivRem(number, 8)))
        {
            byte[] damaged = [.. Sample];
            damaged[index] ^= (byte)(1 << bit);

            var (_, failure) = await ReadAsync(damaged);

            Assert.True(failure is null || SourceException.IsExpected(failure), $"byte {index}, bit {bit}: {failure}");
        }
    }

    private static WatchResponse Events(params long[] revisions) =>
        new() { Events = { revisions.Select(it => new Event { Kv = new() { Key = ByteString.CopyFromUtf8("k"), ModRevision = it } }) } };

    private static byte[] Frame(WatchResponse response)
    {
        response.Header = new() { ClusterId = 1, Revision = 9 };
        byte[] frame = [0, 0, 0, 0, 0, .. response.ToByteArray()];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), response.CalculateSize());
        return frame;
    }

    private static async Task<(List<WatchItem> Items, Exception? Failure)> ReadAsync(byte[] bytes)
    {
        using var stream = new MemoryStream(bytes);
        var reader = new WatchReader(stream, header => _ = header ?? throw new InvalidDataException());
        var items = new List<WatchItem>();
        return (items, await Record.ExceptionAsync(async () =>
        {
            await foreach (var item in reader.ReadAsync(CancellationToken.None))
            {
                items.Add(item);
            }
        }));
    }
}
