using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Overload;
using Paxos.Bench.Systems;
using Paxos.Processes;
using static Paxos.Bench.Output.Table;
using static Paxos.Bench.Replicating.ReplicaControl;

namespace Paxos.Bench.Replicating;

/// <summary>A replica's lag behind a busy etcd, its catching up after a pause, and the writers' pause in switches.</summary>
/// <param name="seconds">The length of the pause. The lag is measured for half as long.</param>
internal sealed class ReplicaLag(BenchArguments arguments, int seconds, TextWriter progress)
{
    private const int SwitchCount = 6;

    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        var control = (await Programs.BuildAsync(Programs.FindRoot())).Control;
        await using var etcd = await EtcdCluster.StartAsync(
            () => arguments.Etcd ?? EtcdPrograms.Server, $"--quota-backend-bytes={8L << 30}");
        using var updates = new PacedUpdates(AddressOf(etcd.Endpoints));
        await updates.RunAsync(double.PositiveInfinity, Task.Delay(TimeSpan.FromSeconds(3)));
        var highest = await updates.RunAsync(double.PositiveInfinity, Task.Delay(TimeSpan.FromSeconds(8)));
        await updates.CompactAsync();
        await using var first = await PaxosCluster.StartCombinedWithAsync(SettingFor(etcd.Endpoints));
        await UntilStreamingAsync(first.Endpoints);
        List<Figure> figures = [await MeasureLagAsync(updates, first, highest), await MeasureCatchUpAsync(updates, first, highest)];
        await progress.WriteLineAsync("Switching.");
        figures.Add(new("writers' pause in a switch from etcd, with its stop", await SwitchAsync(control, etcd, first), "s", AtMost: 5));

        await using var second = await PaxosCluster.StartCombinedWithAsync(SettingFor(first.Endpoints));
        var pauses = new List<double>();
        for (var (from, to) = (first, second); pauses.Count < SwitchCount; (from, to) = (to, from))
        {
            pauses.Add(await SwitchAsync(control, from, to));
        }

        var details = Text($"the longest of {SwitchCount}; the shortest took {pauses.Min():0.00} s");
        return [.. figures, new("writers' pause in a switch between two clusters", pauses.Max(), "s", AtMost: 1, Details: details)];
    }

    // From etcd's acknowledgement of a write to its event at a watcher of the replica.
    private async Task<Figure> MeasureLagAsync(PacedUpdates updates, PaxosCluster replica, double highest)
    {
        await progress.WriteLineAsync(Text($"etcd reaches {highest:#,0} updates a second. Measuring the lag at half of that."));
        using var connection = new Connection(AddressOf(replica.Endpoints));
        using var watch = connection.Etcd.Watches.Watch();
        var all = ByteString.CopyFrom(0);
        await watch.RequestStream.WriteAsync(
            new() { CreateRequest = new() { Key = all, RangeEnd = all, StartRevision = updates.Revision + 1 } });
        var arrivals = new List<(long Revision, long At)>();
        var rate = await updates.RunAsync(highest / 2, ReceiveAsync());
        var lags = arrivals.Select(
            it => Stopwatch.GetElapsedTime(updates.Acknowledged[it.Revision], it.At).TotalMilliseconds).Order().ToList();
        var details = Text($"median {lags[lags.Count / 2]:0} ms, at {rate:#,0} updates a second; etcd alone reaches {highest:#,0}");
        return new("lag behind etcd, p99", lags[lags.Count * 99 / 100], "ms", AtMost: 200, Details: details);

        async Task ReceiveAsync()
        {
            for (var clock = Stopwatch.StartNew(); clock.Elapsed.TotalSeconds < seconds / 2.0 && await watch.ResponseStream.MoveNext();)
            {
                arrivals.AddRange(watch.ResponseStream.Current.Events.Select(it => (it.Kv.ModRevision, Stopwatch.GetTimestamp())));
            }
        }
    }

    private async Task<Figure> MeasureCatchUpAsync(PacedUpdates updates, PaxosCluster replica, double highest)
    {
        await progress.WriteLineAsync($"Pausing the replica for {seconds} s.");
        var missed = 0L;
        var catchingUp = PauseAsync();
        var rate = await updates.RunAsync(highest / 2, catchingUp);
        var details = Text($"{missed:#,0} revisions behind, while etcd takes {rate:#,0} updates a second");
        return new($"catching up after a pause of {seconds} s", await catchingUp, "s", AtMost: seconds, Details: details);

        async Task<double> PauseAsync()
        {
            var before = updates.Revision;
            replica.Cluster.Nodes.ToList().ForEach(node => node.Pause());
            await Task.Delay(TimeSpan.FromSeconds(seconds));
            missed = updates.Revision - before;
            replica.Cluster.Nodes.ToList().ForEach(node => node.Resume());

            // It has caught up when it lacks less than the updates of 200 ms.
            return await UntilAsync(replica.Endpoints, "catching up", info => updates.Revision - info.Revision < highest / 10);
        }
    }

    // A writer that knows both addresses: from its last write at the source to its first at the successor.
    private static async Task<double> SwitchAsync(string control, IMemberSystem from, PaxosCluster to)
    {
        await UntilStreamingAsync(to.Endpoints);
        var lastAtSource = WriteUntilAsync(from, succeeds: false);
        var firstAtSuccessor = WriteUntilAsync(to, succeeds: true);
        await Command.RunAsync(".", control, "--endpoints", $"{to.Endpoints[0]}", "replica", "fence", "--yes");
        if (from is EtcdCluster)
        {
            // As the manual says: after SIGTERM, etcd would wait for its watches.
            await Task.WhenAll(from.Members.Select(member => member.KillAsync()));
        }

        await Command.RunAsync(".", control, "--endpoints", $"{to.Endpoints[0]}", "replica", "promote", "--yes");
        return Stopwatch.GetElapsedTime(await lastAtSource, await firstAtSuccessor).TotalSeconds;
    }

    /// <returns>The timestamp of the last write that succeeded.</returns>
    private static async Task<long> WriteUntilAsync(ISystem cluster, bool succeeds)
    {
        using var connection = new Connection(AddressOf(cluster.Endpoints));
        var writtenAt = Stopwatch.GetTimestamp();
        for (var hasSucceeded = !succeeds; hasSucceeded != succeeds; await Task.Delay(TimeSpan.FromMilliseconds(5)))
        {
            try
            {
                await connection.Etcd.Keys.PutAsync(new() { Key = ByteString.CopyFromUtf8("writer") }, deadline: Connection.Deadline);
                writtenAt = Stopwatch.GetTimestamp();
                hasSucceeded = true;
            }
            catch (RpcException)
            {
                hasSucceeded = false;
            }
        }

        return writtenAt;
    }
}
