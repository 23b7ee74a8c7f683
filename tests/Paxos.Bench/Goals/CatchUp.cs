using System.Diagnostics;
using System.Globalization;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>
/// Measures how fast a learner catches up that was away while the acceptors trimmed their journals: it fetches a snapshot, and then the log
/// after it.
/// </summary>
/// <param name="mebibytes">How far it is behind.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class CatchUp(int mebibytes, TextWriter progress)
{
    private const double MegabytesPerSecondGoal = 100;
    private const int ValueBytes = 256 * 1024;

    // A snapshot is written in slices beside the other work, at most 20 MB/s.
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Measures.</summary>
    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        // One learner's snapshot must be enough to trim.
        await using var system = await PaxosCluster.StartApartAsync(new ClusterShape(), "trimCopies: 1");
        var cluster = system.Cluster;
        var source = cluster["learner1"];
        var late = cluster["learner2"];
        await late.KillAsync();
        await progress.WriteLineAsync($"Writing {mebibytes} MiB.");
        await Load.FillAsync(system, mebibytes, ValueBytes);
        await UntilTrimmedAsync(cluster, source);
        var target = (await source.LookAsync())!.AppliedTo;

        var clock = Stopwatch.StartNew();
        late.Start();
        await UntilAsync("learner2 has caught up", async () => (await late.LookAsync())?.AppliedTo >= target);
        var seconds = clock.Elapsed.TotalSeconds;
        var snapshot = late.Log.Contains(" from the snapshot", StringComparison.Ordinal) ? "by snapshot and log" : "by log alone";
        return
        [
            new Figure(
                $"a learner {mebibytes} MiB behind catches up", mebibytes * 1.048576 / seconds, "MB/s", AtLeast: MegabytesPerSecondGoal,
                Details: string.Create(CultureInfo.InvariantCulture, $"{seconds:0.#} s with the start of its process, {snapshot}")),
        ];
    }

    private static Task UntilTrimmedAsync(ProcessCluster cluster, ClusterNode source) =>
        UntilAsync("learner1 has made its snapshots and the acceptors have trimmed", async () =>
            await source.LookAsync() is { SnapshotState: "Idle", SnapshotSlot: > 0 and var slot }
            && (await Task.WhenAll(cluster.Of("acceptor").Select(node => node.LookAsync()))).All(facts => facts?.TrimmedTo == slot));

    private static Task UntilAsync(string what, Func<Task<bool>> holds) => Wait.UntilAsync(what, holds, Timeout, LookInterval);
}
