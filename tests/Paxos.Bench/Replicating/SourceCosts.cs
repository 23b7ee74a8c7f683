using System.Net;
using Google.Protobuf;
using Paxos.Bench.Goals;
using Paxos.Bench.Overload;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Paxos.Processes.Slowness;
using static Paxos.Bench.Output.Table;
using static Paxos.Bench.Replicating.ReplicaControl;

namespace Paxos.Bench.Replicating;

/// <summary>What a copy and a comparison cost an etcd, for several orders of sizes, and beside another build if one is given.</summary>
internal sealed class SourceCosts(BenchArguments arguments, TextWriter progress)
{
    private const int GrowthMebibytesMax = 100;
    private const int LargestBytes = 1_500_000;
    private const int TransactionKeys = 100;
    private const int SnapshotWrites = 5;

    private static readonly ByteString Noise = BenchKeys.RandomValue(LargestBytes);

    private static readonly Content[] Contents =
    [
        new("100,000 small keys", 100_000, _ => 200),
        new("100,000 small keys, 150 ms away", 100_000, _ => 200, RoundTripMilliseconds: 150),
        new("3,000 small keys and 40 of 1.5 MB, in turns", 9_120, key => key % 3_040 < 3_000 ? 100 : LargestBytes),
        new("400 keys of 500 KB, not compacted", 400, _ => 500_000, IsCompacted: false),
        new("2,100 small keys, then 400 of 500 KB", 2_500, key => key < 2_100 ? 1_000 : 500_000),
    ];

    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        var figures = new List<Figure>();
        foreach (var content in Contents)
        {
            await using var etcd = await EtcdCluster.StartAsync(
                members: 1, () => arguments.Etcd ?? EtcdPrograms.Server, $"--snapshot-count={SnapshotWrites}");
            await FillAsync(etcd, content);
            var (mebibytes, peak, seconds) = await CopyAsync(etcd, content, await PaxosCluster.FindNodeAsync());
            var details = Text($"peak {peak:0} MiB, copied in {seconds:0.0} s");
            if (arguments.Other is { } program)
            {
                var other = await CopyAsync(etcd, content, program);
                details += Text($"; the other build: {other.Mebibytes:0} MiB, {other.Seconds:0.0} s");
            }

            figures.Add(new($"etcd's growth: {content.Name}", mebibytes, "MiB", AtMost: GrowthMebibytesMax, Details: details));
            await progress.WriteLineAsync(Text($"{content.Name}: {mebibytes:0} MiB; {details}"));
        }

        return figures;
    }

    private static async Task FillAsync(EtcdCluster etcd, Content content)
    {
        using var connection = new Connection(AddressOf(etcd.Endpoints));
        var puts = Enumerable.Range(0, content.Keys).Select(key => new PutRequest
        {
            Key = ByteString.CopyFromUtf8(Text($"/registry/{key:000000}")),
            Value = UnsafeByteOperations.UnsafeWrap(Noise.Memory[..content.BytesOf(key)]),
        });
        var revision = 0L;
        foreach (var batch in puts.GroupBy(put => put.Value.Length).SelectMany(it => it.Chunk(it.Key > 1_000 ? 1 : TransactionKeys)))
        {
            var request = new TxnRequest { Success = { batch.Select(put => new RequestOp { RequestPut = put }) } };
            revision = (await connection.Etcd.Keys.TxnAsync(request)).Header.Revision;
        }

        if (content.IsCompacted)
        {
            await connection.Etcd.Keys.CompactAsync(new() { Revision = revision, Physical = true });
        }

        // After a snapshot of its own, etcd does not load the large writes at its start.
        for (var write = 0; write <= SnapshotWrites; write++)
        {
            await connection.Etcd.Keys.PutAsync(new() { Key = ByteString.CopyFromUtf8("last") });
        }
    }

    private static async Task<(double Mebibytes, double Peak, double Seconds)> CopyAsync(
        EtcdCluster etcd, Content content, string program)
    {
        // Memory that etcd has used before would hide its growth.
        await etcd.Members[0].KillAsync();
        await LimitedCluster.StartAsync(etcd.Members[0]);
        var direct = IPEndPoint.Parse($"{etcd.Endpoints[0]}");
        var distant = new IPEndPoint(IPAddress.Loopback, FreePorts.Take());
        var roundTrip = TimeSpan.FromMilliseconds(content.RoundTripMilliseconds);
        using var link = roundTrip > TimeSpan.Zero ? new DelayingProxy(distant, direct, _ => () => roundTrip) : null;
        using var memory = new MemoryWatch(etcd.Members);
        await using var replica = await PaxosCluster.StartAsync(
            "replica", ClusterShape.PlaceCombined(1), _ => program, $"replicaOf: [\"http://{(link is null ? direct : distant)}\"]");
        var seconds = await UntilStreamingAsync(replica.Endpoints);
        await UntilAsync(replica.Endpoints, "a comparison", info => info.ComparedKeys > content.Keys);
        return (memory.LargestGain, memory.PeakOf(_ => true), seconds);
    }

    private sealed record Content(string Name, int Keys, Func<int, int> BytesOf, bool IsCompacted = true, int RoundTripMilliseconds = 0);
}
