using Paxos.Consensus.Starting;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>
/// Does what statuses advise, and is the checker <c>advice</c>: that ends in serving clusters, and destroys no last copy. Where a status
/// names two ways on, it takes either.
/// </summary>
internal sealed class AdviceFollower(Fleet fleet, Habits habits)
{
    private const string Name = "advice";
    private const int StepsMax = 16;

    // Nobody acts on a state that passes within seconds.
    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(4);

    private readonly Dictionary<KnownCluster, (SiteStatus? Status, DateTimeOffset Since)> seen = [];

    public int Followed { get; private set; }

    /// <summary>Ends all outages, and follows advice until the primary takes writes.</summary>
    /// <param name="isThorough">Whether all standbys and archives must be healthy too.</param>
    public void Settle(bool isThorough)
    {
        fleet.HealNetwork();
        fleet.Present.FindAll(cluster => !cluster.IsUp).ForEach(cluster => fleet.Start(cluster.Site, cluster.Manifest));
        for (var steps = 0; ; steps++)
        {
            Action? step = null;
            seen.Clear();
            if (steps == StepsMax
                || !fleet.Await(() => IsSettled(isThorough) || (step = FindStep()) is not null, fleet.Deployment.Times.Patience))
            {
                throw new ViolationException(
                    Name, $"after {steps} steps, with {fleet.PrimarySite} as the primary: {string.Join("; ", fleet.Present)}");
            }

            if (step is null)
            {
                return;
            }

            Followed++;
            step();
        }
    }

    private static bool HasLostSource(KnownCluster cluster) => cluster.Source is null or { IsLost: true };

    private bool IsSettled(bool isThorough) => fleet.Primary is { TakesWrites: true, FencedBy: null } && fleet.Present.TrueForAll(cluster =>
        isThorough ? IsHealthy(cluster) : cluster == fleet.Primary || cluster.Status is { IsWaiting: false, SourceId: not 0 });

    private bool IsHealthy(KnownCluster cluster)
    {
        var isFollowing = cluster.Status?.Replication == ReplicaCondition.Streaming && cluster.FindPrimary() == fleet.Primary
            && cluster.Newest?.Cluster == fleet.Primary;
        if (isFollowing)
        {
            habits.Exercised |= fleet.PrimarySite == Sites.Etcd ? Feature.Standby | Feature.EtcdSource : Feature.Standby;
        }

        return (isFollowing || cluster == fleet.Primary)
            && (cluster.Manifest.Archive is null || cluster.Status is { IsArchiveHealthy: true });
    }

    private Action? FindStep()
    {
        var now = fleet.Deployment.Now;
        foreach (var cluster in fleet.Present)
        {
            var status = cluster.Status?.Summarize();
            seen[cluster] = seen.TryGetValue(cluster, out var before) && before.Status == status ? before : (status, now);
        }

        return fleet.Present.Where(cluster => cluster.Status is not null && now - seen[cluster].Since >= ReactionTime)
            .OrderBy(cluster => cluster != fleet.Primary)
            .Select(cluster => cluster.Status!.IsWaiting ? AdviseStart(cluster) : AdviseReplica(cluster) ?? AdviseArchive(cluster))
            .FirstOrDefault(step => step is not null);
    }

    private Action? AdviseStart(KnownCluster cluster)
    {
        var manifest = cluster.Manifest;
        return cluster.Status! switch
        {
            var it when it.Advises(ReplicaAdvice.GiveLogin) && !manifest.HasSourceLogin => GiveLogin(cluster),
            { Start: null } => null,
            { Replication: ReplicaCondition.SourceRefuses } when cluster != fleet.Primary => AdviseRefused(cluster),
            _ when cluster != fleet.Primary => NamePrimary(cluster),
            { Start: StartDecision.WaitBesideBackups or StartDecision.WaitAtUsedTarget } => AdviseBesideBackups(cluster),
            var it when it.Advises(ReplicaAdvice.PromoteSource) && habits.Chance(0.6) => Force(fleet.At(manifest.Source)!),
            { Start: not StartDecision.Copy } => () => Restore(cluster),
            _ => null,
        };
    }

    // The first advice is to restore the newest state. Only an owner for whom that has not worked gives it up.
    private Action AdviseBesideBackups(KnownCluster cluster)
    {
        var manifest = cluster.Manifest;
        var newest = new RestoreSource(manifest.Archive!, manifest.Restore?.AllowsEmpty == true);
        return cluster.Manifests.Exists(it => it.Restore is { IsNewest: true } tried && tried.Archive == newest.Archive)
            ? () => fleet.AbandonObstacles(cluster)
            : Restart(cluster, manifest with { Restore = newest });
    }

    private Action? AdviseReplica(KnownCluster cluster) => cluster.Status! switch
    {
        _ when cluster is { Site: Sites.Etcd, FencedBy.IsLost: true } => Run(cluster, OwnerCommand.DisarmAlarms),
        { Replication: ReplicaCondition.Primary or ReplicaCondition.Ignored or ReplicaCondition.PartnerAway }
            when cluster != fleet.Primary => Recreate(cluster),
        { Replication: ReplicaCondition.SourceRefuses } when cluster != fleet.Primary => AdviseRefused(cluster),
        { Replication: ReplicaCondition.SourceRestored, IsCopying: true } => Recreate(cluster),
        { Replication: ReplicaCondition.AwaitingPartner } => AdviseWait(cluster),
        var it when it.Advises(ReplicaAdvice.GiveLogin) && !cluster.Manifest.HasSourceLogin => GiveLogin(cluster),
        var it when it.Advises(ReplicaAdvice.UndoFence) => Run(cluster, OwnerCommand.UndoFence),
        _ when cluster == fleet.Primary && cluster.FindPrimary() is { TakesWrites: true } other && other != cluster =>
            () => Adopt(other, cluster.Archived),
        var it when cluster == fleet.Primary => it.Advises(ReplicaAdvice.ForcePromote) && HasLostSource(cluster) ? Force(cluster) : null,
        var it when it.Advises(ReplicaAdvice.Reinitialize) => CopyAgain(cluster),
        var it when (it.Advises(ReplicaAdvice.ReachSource) || it.Advises(ReplicaAdvice.GiveLogin)) && HasLostSource(cluster) =>
            NamePrimary(cluster),
        _ => null,
    };

    // Every partner that still exists has been started, and gets advice of its own.
    private Action? AdviseWait(KnownCluster cluster)
    {
        var other = fleet.At(cluster.Partner?.Site ?? cluster.Manifest.Source);
        var naming = cluster.Manifest with { Source = other?.Site, HasSourceLogin = true };
        return other switch
        {
            _ when cluster != fleet.Primary && !cluster.Manifest.HasSourceLogin => GiveLogin(cluster),
            _ when cluster != fleet.Primary => NamePrimary(cluster) ?? Recreate(cluster),
            not null when cluster.Manifest != naming => Restart(cluster, naming),
            { Manifest.HasSourceLogin: false } when cluster.Status!.Advises(ReplicaAdvice.GiveLogin) => GiveLogin(other),
            { Status: { IsWaiting: true } or { IsCopying: true } } when other.Manifest.Source == cluster.Site => null,
            { Status.IsWritable: true } => () => fleet.Replace(other, other.Manifest with { Source = cluster.Site }),
            _ when cluster.Partner is null => Restart(cluster, cluster.Manifest with { Source = null }),
            _ => habits.Chance(0.5) ? Force(cluster) : Run(cluster, OwnerCommand.Forget),
        };
    }

    // The primary has another standby, or this cluster names a standby.
    private Action? AdviseRefused(KnownCluster cluster) => fleet.Primary.Partner switch
    {
        { IsLost: true } => NamePrimary(cluster) ?? Run(fleet.Primary, OwnerCommand.Forget),
        { } other when other != cluster => fleet.Primary.TakesWrites ? () => fleet.Destroy(cluster) : null,
        _ => cluster.Status!.IsWaiting ? NamePrimary(cluster) : CopyAgain(cluster),
    };

    private Action? AdviseArchive(KnownCluster cluster) => cluster.Status switch
    {
        { LacksKey: true } when habits.AllKeys.Except(cluster.Manifest.Keys).Any() =>
            Restart(cluster, cluster.Manifest with { Keys = [.. cluster.Manifest.Keys.Union(habits.AllKeys)] }),
        { HasRivals: true } => () => AbandonRivals(cluster),
        _ => null,
    };

    // The primary has lost its disks, and has copied a cluster that was a primary too.
    private void Adopt(KnownCluster other, Write? archived)
    {
        if (Write.Includes(other.Newest, Write.ListAll(archived).LastOrDefault()) && !Write.Includes(other.Newest, archived))
        {
            throw new ViolationException("durability", $"{fleet.Primary} has copied an older state, although its archive had {archived}");
        }

        fleet.PrimarySite = other.Site;
    }

    private void AbandonRivals(KnownCluster cluster)
    {
        fleet.Deployment.Note($"abandons the rivals of {cluster.Site}");
        fleet.Deployment.AbandonRivals(cluster.Site);
    }

    private Action Run(KnownCluster cluster, OwnerCommand command) => () => fleet.Run(cluster, command);

    private Action Force(KnownCluster cluster) => () => fleet.Promote(cluster, OwnerCommand.FailOver);

    private Action Restart(KnownCluster cluster, Manifest manifest) => () => fleet.Start(cluster.Site, manifest);

    private Action GiveLogin(KnownCluster cluster) =>
        Restart(cluster, cluster.Manifest with { Source = cluster.Manifest.Source ?? cluster.Source?.Site, HasSourceLogin = true });

    private Action? NamePrimary(KnownCluster cluster) =>
        cluster.Manifest.Source == fleet.PrimarySite ? null : Restart(cluster, cluster.Manifest with { Source = fleet.PrimarySite });

    private Action? Recreate(KnownCluster cluster) =>
        fleet.Primary.TakesWrites ? () => fleet.Replace(cluster, cluster.Manifest with { Source = fleet.PrimarySite }) : null;

    private Action? CopyAgain(KnownCluster cluster)
    {
        if (!fleet.Primary.TakesWrites)
        {
            return null;
        }

        // The primary has come back empty.
        var first = Write.ListAll(cluster.Newest).LastOrDefault();
        if (cluster.Newest?.Cluster.Site == fleet.PrimarySite && !Write.Includes(fleet.Primary.Newest, first))
        {
            return cluster.Status!.Advises(ReplicaAdvice.ForcePromote)
                ? () => KeepOrRecreate(cluster)
                : throw new ViolationException(Name, $"{cluster} has the last copy of the data, and advises only to discard it");
        }

        return NamePrimary(cluster) ?? (() => ReinitializeOrRecreate(cluster));
    }

    private void KeepOrRecreate(KnownCluster cluster)
    {
        if (!fleet.Promote(cluster, OwnerCommand.FailOver))
        {
            Recreate(cluster)!();
        }
    }

    private void ReinitializeOrRecreate(KnownCluster cluster)
    {
        if (fleet.Run(cluster, OwnerCommand.Reinitialize) == Outcome.Refused)
        {
            Recreate(cluster)!();
        }
    }

    // With all keys, and the newest history that a dry run accepts. If there is none, the cluster starts anew.
    private void Restore(KnownCluster cluster)
    {
        var manifest = cluster.Manifest with { Source = null, Keys = [.. cluster.Manifest.Keys.Union(habits.AllKeys)] };
        var restore = fleet.All.Reverse().Where(it => it.Site == cluster.Site && it is { Id: not 0, Manifest.Archive: not null })
            .Select(it => new RestoreSource(it.Manifest.Archive!, ClusterId: it.Id))
            .FirstOrDefault(source => fleet.Deployment.TryRestore(source, manifest.Keys).Keys is not null);
        if (restore is null && cluster.Owed is { } owed)
        {
            throw new ViolationException("recovery", $"the archive of {cluster} was healthy with {owed}, and nothing can be restored");
        }

        fleet.Start(cluster.Site, manifest with { Restore = restore });
    }
}
