using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>The work of each stage up to a complete fence. A step ends with the first call that changes the stage.</summary>
internal sealed class FenceSteps(FeederContext context, FeederWorker worker, MetadataCopy metadata)
{
    private const long FencedPollMilliseconds = 500;
    private const long LagMillisecondsMax = 1_000;
    private const long CatchUpMillisecondsMax = 30_000;
    private const long RehearsalAgeMillisecondsMax = 10_000;

    private Rehearsal? rehearsal;
    private Instant rehearsedAt;

    private ReplicaState State => context.State;

    private Tenure Tenure => worker.Tenure;

    private bool IsEtcd => Tenure.Report.Kind == SourceKind.Etcd;

    /// <summary>The rehearsal comes first, so that it fails early, and again after a long comparison.</summary>
    public IEnumerable<FeederCall> Check()
    {
        rehearsal = null;
        return Rehearse()
            .Concat(CatchUp())
            .Concat(StoreComparison.CompareAll(context, worker))
            .Concat(Tenure.Leases.Run(worker, readsAll: true))
            .Concat(metadata.CopyUsers(needsPasswords: true))
            .Concat(metadata.CopyQuotas())
            .Concat(metadata.CopyCompaction())
            .Concat(Rehearse())
            .Concat(Begin());
    }

    public IEnumerable<FeederCall> Fence() => Raise().Concat(Drain());

    public IEnumerable<FeederCall> Hold() =>
        CheckUsers().Prepend(worker.Wait(IsEtcd ? FencedPollMilliseconds : FeederRoutine.IdleMilliseconds));

    private IEnumerable<FeederCall> Rehearse()
    {
        if (rehearsal is not null && context.Now.Since(rehearsedAt) < RehearsalAgeMillisecondsMax)
        {
            yield break;
        }

        rehearsal = new Rehearsal(context, State.OwnUrls, State.FenceOptions, isDryRun: false);
        foreach (var call in rehearsal.Run())
        {
            yield return call;
        }

        rehearsedAt = context.Now;
        if (rehearsal.Obstacle.Length > 0)
        {
            yield return worker.MoveTo(ReplicaStage.Streaming, rehearsal.Obstacle);
        }
    }

    // The comparison must cover what was written before the request.
    private IEnumerable<FeederCall> CatchUp()
    {
        var probe = new ProbeSource();
        yield return probe;
        yield return worker.Wait(CatchUpMillisecondsMax, () => HasReached(probe));
        if (!HasReached(probe))
        {
            yield return GiveUpForLag();
        }
    }

    // Writers will wait for as long as the replica needs to catch up, so that is measured first.
    private IEnumerable<FeederCall> Begin()
    {
        for (var end = context.Now.Plus(CatchUpMillisecondsMax); !context.Now.HasReached(end);)
        {
            var probe = new ProbeSource();
            yield return probe;
            if (SourceFence.FindObstacle(probe.Result, context.ClusterId) is not "" and var obstacle)
            {
                yield return worker.MoveTo(ReplicaStage.Streaming, obstacle);
            }

            yield return worker.Wait(LagMillisecondsMax + (3 * context.WriteMilliseconds), () => HasReached(probe));
            if (HasReached(probe))
            {
                Tenure.Report = Tenure.Report with
                {
                    Kind = probe.Result.Kind,
                    Members = string.Join(',', rehearsal!.Members),
                    FenceDeadline = context.Date + State.FenceOptions.TimeoutMilliseconds,
                };
                Tenure.Fence.BegunTerm = Math.Max(State.Term, probe.Result.Replica.Term) + 1;
                yield return worker.MoveTo(ReplicaStage.Fencing, term: Tenure.Fence.BegunTerm);
            }
        }

        yield return GiveUpForLag();
    }

    // A fence is raised once, or it would come back after an administrator has lifted it (rule Y7 in protocol.md).
    private IEnumerable<FeederCall> Raise()
    {
        var fence = Tenure.Fence;
        if (fence.FindTimeLeft() == 0)
        {
            return [worker.Wait(FeederRoutine.IdleMilliseconds)];
        }

        var isFirstAttempt = fence.BegunTerm == State.Term && fence.RaisedTerm != State.Term;
        fence.RaisedTerm = State.Term;

        // A probe reads the revision before the alarms, so only the probe after this one is certain to have the last revision.
        return isFirstAttempt ? [SourceFence.Raise(Tenure.Report.Kind, context.ClusterId, State)] : Confirm(new ProbeSource());
    }

    private IEnumerable<FeederCall> Confirm(ProbeSource probe)
    {
        yield return probe;
        if (!SourceFence.Holds(probe.Result, context.ClusterId, State) || SourceFence.HasForeignAlarm(probe.Result, context.ClusterId))
        {
            yield return worker.MoveTo(ReplicaStage.Unfencing, "it did not reach the source, was lifted there, or met another fence");
        }

        Tenure.Fence.SeenTerm = State.Term;
    }

    private IEnumerable<FeederCall> Drain()
    {
        var probe = new ProbeSource();
        var readsAllLeases = Tenure.Fence.BegunTerm != State.Term || Tenure.Leases.AreFew;
        var calls = Confirm(probe)
            .Concat(AwaitKeys(probe))
            .Concat(IsEtcd ? CheckUsers() : metadata.CopyUsers(needsPasswords: false))
            .Concat(Tenure.Leases.Run(worker, readsAllLeases))
            .Concat(metadata.CopyQuotas())
            .Concat(CopyCompaction(probe));
        foreach (var call in calls)
        {
            yield return call;
        }

        worker.ClearProblem();
        yield return context.Revision == probe.Result.Revision
            ? worker.MoveTo(ReplicaStage.Fenced)
            : worker.MoveTo(ReplicaStage.Unfencing, SourceFence.Broken);
    }

    private IEnumerable<FeederCall> AwaitKeys(ProbeSource probe)
    {
        // A demoted cluster would have to call its successor for a range, so its probe has the count.
        var count = new CountSourceKeys(probe.Result.Revision);
        if (probe.Result.Keys is null)
        {
            yield return count;
        }

        yield return worker.Wait(FeederRoutine.IdleMilliseconds, () => HasReached(probe) || IsAtLimit());
        if (context.Revision != count.Revision)
        {
            yield return worker.MoveTo(ReplicaStage.Unfencing, Tenure.Problem?.Detail ?? SourceFence.Broken);
        }

        // An old etcd may have lost a deletion since the comparison.
        if ((probe.Result.Keys ?? count.Result) != context.Known!.Keys)
        {
            yield return worker.Stop(ReplicaCondition.Diverged, count.Revision);
        }

        bool IsAtLimit() => Tenure.Problem?.Condition is ReplicaCondition.NoSpace or ReplicaCondition.TooLarge;
    }

    // etcd does not tell its last compaction, and the search for it would prolong the pause.
    private IEnumerable<FeederCall> CopyCompaction(ProbeSource probe)
    {
        if (probe.Result.CompactRevision > context.Known!.CompactRevision)
        {
            yield return worker.Write(new CopyCompaction(probe.Result.CompactRevision));
        }
    }

    // etcd's alarm does not stop changes of users, and in 3.4 and 3.5 it lets anybody make them.
    private IEnumerable<FeederCall> CheckUsers()
    {
        var check = new ReadUsersVersion();
        yield return check;
        worker.ClearProblem();
        if (IsEtcd && check.Result.Version != State.Users.Version)
        {
            yield return worker.MoveTo(ReplicaStage.Unfencing, "etcd's users or roles have changed");
        }
    }

    private bool HasReached(ProbeSource probe) => context.Revision >= probe.Result.Revision;

    private StoreCall GiveUpForLag() =>
        worker.MoveTo(ReplicaStage.Streaming, Tenure.Problem?.Detail ?? "the replica lags by more than a second");
}
