using System.Diagnostics;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Etcd.Tests.Lifecycle;
using Paxos.Node.Protos;
using Xunit.Abstractions;
using static Google.Protobuf.ByteString;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>
/// A switchover over a long link loses something in each stage. Its caller is always gone, and nobody stops etcd. The test prints when
/// writes came back; the simulator checks that time.
/// </summary>
public sealed class InterruptedSwitchoverTests(ITestOutputHelper output)
{
    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly List<string> acknowledged = [];
    private readonly Stopwatch clock = Stopwatch.StartNew();

    public static IEnumerable<object[]> Cases =>
        from isEtcd in (bool[])[true, false]
        from stage in new[] { Stage.Checking, Stage.Fencing, Stage.Fenced }
        from loss in "caller feeder link way-back".Split(' ')
        where isEtcd ? loss != "way-back" : stage != Stage.Fenced
        select new object[] { isEtcd, stage, loss };

    [LongTheory]
    [MemberData(nameof(Cases))]
    public async Task One_cluster_accepts_writes_afterwards_and_has_them_all(bool isEtcd, Stage stage, string loss)
    {
        await using Site source = isEtcd ? new EtcdSite() : new PaxosSite();
        await using var replica = new PaxosSite(nodes: 3);
        using var link = new Link(source.Ports, isCut: false, RoundTrip);
        using var wayBack = new Link(replica.Ports, isCut: false, RoundTrip);
        await (source is EtcdSite etcd ? etcd.StartAsync() : ((PaxosSite)source).StartAsync());
        replica.Variables["PAXOS_REPLICA_OF"] = link.Urls;
        await replica.StartAsync();
        var feeder = $"{(await replica.UntilStateAsync("Streaming"))["feeder"]}";
        using var atSource = source.OpenChannel();
        using var atReplica = replica.OpenChannel(replica.Cluster.Nodes.First(node => node.Name != feeder).ClientPort);
        var control = new Replica.ReplicaClient(atReplica);
        Assert.True(await TryWriteAsync(atSource));

        await control.SwitchoverAsync(
            new() { TimeoutMilliseconds = (long)Deadline.TotalMilliseconds, ClientUrls = { wayBack.Urls.Split(',') } });
        TimeSpan? deadline = null;
        await WriteUntilAsync(now => now >= stage);
        var linkReturn = TimeSpan.Zero;
        wayBack.SetCut(loss == "way-back");
        if (loss == "feeder")
        {
            await replica.Cluster.Nodes.Single(node => node.Name == feeder).KillAsync();
        }
        else if (loss == "link")
        {
            link.SetCut(isCut: true);
            await WriteUntilAsync(now => now <= Stage.Streaming || (now > Stage.Fencing && clock.Elapsed > deadline));
            link.SetCut(isCut: false);
            linkReturn = clock.Elapsed;
        }

        await WriteUntilAsync(now => now <= Stage.Streaming);

        var isPromoted = await TryWriteAsync(atReplica);
        Assert.NotEqual(isPromoted, await TryWriteAsync(atSource));
        var late = clock.Elapsed - (deadline < linkReturn ? linkReturn : deadline);
        output.WriteLine($"{(isEtcd ? "etcd" : "ours")}, {stage}, {loss}: {(isPromoted ? "promoted" : "abandoned")}, "
            + (late is { } time ? $"{time.TotalSeconds:+0.0;-0.0} s from the deadline or the link's return" : "without a pause"));
        var keys = await (isPromoted ? replica : source).RunAsync("get w --prefix --keys-only");
        Assert.Empty(acknowledged.Except(keys.Split('\n')));

        Task WriteUntilAsync(Func<Stage, bool> holds) =>
            Wait.UntilAsync("the switchover goes on", async () => holds(await WriteAndLookAsync()), interval: PollInterval);

        async Task<Stage> WriteAndLookAsync()
        {
            await TryWriteAsync(atSource);
            var info = await control.GetStatusAsync(new());
            deadline ??= info.FenceMillisecondsLeft > 0 ? clock.Elapsed + TimeSpan.FromMilliseconds(info.FenceMillisecondsLeft) : null;
            return info.Stage;
        }
    }

    private async Task<bool> TryWriteAsync(GrpcChannel channel)
    {
        var key = $"w{acknowledged.Count}";
        try
        {
            await new Node.Protos.Etcd.KV.KVClient(channel).PutAsync(new() { Key = CopyFromUtf8(key) });
            acknowledged.Add(key);
            return true;
        }
        catch (RpcException refusal) when (refusal.StatusCode is StatusCode.DataLoss or StatusCode.FailedPrecondition)
        {
            return false;
        }
    }
}
