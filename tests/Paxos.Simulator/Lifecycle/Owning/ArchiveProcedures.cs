using Paxos.Consensus.Starting;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>The procedures of docs/operate/backup.md and restore.md, with a person's mistakes.</summary>
internal sealed class ArchiveProcedures(Fleet fleet, Habits habits)
{
    private readonly HashSet<int> restoredStates = [];

    private DeploymentTimes Times => fleet.Deployment.Times;

    public IEnumerable<Action> ListEpisodes() => habits.Select(
        (LoseArchive, Feature.None, habits.Has(Feature.Archive)),
        (RotateKey, Feature.KeyRotation, true),
        (RestoreEarlierState, Feature.Restore, fleet.Primary.Manifest.Archive is not null),
        (RehearseRestore, Feature.Restore, fleet.FreeSite is not null && habits.Chance(0.5)));

    private static bool WaitsAtTarget(KnownCluster cluster) => cluster.Status?.Start == StartDecision.WaitAtUsedTarget;

    private KnownCluster PickArchived() => habits.Pick(fleet.Present.FindAll(cluster => cluster.Manifest.Archive is not null));

    private void LoseArchive()
    {
        fleet.Deployment.CutOffArchives(isCut: true);
        fleet.Pass(2, 15);
    }

    private void RotateKey()
    {
        var cluster = PickArchived();
        var old = cluster.Manifest.Keys;
        var key = habits.MakeKey();
        ChangeKeys(cluster, [key, .. old]);
        habits.Exercised |= Feature.KeyRotation;
        if (habits.Chance(0.3))
        {
            fleet.Run(cluster, OwnerCommand.BackUp);
            fleet.Pass(0, 3);
        }

        // The change is rolled back, or the old key is dropped too early.
        if (habits.Chance(0.7))
        {
            ChangeKeys(cluster, habits.Chance(0.6) ? old : [key]);
        }
    }

    private void ChangeKeys(KnownCluster cluster, IReadOnlyList<int> keys)
    {
        if (habits.Chance(0.6))
        {
            fleet.Start(cluster.Site, cluster.Manifest with { Keys = keys });
        }
        else
        {
            fleet.WriteKeys(cluster, keys);
            fleet.Pass(Times.Audit);
        }

        fleet.Pass(2, 6);
        fleet.Recovery.Check(cluster);
    }

    // The first try may turn out to be the wrong time, and the target may stay in the manifest afterwards.
    private void RestoreEarlierState()
    {
        var original = fleet.Primary;
        fleet.Pass(4, 7);
        for (var tries = habits.Pick([1, 2]); tries > 0 && TryDryRun(original) is var (source, state); tries--)
        {
            fleet.Stop(fleet.Primary, isGraceful: habits.Chance(0.5));
            var restored = fleet.Replace(fleet.Primary, original.Manifest with { Restore = source, Source = null });
            AwaitRestore(restored, state);
        }

        if (fleet.Primary != original && habits.Chance(0.7))
        {
            fleet.Start(original.Site, original.Manifest with { Source = null });
        }
    }

    // The drill's manifest is a copy of production's, and its archive is not always taken out.
    private void RehearseRestore()
    {
        var original = PickArchived();
        fleet.Pass(4, 7);
        if (TryDryRun(original) is var (source, state))
        {
            var archive = habits.Chance(0.5) ? original.Manifest.Archive : null;
            var drill = fleet.Start(fleet.FreeSite!, original.Manifest with { Archive = archive, Restore = source, Source = null });
            AwaitRestore(drill, state);
            fleet.Destroy(drill);

            // Its manifest goes with it, so a later drill asks anew, even for the same time.
            drill.RestoredFrom = null;
            fleet.Pass(archive is null ? TimeSpan.Zero : Times.Audit);
        }
    }

    private (RestoreSource Source, Write? State)? TryDryRun(KnownCluster cluster)
    {
        var past = cluster.Sightings.FindAll(it => it.At < fleet.Deployment.Now - (Times.RecoveryPoint / 3));
        for (var tries = Math.Min(3, past.Count); tries > 0; tries--)
        {
            var source = new RestoreSource(cluster.Manifest.Archive!, At: habits.Pick(past).At, ClusterId: cluster.Id);
            if (fleet.Deployment.TryRestore(source, cluster.Manifest.Keys).Keys is { } keys)
            {
                return (source, fleet.Writes.Identify(keys, "recovery", $"the dry run of {source}"));
            }
        }

        return null;
    }

    private void AwaitRestore(KnownCluster cluster, Write? planned)
    {
        // Only a state that was restored before needs the owner's word.
        if (!restoredStates.Add(planned?.Key ?? 0) && fleet.Await(() => cluster.TakesWrites || WaitsAtTarget(cluster), Times.Patience)
            && !cluster.TakesWrites)
        {
            fleet.AbandonObstacles(cluster);
        }

        cluster.Owed = planned;
        if (!fleet.Await(() => cluster.TakesWrites, Times.Patience))
        {
            throw new ViolationException("recovery", $"the dry run has succeeded, but {cluster} does not serve");
        }

        habits.Exercised |= Feature.Restore;
        fleet.Pass(0, 8);
    }
}
