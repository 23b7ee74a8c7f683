using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Serving.Snapshots;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Archiving;

/// <summary>Restores from the archive as a person would, and compares the result with what the clusters really had.</summary>
internal sealed class RestoreJudge(ArchiveWorld world)
{
    // Two steps of the world.
    private const long SlackMilliseconds = 2_800;

    private string refusal = "";

    /// <summary>Whether something has happened to the archive that the learners have had no time to notice.</summary>
    public bool IsDamageFresh { get; set; }

    /// <summary>Whether all clocks are wrong, and the archive does not show their correction yet.</summary>
    public bool AreDatesWrong { get; set; }

    /// <summary>Whether all clocks have ever been wrong, so that some points in time have no certain state.</summary>
    public bool MayRefuseDates { get; set; }

    /// <summary>Whether anybody but one cluster's learners has changed a history.</summary>
    public bool MayFindDamage { get; set; }

    /// <summary>Whether a history may have a second child, or have gone on beside its child.</summary>
    public bool MayBeAmbiguous { get; set; }

    /// <summary>The true time from which nothing may be missing in the running cluster's history.</summary>
    public long WholeSince { get; set; }

    /// <summary>Keys that have left the key file. A verification reads old objects too, and so needs them.</summary>
    public List<byte[]> FormerKeys { get; } = [];

    public static HistoryId HistoryOf(ModelCluster cluster, ModelLearner learner) =>
        new(cluster.Id, learner.Archiver!.Progress.Record.Timeline);

    /// <summary>What must hold at any moment.</summary>
    public void CheckSample()
    {
        var cluster = Pick(world.Clusters);
        if (cluster.Log.Count > 0)
        {
            CheckAnyPoint(cluster);
        }

        if (cluster.EndedAt is null && !IsDamageFresh)
        {
            CheckHealth(cluster, Pick(cluster.Learners));
        }
    }

    /// <summary>What must hold once all learners have been healthy for a while.</summary>
    public void CheckSettled(ModelCluster cluster)
    {
        var own = new RestorePoint { Running = HistoryOf(cluster, cluster.Learners[0]) };
        CheckHealth(cluster, cluster.Learners[0]);
        CheckWindow(cluster, own);
        CheckDefault(cluster);
        if (!MayFindDamage && world.Random.Chance(0.3) && Verify(own).Damage is [var damage, ..])
        {
            throw new ViolationException("archive-whole", $"H1: only the learners have touched the archive, and yet: {damage}");
        }

        for (var count = 0; count < 6; count++)
        {
            CheckSample();
        }
    }

    /// <summary>What must hold if the cluster reports a healthy archive after an audit.</summary>
    public void CheckAutomaticRecovery(ModelCluster cluster)
    {
        if (Restore(new())?.State is not { } state || !Had(cluster, state))
        {
            throw new ViolationException("archive-health", $"H6: healthy, but a restore that names nothing misses the cluster. {refusal}");
        }
    }

    public Verification Verify(RestorePoint point)
    {
        using var archive = world.Open().WithKeys(new([null, .. FormerKeys]));
        return RestoreForecast.Verify(archive, point, new SimulatedClock(world), WorkProgress.None, _ => { });
    }

    /// <returns>Null for a refusal.</returns>
    public (ReplayedState State, bool MayLackWrites)? Restore(RestorePoint point)
    {
        using var archive = world.Open();
        var warnings = new List<string>();
        try
        {
            var replay = Replay.Run(RestorePlan.Make(archive, point, ArchiveWorld.DateOf(world.Now)), WorkProgress.None, warnings.Add);
            world.Counters.Restores++;
            return (replay.State, warnings.Exists(warning => warning.Contains("has nothing after", StringComparison.Ordinal)));
        }
        catch (BackupException refused)
        {
            world.Counters.RefusedRestores++;
            refusal = refused.Message;
            return null;
        }
    }

    // A restore to a revision ends within the slot after the last whole one.
    private static bool Had(ModelCluster cluster, ReplayedState state) =>
        state.AppliedTo <= cluster.ChosenTo && cluster[state.AppliedTo].Hash == state.Hash
        && cluster.Log.Skip((int)state.AppliedTo.Number - 1).Take(2).Any(slot => slot.Digest == state.Store.Digest());

    private static long RevisionAt(ModelCluster cluster, long time) => cluster.Log.FindLast(slot => slot.Time <= time)?.Revision ?? 0;

    private TItem Pick<TItem>(IReadOnlyList<TItem> items) => items[(int)world.Random.Next(0, items.Count - 1)];

    private void CheckAnyPoint(ModelCluster cluster)
    {
        using var archive = world.Open();
        var timelines = archive.ListHistories().Where(id => id.ClusterId == cluster.Id).Select(id => (uint?)id.Timeline).Append(null);
        var point = new RestorePoint { ClusterId = world.Random.Chance(0.8) ? cluster.Id : null, Timeline = Pick([.. timelines]) };
        var slot = Pick(world.Random.Chance(0.5) ? cluster.Log : [.. cluster.Log.TakeLast(100)]);
        var time = Math.Min(world.Now, slot.Time + world.Random.Next(0, world.Random.Chance(0.8) ? 1_000 : 60_000));
        if (world.Random.Chance(0.7) && !AreDatesWrong)
        {
            CheckPoint(point with { At = ArchiveWorld.DateOf(time) });
        }
        else
        {
            CheckPoint(world.Random.Chance(0.8) ? point with { Revision = slot.Revision } : point);
        }
    }

    // Returns whether there was a state.
    private bool CheckPoint(RestorePoint point)
    {
        if (Restore(point) is not var (state, mayLackWrites))
        {
            return false;
        }

        var revision = state.Store.Revision;
        var owners = world.Clusters.FindAll(cluster => (point.ClusterId ?? cluster.Id) == cluster.Id && Had(cluster, state));
        if (owners.Count == 0 || revision != (point.Revision ?? revision))
        {
            throw new ViolationException("restored-state", $"H2: {point} gives a state of revision {revision} that it never had");
        }

        if (point.At - ArchiveWorld.DateOf(0) is { Ticks: var ticks }
            && owners.ConvertAll(cluster => RevisionAt(cluster, ticks / TimeSpan.TicksPerMillisecond)) is var right
            && !right.Exists(wanted => mayLackWrites ? revision <= wanted : revision == wanted))
        {
            throw new ViolationException("restored-date", $"H4: {point} gives revision {revision}, not {string.Join(" or ", right)}");
        }

        return true;
    }

    private void CheckHealth(ModelCluster cluster, ModelLearner learner)
    {
        var due = world.Now - (long)world.Options.LagMax.TotalMilliseconds - SlackMilliseconds;
        if (!learner.ReportsCurrent || learner.StartAt > due || RevisionAt(cluster, due) <= 1)
        {
            return;
        }

        // A learner answers for the writes that it has applied, however late they have reached it.
        var least = Math.Min(RevisionAt(cluster, due), cluster[learner.Archiver!.Position!.AppliedTo].Revision);
        var state = Restore(new() { Running = HistoryOf(cluster, learner) })?.State;
        if (state is null || !Had(cluster, state) || state.Store.Revision < least)
        {
            var found = state is null ? refusal : $"it gives {(Had(cluster, state) ? "" : "another history's ")}{state.Store.Revision}";
            throw new ViolationException("archive-health", $"H6: {learner.Title} says healthy, and revision {least} is due, but {found}");
        }
    }

    private void CheckWindow(ModelCluster cluster, RestorePoint own)
    {
        var from = Math.Max(WholeSince, world.Now - (long)world.Options.Keep.TotalMilliseconds);
        var until = world.Now - (long)world.Options.LagMax.TotalMilliseconds - SlackMilliseconds;
        var writes = cluster.Log.DistinctBy(slot => slot.Revision).Where(slot => slot.Time > from && slot.Time < until).ToList();
        foreach (var slot in writes.Count == 0 ? [] : new[] { writes[0], Pick(writes), Pick([.. writes.TakeLast(100)]) })
        {
            if (!CheckPoint(own with { Revision = slot.Revision })
                || !(CheckPoint(own with { At = ArchiveWorld.DateOf(slot.Time) }) || MayRefuseDates))
            {
                throw new ViolationException("archive-window", $"revision {slot.Revision} of {slot.Time} ms is refused: {refusal}");
            }
        }
    }

    private void CheckDefault(ModelCluster cluster)
    {
        var isOnly = world.Clusters.TrueForAll(other => other == cluster || other.IsReplaced);
        var state = Restore(new())?.State;
        if (state is null ? isOnly && !MayBeAmbiguous : !isOnly || !Had(cluster, state))
        {
            throw new ViolationException("restored-history", $"H5: a restore that names nothing {(state is null ? refusal : "guesses")}");
        }
    }
}
