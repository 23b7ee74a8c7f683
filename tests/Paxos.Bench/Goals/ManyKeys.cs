using System.Diagnostics;
using System.Globalization;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>What a million keys cost: memory, the time of a snapshot beside the writes, and that until a cluster is ready again.</summary>
internal static class ManyKeys
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Measures.</summary>
    public static async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        await using var system = await PaxosCluster.StartApartAsync(new ClusterShape());
        var cluster = system.Cluster;
        var learners = system.Cluster.Of("learner");
        using var stopping = new CancellationTokenSource();
        var watching = Task.WhenAll(learners.Select(learner => LongestSnapshotAsync(learner, stopping.Token)));
        var clock = Stopwatch.StartNew();
        await BuiltInClient.PutAsync(system, Memory.ManyKeys, Memory.ManyKeys);
        var filled = clock.Elapsed;
        await cluster.UntilAsync("no learner makes a snapshot", async () =>
            (await Task.WhenAll(learners.Select(learner => learner.LookAsync()))).All(facts => facts?.SnapshotState == "Idle"));
        await stopping.CancelAsync();
        var snapshot = (await watching).Max();
        var memory = learners.Max(learner => ProcessUsage.ResidentMebibytes(learner.ProcessId));

        await Task.WhenAll(cluster.Nodes.Select(node => node.KillAsync()));
        clock.Restart();
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        return
        [
            new Figure("resident memory of a learner with a million keys", memory, "MiB", Details: string.Create(
                CultureInfo.InvariantCulture, $"written in {filled.TotalSeconds:0} s by {Load.Writers} workers")),
            new Figure("its longest snapshot, beside the writes", snapshot.TotalSeconds, "s"),
            new Figure("all ten nodes ready after all were killed", clock.Elapsed.TotalSeconds, "s", Details: string.Create(
                CultureInfo.InvariantCulture,
                $"a learner then takes {learners.Max(learner => ProcessUsage.ResidentMebibytes(learner.ProcessId)):0} MiB")),
        ];
    }

    private static async Task<TimeSpan> LongestSnapshotAsync(ClusterNode learner, CancellationToken stopping)
    {
        var longest = TimeSpan.Zero;
        var clock = new Stopwatch();
        while (!stopping.IsCancellationRequested)
        {
            if ((await learner.LookAsync())?.SnapshotState == "Writing")
            {
                clock.Start();
                longest = clock.Elapsed > longest ? clock.Elapsed : longest;
            }
            else
            {
                clock.Reset();
            }

            await Task.Delay(LookInterval, CancellationToken.None);
        }

        return longest;
    }
}
