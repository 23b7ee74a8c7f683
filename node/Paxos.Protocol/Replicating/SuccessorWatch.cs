using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>
/// Runs on every client node of a primary that has a source in its settings. If that cluster was promoted in this one's absence, this one
/// stops accepting writes (rule Y9 in protocol.md). Silence changes nothing.
/// </summary>
internal sealed class SuccessorWatch(FeederContext context) : FeederRoutine(context)
{
    private const long IntervalMilliseconds = 2_000;

    // An etcd succeeds nobody, and each new login costs a password hash.
    private const long SlowIntervalMilliseconds = 20_000;

    private protected override bool IsObsolete => !IsNeeded();

    private protected override IEnumerable<FeederCall> Run()
    {
        if (!IsNeeded())
        {
            yield return new Pause(IdleMilliseconds, IsNeeded);
            yield break;
        }

        var probe = new ProbeSource();
        yield return probe;
        var other = probe.Result.Replica;
        var wasOwnReplica = other.SourceId == Context.ClusterId;
        Context.NamesOwnReplica |= wasOwnReplica && other.IsReplica;

        // A failover that is part of this cluster's own history, or that force has overruled, is not above its revision.
        var failover = FailoverTerm.Below(other.Term);
        if (wasOwnReplica && !other.IsReplica && failover > Context.Revision && failover > State.Term)
        {
            var demotion = new DemoteSource(probe.Result.ClusterId, probe.Result.Urls, failover) { IsFailover = true };
            yield return new StoreCall(demotion with { Version = Context.Version });
        }

        yield return Wait(isSlow: probe.Result.Kind == SourceKind.Etcd);
    }

    private protected override IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem) =>
        [Wait(isSlow: problem.NeedsLogin || problem.Condition == ReplicaCondition.SourceIsSelf)];

    private static Pause Wait(bool isSlow) => new(isSlow ? SlowIntervalMilliseconds : IntervalMilliseconds, () => false);

    private bool IsNeeded() => Context.Options.Source.Length > 0 && Context.Mode == ClusterMode.Primary;
}
