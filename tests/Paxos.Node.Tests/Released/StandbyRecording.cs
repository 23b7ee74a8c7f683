using System.Net;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Released;

internal enum StandbyState
{
    Fenced,
    Locked,
    Resynchronizing,
    Superseded,
}

/// <summary>
/// Brings a standby into a state, and records it with its source. Commands and snapshots encode a state differently, so the standby is
/// recorded twice: before its first snapshot, and after one that has the state.
/// </summary>
internal static class StandbyRecording
{
    public const string SourceFile = "source.tar.gz";
    public const string LogFile = "log.tar.gz";
    public const string SnapshotFile = "snapshot.tar.gz";
    public const string DigestFile = "standby.txt";

    private const string SnapshotVariable = "PAXOS_SNAPSHOT_MEBIBYTES";

    // Only heartbeats add to the log of such a standby, one a second, and a snapshot is due after some hundred.
    private static readonly TimeSpan SnapshotLimit = TimeSpan.FromMinutes(20);

    public static string PathOf(string version, StandbyState state, string file) =>
        ReleasedVersion.PathOf(version, Path.Combine($"{state}".ToLowerInvariant(), file));

    public static Task WriteAllAsync(string version) => Task.WhenAll(
        WriteAsync(version, StandbyState.Fenced, FenceAsync),
        WriteAsync(version, StandbyState.Locked, LockAsync),
        WriteAsync(version, StandbyState.Resynchronizing, BeginResyncAsync),
        WriteAsync(version, StandbyState.Superseded, SupersedeAsync));

    private static async Task WriteAsync(string version, StandbyState state, Func<SampleSite, SampleSite, Task> reach)
    {
        await using SampleSite source = new(), standby = new();
        standby.Variables[SnapshotVariable] = "64";
        await reach(source, standby);
        Directory.CreateDirectory(PathOf(version, state, ""));
        await File.WriteAllTextAsync(PathOf(version, state, DigestFile), await standby.DigestAsync());
        await Task.WhenAll(standby.Node.KillAsync(), source.Node.KillAsync());
        await DataTarball.CreateAsync(PathOf(version, state, SourceFile), source.Cluster);
        await DataTarball.CreateAsync(PathOf(version, state, LogFile), standby.Cluster);

        standby.Variables.Remove(SnapshotVariable);
        await standby.StartAsync();
        var reached = (await standby.Cluster.LookAsync(standby.Node)).AppliedTo;
        await Wait.UntilAsync(
            $"a snapshot has the state {state}",
            async () => await standby.Node.LookAsync() is { SnapshotState: "Idle" } facts && facts.SnapshotSlot > reached,
            SnapshotLimit,
            interval: TimeSpan.FromSeconds(1));
        await standby.Node.KillAsync();
        await DataTarball.CreateAsync(PathOf(version, state, SnapshotFile), standby.Cluster);
    }

    private static async Task FillAndReplicateAsync(SampleSite source, SampleSite replica)
    {
        await source.StartAsync();
        await source.Store.FillAsync();
        await source.RunAsync($"user add root:{SampleSite.RootPassword}");
        await source.RunAsync("user grant-role root root");
        await replica.ReplicateAsync(source);
    }

    // A fence with the default deadline would store no options.
    private static async Task FenceAsync(SampleSite source, SampleSite standby)
    {
        await FillAndReplicateAsync(source, standby);
        await standby.RunAsync("replica fence --deadline=10m --yes");
    }

    private static async Task LockAsync(SampleSite source, SampleSite standby)
    {
        await FillAndReplicateAsync(source, standby);
        await source.RunAsync("auth enable");
        standby.NeedsLogin = true;
        await standby.Cluster.UntilAsync(
            "the standby is locked", async () => (await standby.RunAsync("auth status")).Contains("true", StringComparison.Ordinal));
    }

    // A source that was promoted by force needs the owner's consent. The link is cut when the large values of the first page are staged.
    private static async Task BeginResyncAsync(SampleSite source, SampleSite standby)
    {
        await using var origin = new SampleSite();
        await origin.StartAsync();
        await PutAsync(origin, "small", count: 4_100, bytes: 1);
        await FillAndReplicateAsync(origin, source);

        var roundTrip = TimeSpan.Zero;
        var address = new IPEndPoint(IPAddress.Loopback, FreePorts.Take());
        using var link = new DelayingProxy(address, IPEndPoint.Parse(source.Endpoint), _ => () => roundTrip);
        await standby.StartWithSourceAsync($"{address}");
        await standby.UntilStreamingAsync();
        await standby.Node.KillAsync();
        await source.RunAsync("replica promote --force --detach --yes");
        await source.RunAsync("del counter");
        await PutAsync(source, "changed", count: 8, bytes: 200_000);

        roundTrip = TimeSpan.FromSeconds(1);
        await standby.StartAsync();
        await standby.UntilStateAsync("SourceCompacted");
        var control = new Protos.Replica.ReplicaClient(standby.Cluster.Clients[0].Channel);
        await control.ResynchronizeAsync(new());
        await standby.Cluster.UntilAsync(
            "the first page is compared", async () => await control.GetStatusAsync(new()) is { Resynchronizing: true, ComparingKeys: > 0 });
    }

    private static async Task SupersedeAsync(SampleSite successor, SampleSite oldPrimary)
    {
        await FillAndReplicateAsync(oldPrimary, successor);
        await successor.Node.KillAsync();
        await oldPrimary.RunAsync("put unreplicated write");
        await oldPrimary.Node.KillAsync();
        await successor.StartAsync();
        await successor.RunAsync("replica promote --force --failover --yes");
        await successor.Store.FillAsync();
        await oldPrimary.StartWithSourceAsync(successor.Endpoint);
        await oldPrimary.UntilStateAsync("Superseded");
    }

    private static Task PutAsync(SampleSite site, string prefix, int count, int bytes)
    {
        var keys = new KV.KVClient(site.Cluster.Clients[0].Channel);
        var value = ByteString.CopyFrom(new byte[bytes]);
        return Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (number, cancellationToken) =>
        {
            var put = new PutRequest { Key = ByteString.CopyFromUtf8($"{prefix}/{number}"), Value = value };
            await keys.PutAsync(put, cancellationToken: cancellationToken);
        });
    }
}
