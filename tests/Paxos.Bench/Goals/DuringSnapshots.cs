using System.Diagnostics;
using System.Globalization;
using Paxos.Bench.Changing;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>
/// Compares the writes a second while both learners write snapshots with those while none does. One load runs throughout; the learners'
/// status divides its time.
/// </summary>
/// <param name="seconds">How long the load lasts at least; at most four times that, until enough of it was beside a snapshot.</param>
internal sealed class DuringSnapshots(int seconds)
{
    private const double ShareGoal = 0.7;
    private const double BesideSecondsLeast = 3;
    private const int StoreMebibytes = 128;
    private const int FillingBytes = 1_024;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>Measures, with snapshots that come often.</summary>
    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        await using var system = await PaxosCluster.StartApartAsync(new ClusterShape(), "snapshotMebibytes: 16");
        await Load.FillAsync(system, StoreMebibytes, FillingBytes);
        await using var writes = new SteadyWrites(system.Cluster);
        var (beside, without) = await WatchAsync(system.Cluster.Of("learner"), writes);
        var share = beside.PerSecond / without.PerSecond;
        return
        [
            new Figure(
                "rate of writes during snapshots ÷ rate between them", share, "", AtLeast: ShareGoal,
                Details: string.Create(
                    CultureInfo.InvariantCulture,
                    $"{beside.PerSecond:#,0}/s in {beside.Seconds:0.#} s, {without.PerSecond:#,0}/s in {without.Seconds:0.#} s; "
                    + $"{SteadyWrites.Workers} workers, a store of {StoreMebibytes} MiB, both learners at once")),
        ];
    }

    private async Task<(Part Beside, Part Without)> WatchAsync(IReadOnlyList<ClusterNode> learners, SteadyWrites writes)
    {
        var beside = new Part();
        var without = new Part();
        var clock = Stopwatch.StartNew();
        var lastAt = clock.Elapsed;
        var lastWritten = writes.Answered;
        var wasWriting = false;
        while (clock.Elapsed.TotalSeconds < seconds
            || (beside.Seconds < BesideSecondsLeast && clock.Elapsed.TotalSeconds < 4 * seconds))
        {
            await Task.Delay(Interval);
            var facts = await Task.WhenAll(learners.Select(learner => learner.LookAsync()));
            var isWriting = facts.Any(fact => fact?.SnapshotState == "Writing");
            var now = clock.Elapsed;
            var count = writes.Answered;

            // An interval in which a snapshot began or ended belongs to neither part.
            if (isWriting == wasWriting)
            {
                (isWriting ? beside : without).Add(now - lastAt, count - lastWritten);
            }

            lastAt = now;
            lastWritten = count;
            wasWriting = isWriting;
        }

        return (beside, without);
    }

    private sealed class Part
    {
        private long count;

        public double Seconds { get; private set; }

        public double PerSecond => count / Seconds;

        public void Add(TimeSpan span, long writes)
        {
            Seconds += span.TotalSeconds;
            count += writes;
        }
    }
}
