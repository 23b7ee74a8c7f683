using Paxos.Primitives.Modes;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>The manual's procedures around <c>promote --force</c>, by a person whose mind changes.</summary>
internal sealed class FailoverProcedures(Fleet fleet, Habits habits, ReplicaProcedures replicas, AdviceFollower advice)
{
    private const string OnePrimary = "one-primary";

    private DeploymentTimes Times => fleet.Deployment.Times;

    public IEnumerable<Action> ListEpisodes()
    {
        var hasStandby = replicas.Standbys.Count > 0;
        var isOurs = hasStandby && fleet.PrimarySite != Sites.Etcd;
        return habits.Select(
            (FailOver, Feature.Failover, hasStandby),
            (AbandonFailover, Feature.Failover, isOurs),
            (FailBack, Feature.Failover, isOurs));
    }

    private static bool Reaches(KnownCluster cluster, KnownCluster other) =>
        cluster.Manifest.Source == other.Site && cluster.Manifest.HasSourceLogin;

    private static Manifest Naming(KnownCluster cluster, KnownCluster other) =>
        cluster.Manifest with { Source = other.Site, HasSourceLogin = true };

    // It comes in any state, so the two may not know of each other yet.
    private void FailOver()
    {
        var (old, standby) = (fleet.Primary, habits.Pick(replicas.Standbys));
        if (habits.Chance(0.4))
        {
            fleet.CutOff(standby);
            fleet.Pass(1, 10);
        }

        if (!StopAndPromote(old, standby) || old.IsLost)
        {
            return;
        }

        old.Successor = old.Partner == standby ? standby : null;
        if (habits.Chance(0.5))
        {
            fleet.Start(old.Site, habits.Chance(0.6) ? Naming(old, standby) : old.Manifest);
            fleet.Pass(2, 6);
        }

        // Where neither can call the other, it is as behind a partition.
        if (old.IsUp && (Reaches(old, standby) || Reaches(standby, old)))
        {
            fleet.HealNetwork();
            AwaitSuperseded(old);
        }
        else if (!(old.IsUp && habits.TriesKnownLimits))
        {
            fleet.Replace(old, old.Manifest with { Source = standby.Site });
        }
    }

    // The old primary returns before any application has moved. Its standby's machines boot later.
    private void AbandonFailover()
    {
        if (PreparePair() is not var (old, standby) || !StopAndPromote(old, standby))
        {
            return;
        }

        fleet.Pass(0, 3);
        var (written, writtenAt) = (standby.Newest, fleet.Deployment.Now);
        fleet.Stop(standby, isGraceful: habits.Chance(0.5));
        fleet.PrimarySite = old.Site;
        old.IsReplaced = false;
        old.Successor = standby;

        // Beside the older version, only the setting makes it wait.
        fleet.Start(old.Site, old.Partner is null || habits.Chance(0.6) ? Naming(old, standby) : old.Manifest);
        Await(old, () => old.Status?.Replication == ReplicaCondition.AwaitingPartner, "does not wait for its standby");
        fleet.Pass(0, 5);
        fleet.Promote(old, OwnerCommand.FailOver);
        Await(old, () => old.TakesWrites, "takes no writes after the failover was abandoned");
        fleet.Pass(2, 6);
        standby.IsReplaced = true;
        standby.Successor = old;
        fleet.Start(standby.Site, Naming(standby, old));

        // A cluster that was promoted beside the older version has recorded no partner, and does not wait for a silent one.
        if (standby.Partner == old && habits.Chance(0.5))
        {
            BootBoth(old, standby);
        }

        AwaitSuperseded(standby);
        CheckArchive(old, written, writtenAt);
    }

    private void FailBack()
    {
        if (PreparePair() is not var (old, standby) || !StopAndPromote(old, standby))
        {
            return;
        }

        Await(standby, () => standby.TakesWrites, "takes no writes after its promotion");
        var (written, writtenAt) = (standby.Newest, fleet.Deployment.Now);
        fleet.Pass(1, 4);

        // Without the setting, it depends on being told.
        var isTold = Reaches(standby, old) && habits.Chance(0.3);
        old.Successor = standby;
        fleet.Start(old.Site, isTold ? old.Manifest with { Source = null } : Naming(old, standby));
        AwaitSuperseded(old);
        advice.Settle(isThorough: true);
        CheckArchive(old, written, writtenAt);
        if (replicas.Standbys.Contains(old) && habits.Chance(0.5))
        {
            replicas.SwitchTo(old);
        }
    }

    // Both sites lose their power, and boot in either order.
    private void BootBoth(KnownCluster one, KnownCluster other)
    {
        var sites = habits.Chance(0.5) ? new[] { one, other } : [other, one];
        Array.ForEach(sites, it => fleet.Stop(it, isGraceful: false));
        foreach (var cluster in sites)
        {
            fleet.Start(cluster.Site, cluster.Manifest);
            fleet.Pass(0, 6);
        }
    }

    // Null while a member of either cluster has the older version.
    private (KnownCluster Primary, KnownCluster Standby)? PreparePair()
    {
        advice.Settle(isThorough: true);
        fleet.Pass(6, 8);
        var standbys = replicas.Standbys.FindAll(it => it.Status is { HasHistory: true, Replication: ReplicaCondition.Streaming });
        return standbys.Count > 0 && fleet.Primary.Status is { HasHistory: true } ? (fleet.Primary, habits.Pick(standbys)) : null;
    }

    private bool StopAndPromote(KnownCluster old, KnownCluster standby)
    {
        fleet.Stop(old, isGraceful: false);
        fleet.Pass(1, 4);
        var isPromoted = fleet.Promote(standby, OwnerCommand.FailOver);
        habits.Exercised |= isPromoted ? Feature.Failover : Feature.None;
        return isPromoted;
    }

    // Where neither has a login for the other, the old primary waits until it gets one.
    private void AwaitSuperseded(KnownCluster old)
    {
        Await(old, () => IsSuperseded() || LacksLogin(), "is not superseded");
        if (LacksLogin())
        {
            fleet.Start(old.Site, old.Manifest with { HasSourceLogin = true });
            Await(old, IsSuperseded, "is not superseded although it has a login");
        }

        bool IsSuperseded() => old is { TakesWrites: false, Status.Replication: ReplicaCondition.Superseded };

        bool LacksLogin() => old is { TakesWrites: false, Manifest.HasSourceLogin: false, Status: { } status }
            && status.Replication == ReplicaCondition.AwaitingPartner
            && status.Text.Contains("a login is required", StringComparison.Ordinal);
    }

    private void CheckArchive(KnownCluster old, Write? written, DateTimeOffset at)
    {
        if (old is { IsLost: false, Manifest.Archive: not null })
        {
            fleet.Pass(Times.RecoveryPoint);
            fleet.Recovery.CheckTimeOfOther(old, written, at);
        }
    }

    private void Await(KnownCluster cluster, Func<bool> holds, string otherwise)
    {
        if (!fleet.Await(holds, Times.Patience))
        {
            throw new ViolationException(OnePrimary, $"{cluster} {otherwise}");
        }
    }
}
