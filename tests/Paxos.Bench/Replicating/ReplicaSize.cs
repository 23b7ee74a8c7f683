using Google.Protobuf;
using Paxos.Bench.Goals;
using Paxos.Bench.Overload;
using Paxos.Bench.Systems;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using static Paxos.Bench.Output.Table;
using static Paxos.Bench.Replicating.ReplicaControl;

namespace Paxos.Bench.Replicating;

/// <summary>Replicas whose nodes have 512 MiB each: they copy or resynchronize 2 GB, or follow a deletion of 500,000 keys.</summary>
internal sealed class ReplicaSize(BenchArguments arguments, TextWriter progress)
{
    private const int LimitMebibytes = 512;
    private const int SourceMebibytes = 1_908;
    private const int QuotaMebibytes = 8_192;
    private const int DeletedKeys = 500_000;

    public async Task<IReadOnlyList<Figure>> MeasureAsync() => [await MeasureDeletionAsync(), await MeasureCopyAsync()];

    /// <summary>One node has all roles, so it holds the store and the difference, and is the feeder.</summary>
    public async Task<Figure> MeasureResyncAsync()
    {
        await using var etcd = await StartEtcdAsync();
        using var objects = new ObjectLoad(AddressOf(etcd.Endpoints), SourceMebibytes, progress);
        await objects.FillAsync();
        using var limit = new MemoryCgroup(LimitMebibytes, await PaxosCluster.FindNodeAsync());
        string[] settings = [SettingFor(etcd.Endpoints), $"quotaMebibytes: {QuotaMebibytes}", "replicaAutoResync: true"];
        await using var replica = await PaxosCluster.StartAsync("replica", ClusterShape.PlaceCombined(1), _ => limit.Program, settings);
        await progress.WriteLineAsync(Text($"The copy took {await UntilStreamingAsync(replica.Endpoints):0} s."));
        await replica.Members[0].KillAsync();
        var revision = await objects.UpdateOnePercentAsync();
        using var memory = new MemoryWatch(replica.Members);
        await LimitedCluster.StartAsync(replica.Members[0]);
        var looks = 0;
        var seconds = await UntilAsync(replica.Endpoints, "the resynchronization", info =>
        {
            looks++;
            var isWhole = info.Revision == revision || info.Revision == revision - (objects.Count / 100);
            return isWhole && info.Stage == Node.Protos.ReplicaInfo.Types.Stage.Streaming && info.Keys == objects.Count
                ? info.State == "Streaming" && info.Revision == revision
                : throw new InvalidOperationException($"The replica lacks a complete state: {info}");
        });
        var equalKeys = await CountEqualKeysAsync(replica.Endpoints);
        var details = Text($"complete at all {looks} looks; then {equalKeys:#,0} keys are equal; peak {memory.PeakOf(_ => true):0} MiB");
        return new("a standby of 2 GB misses 1% of the keys and a compaction", seconds, "s", Details: details);
    }

    private static string Describe(MemoryWatch memory, LimitedCluster replica) => replica.Ended.Count == 0
        ? Text($"peak {memory.PeakOf(_ => true):0} MiB")
        : throw new InvalidOperationException($"{string.Join(", ", replica.Ended)} did not survive.");

    private Task<EtcdCluster> StartEtcdAsync() => EtcdCluster.StartAsync(
        members: 1, () => arguments.Etcd ?? EtcdPrograms.Server, $"--quota-backend-bytes={(long)QuotaMebibytes << 20}");

    private Task<LimitedCluster> StartReplicaAsync(EtcdCluster etcd) => LimitedCluster.StartAsync(
        "replica", arguments, isApart: arguments.Systems is ["apart"], QuotaMebibytes, _ => LimitMebibytes, SettingFor(etcd.Endpoints));

    private async Task<Figure> MeasureCopyAsync()
    {
        await using var etcd = await StartEtcdAsync();
        using var objects = new ObjectLoad(AddressOf(etcd.Endpoints), SourceMebibytes, progress);
        await objects.FillAsync();

        // With a user, the replica must also read a whole snapshot.
        using var connection = new Connection(AddressOf(etcd.Endpoints));
        await connection.Etcd.Auth.UserAddAsync(new() { Name = "reader", Password = "secret" });
        await progress.WriteLineAsync("Copying.");
        await using var replica = await StartReplicaAsync(etcd);
        using var memory = new MemoryWatch(replica.Members);
        var seconds = await UntilAsync(replica.Endpoints, "the copy", info => info.State == "Streaming" && info.Keys == objects.Count);
        var control = (await Programs.BuildAsync(Programs.FindRoot())).Control;
        var fencing = Command.RunAsync(".", control, "--endpoints", $"{replica.Endpoints[0]}", "replica", "fence", "--yes");
        var checking = await UntilAsync(replica.Endpoints, "the fence", _ => fencing.IsCompleted);
        await fencing;
        var details = Text($"{objects.Count:#,0} objects; the checks of a fence take {checking:0} s; {Describe(memory, replica)}");
        return new("copying a source of 2 GB", seconds, "s", Details: details);
    }

    private async Task<Figure> MeasureDeletionAsync()
    {
        await using var etcd = await StartEtcdAsync();
        await using var replica = await StartReplicaAsync(etcd);
        using var memory = new MemoryWatch(replica.Members);
        using var connection = new Connection(AddressOf(etcd.Endpoints));
        await progress.WriteLineAsync(Text($"Writing {DeletedKeys:#,0} keys."));
        foreach (var numbers in Enumerable.Range(0, DeletedKeys).Chunk(125))
        {
            var puts = numbers.Select(it => new PutRequest { Key = Bytes(Text($"/events/{it:00000000}")), Value = Bytes("value") });
            await connection.Etcd.Keys.TxnAsync(new() { Success = { puts.Select(put => new RequestOp { RequestPut = put }) } });
        }

        await UntilAsync(replica.Endpoints, "all keys", info => info.Keys == DeletedKeys);
        await connection.Etcd.Keys.DeleteRangeAsync(new() { Key = Bytes("/events/"), RangeEnd = Bytes("/events0") });
        var seconds = await UntilAsync(replica.Endpoints, "the deletion", info => info.Keys == 0);
        var details = Describe(memory, replica);
        await progress.WriteLineAsync(Text($"The deletion took {seconds:0.0} s; {details}."));
        return new(Text($"following a deletion of {DeletedKeys:#,0} keys"), seconds, "s", Details: details);

        static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);
    }
}
