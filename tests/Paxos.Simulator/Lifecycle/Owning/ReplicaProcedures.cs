using Paxos.Primitives.Modes;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>The manual's procedures for standbys and planned switches, with a person's mistakes.</summary>
internal sealed class ReplicaProcedures(Fleet fleet, Habits habits)
{
    public List<KnownCluster> Standbys => fleet.Present.FindAll(it => it.Source == fleet.Primary && it.Status is { IsCopying: false });

    private DeploymentTimes Times => fleet.Deployment.Times;

    public IEnumerable<Action> ListEpisodes() => habits.Select(
        (AddStandby, Feature.Standby, fleet.FreeSite is not null && (fleet.Present.Count == 1 || habits.Chance(0.4))),
        (FallBehind, Feature.Standby, Standbys.Count > 0),
        (CopyAgain, Feature.Standby, Standbys.Count > 0 && habits.Chance(0.5)),
        (Switch, Feature.Switchover, Standbys.Count > 0 && fleet.PrimarySite == Sites.Etcd),
        (Switch, Feature.Switchover, Standbys.Count > 0),
        (SwitchByOneCommand, Feature.Switchover, Standbys.Count > 0),
        (AbandonSwitch, Feature.Switchover, Standbys.Count > 0),
        (ClearAlarm, Feature.None, habits.Has(Feature.Switchover) && Standbys.Count > 0 && fleet.PrimarySite == Sites.Etcd));

    public void AddStandby()
    {
        var site = fleet.FreeSite!;

        // Only an etcd can have a second replica, and no replica can have one. The others are refused, and say what to do.
        var source = Standbys.Count > 0 && habits.Chance(0.3) ? habits.Pick(Standbys) : fleet.Primary;
        InterruptCopy(fleet.Start(site, habits.WriteManifest(site) with { Source = source.Site }));
    }

    public void SwitchTo(KnownCluster standby)
    {
        var old = fleet.Primary;
        var stopsEtcd = old.Site == Sites.Etcd && habits.Chance(0.7);
        NameStandby(standby);
        if (fleet.Promote(standby, OwnerCommand.Switchover, AwaitEnd))
        {
            habits.Exercised |= Feature.Switchover;
        }

        bool AwaitEnd()
        {
            if (habits.Chance(0.3))
            {
                fleet.Glance(standby, status => status.Replication != ReplicaCondition.Checking);
                fleet.CutOff(habits.Pick([standby, old.Site == Sites.Etcd ? standby : old]));
                fleet.Pass(1, 10);
                fleet.HealNetwork();
            }

            if (stopsEtcd && AwaitFence(standby))
            {
                fleet.Stop(old, isGraceful: false);
            }

            return fleet.Await(() => standby.TakesWrites || HasGivenUp(), Times.Patience)
                ? standby.TakesWrites
                : throw new ViolationException("one-primary", $"a switchover has not ended: {old}; {standby}");
        }

        bool HasGivenUp() => old.TakesWrites && standby.Status is
        {
            Replication: ReplicaCondition.Streaming or > ReplicaCondition.SourceUnreachable and not ReplicaCondition.NoFeeder,
        };
    }

    private void CopyAgain()
    {
        var standby = habits.Pick(Standbys);
        fleet.CutOff(standby);
        fleet.Pass(3, 5);
        fleet.HealNetwork();
        fleet.Run(standby, OwnerCommand.Reinitialize);
        InterruptCopy(standby);
    }

    private void InterruptCopy(KnownCluster standby)
    {
        if (habits.Chance(0.2))
        {
            fleet.Glance(standby, status => !status.IsWaiting);
            fleet.CutOff(standby);
            fleet.Pass(Times.RecoveryPoint);
            fleet.Pass(2, 6);
        }
    }

    private void FallBehind()
    {
        fleet.CutOff(habits.Pick(Standbys));
        fleet.Pass(4, 20);
        if (habits.Has(Feature.Compaction) && habits.Chance(0.6))
        {
            fleet.Run(fleet.Primary, OwnerCommand.Compact);
        }
    }

    private void Switch()
    {
        var (old, standby) = (fleet.Primary, habits.Pick(Standbys));
        if (!Fence(standby) || !AwaitFence(standby))
        {
            return;
        }

        fleet.Pass(0, habits.Pick([0, 0, 10]));
        Promote(old, standby);
    }

    private void SwitchByOneCommand() => SwitchTo(habits.Pick(Standbys));

    private void Promote(KnownCluster old, KnownCluster standby)
    {
        if (old.Site == Sites.Etcd && (habits.Chance(0.7) || fleet.Run(standby, OwnerCommand.Promote) == Outcome.Refused))
        {
            fleet.Stop(old, isGraceful: false);
        }

        if (fleet.Promote(standby, OwnerCommand.Promote))
        {
            habits.Exercised |= Feature.Switchover;
        }
    }

    // The owner undoes the fence or walks away from it, or one of the two clusters fails in its middle.
    private void AbandonSwitch()
    {
        var standby = habits.Pick(Standbys);
        if (!Fence(standby))
        {
            return;
        }

        fleet.Pass(0, 2);
        var victim = fleet.PrimarySite == Sites.Etcd ? standby : habits.Pick([standby, fleet.Primary]);
        habits.Pick([.. habits.Select(
            (() => fleet.Run(standby, OwnerCommand.UndoFence), Feature.None, true),
            (() => fleet.Pass(0, 10), Feature.None, true),
            (() => fleet.Maintain(victim, Maintenance.KillNode), Feature.Faults, true),
            (() => fleet.Replace(victim, victim.Manifest), Feature.DiskLoss, true))])();
    }

    private void ClearAlarm()
    {
        var (etcd, standby) = (fleet.Primary, habits.Pick(Standbys));
        if (!Fence(standby))
        {
            return;
        }

        if (habits.Chance(0.4))
        {
            fleet.Glance(standby, status => status.Replication != ReplicaCondition.Checking);
            fleet.Stop(standby, isGraceful: false);

            // Nobody clears an alarm that is still on its way.
            fleet.Pass(1, 2);
        }
        else if (!AwaitFence(standby))
        {
            return;
        }
        else if (habits.Chance(0.7))
        {
            fleet.CutOff(standby);
        }

        fleet.Run(etcd, OwnerCommand.DisarmAlarms);
        fleet.Pass(6, 10);
        if (standby.IsUp && Fence(standby) && AwaitFence(standby))
        {
            Promote(etcd, standby);
        }
    }

    private void NameStandby(KnownCluster standby)
    {
        var old = fleet.Primary;
        var isPrepared = old.Site == Sites.Etcd || (old.Manifest.Source == standby.Site && old.Manifest.HasSourceLogin);
        if (!isPrepared && habits.Chance(0.75))
        {
            fleet.Start(old.Site, old.Manifest with { Source = standby.Site, HasSourceLogin = true });
            fleet.Await(() => old.TakesWrites && standby.Status?.Replication == ReplicaCondition.Streaming, Times.Users);
        }
    }

    private bool Fence(KnownCluster standby)
    {
        NameStandby(standby);
        var outcome = fleet.Run(standby, OwnerCommand.Fence);
        return (habits.Chance(0.2) ? fleet.Run(standby, OwnerCommand.Fence) : outcome) == Outcome.Done;
    }

    private bool AwaitFence(KnownCluster standby) =>
        fleet.Await(() => standby.Status is { Replication: not (ReplicaCondition.Checking or ReplicaCondition.Fencing) }, Times.Patience)
        && standby.Status!.Replication == ReplicaCondition.Fenced;
}
