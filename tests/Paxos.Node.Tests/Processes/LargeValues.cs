using System.Buffers.Binary;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Keys whose values of 50 KB follow from their number and round, so that a test can check them without holding them.</summary>
internal static class LargeValues
{
    public const int ValueBytes = 50_000;

    private static readonly ParallelOptions Workers = new() { MaxDegreeOfParallelism = 16 };

    public static ByteString KeyOf(int number) => ByteString.CopyFromUtf8($"large/{number:D6}");

    public static ByteString ValueOf(int number, int round)
    {
        var bytes = new byte[ValueBytes];
        for (var at = 0; at < ValueBytes; at += sizeof(long))
        {
            BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(at), ((long)number << 40) + ((long)round << 32) + at);
        }

        return UnsafeByteOperations.UnsafeWrap(bytes);
    }

    public static Task WriteAsync(StoreClient client, int count, int round) => Parallel.ForAsync(0, count, Workers, async (number, token) =>
        await new KV.KVClient(client.Channel).PutAsync(
            new() { Key = KeyOf(number), Value = ValueOf(number, round) }, cancellationToken: token));

    /// <summary>Reads all keys, in pages.</summary>
    public static async Task CheckAsync(StoreClient client, int count, int round)
    {
        var keys = new KV.KVClient(client.Channel);
        foreach (var page in Enumerable.Range(0, count).Chunk(50))
        {
            var listed = await keys.RangeAsync(new() { Key = KeyOf(page[0]), RangeEnd = KeyOf(page[^1] + 1) });
            Assert.Equal(page.Length, listed.Kvs.Count);
            Assert.All(page.Zip(listed.Kvs), pair => Assert.True(ValueOf(pair.First, round) == pair.Second.Value, $"key {pair.First}"));
        }
    }

    public static string[] FilesOf(ClusterNode node) =>
        [.. Directory.GetFiles(node.DataFolder, "values-*", SearchOption.AllDirectories).Order()];

    /// <summary>Waits until a learner has all its values in files, and a snapshot.</summary>
    public static Task UntilSavedAsync(ProcessCluster cluster, ClusterNode node) => cluster.UntilAsync(
        $"{node.Name} has its values in files",
        async () => await node.LookAsync() is { Values: { Missing: 0, Unwritten: 0 }, SnapshotState: "Idle", SnapshotSlot: > 0 });
}
