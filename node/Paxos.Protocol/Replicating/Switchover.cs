using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>
/// Moves the replica through its stages: completes the initial copy, keeps leases and users current, and raises and lifts the fence. One
/// routine does all of it, so that no older copy of the leases can follow the final one.
/// </summary>
internal sealed class Switchover : FeederWorker
{
    private const long PollMillisecondsMin = 2_000;

    // Polling takes at most a twentieth of the time, however many leases and users there are.
    private const int PollPauseFactor = 20;
    private const long PollMillisecondsMax = 60_000;
    private const long UsersPollMilliseconds = 7_000;
    private const long FencedPollMilliseconds = 500;
    private const long FenceLagMillisecondsMax = 1_000;
    private const long CatchUpMillisecondsMax = 30_000;

    private readonly MetadataCopy metadata;
    private readonly FrozenUsersCheck frozenUsers;
    private (ReplicaStage Stage, long Term) step;

    public Switchover(FeederContext context)
        : base(context, FeederTask.Switchover)
    {
        metadata = new MetadataCopy(context, this);
        frozenUsers = new FrozenUsersCheck(context, this);
    }

    private protected override bool IsObsolete => base.IsObsolete || step != (State.Stage, State.Term);

    // Writers wait during a fence. At other times a retry may download a whole snapshot for its users.
    private protected override long RetryMillisecondsMax => State.Stage >= ReplicaStage.Fencing ? 500 : 30_000;

    private protected override IEnumerable<FeederCall> Work()
    {
        step = (State.Stage, State.Term);
        return State.Stage switch
        {
            ReplicaStage.Checking => Check(),
            ReplicaStage.Fencing => Fence(),
            ReplicaStage.Fenced => WatchUsers(),
            ReplicaStage.Unfencing => Unfence(),
            _ when State.Fault is not null => frozenUsers.Run(),
            _ => MayPoll() ? Poll() : [Wait(IdleMilliseconds, () => MayPoll() || State.Fault is not null)],
        };

        // Users are taken only from the cluster with which the copy has begun.
        bool MayPoll() => Tenure.MayFollow && State.SourceId != 0;
    }

    private protected override FeederCall? OnProblem(ReplicaProblem problem) => (IsObsolete, State.Stage, problem.Condition) switch
    {
        (false, ReplicaStage.Checking, _) => MoveTo(ReplicaStage.Streaming, problem.Detail),
        (false, ReplicaStage.Fencing, not ReplicaCondition.SourceUnreachable) => MoveTo(ReplicaStage.Unfencing, problem.Detail),
        _ => null,
    };

    private IEnumerable<FeederCall> CopyMetadata() => metadata.CopyUsers(needsPasswords: State.Stage == ReplicaStage.Checking)
        .Concat(metadata.CopyLeases(isFinal: State.Stage == ReplicaStage.Fencing))
        .Concat(metadata.CopyQuotas());

    private IEnumerable<FeederCall> Poll()
    {
        var startedAt = Context.Now;
        var target = Tenure.Probe!.Revision;
        var calls = State.Stage == ReplicaStage.Copying
            ? metadata.CopyUsers(needsPasswords: false)
            : CopyMetadata().Concat(metadata.CopyCompaction());
        foreach (var call in calls)
        {
            yield return call;
        }

        ClearProblem();
        var pause = Math.Clamp(PollPauseFactor * Context.Now.Since(startedAt), PollMillisecondsMin, PollMillisecondsMax);

        // A right that was taken away does not wait for the leases' turn.
        for (; pause > UsersPollMilliseconds && metadata.IsVersionCheap && !IsCopyComplete(); pause -= UsersPollMilliseconds)
        {
            yield return Wait(UsersPollMilliseconds, IsCopyComplete);
            foreach (var call in Tenure.MayFollow ? metadata.CopyUsers(needsPasswords: false) : [])
            {
                yield return call;
            }
        }

        yield return Wait(pause, IsCopyComplete);
        if (IsCopyComplete())
        {
            yield return MoveTo(ReplicaStage.Streaming);
        }

        bool IsCopyComplete() => State.Stage == ReplicaStage.Replaying && Context.Revision >= target;
    }

    private IEnumerable<FeederCall> Check()
    {
        var probe = new ProbeSource();
        yield return probe;
        if (SourceFence.FindObstacle(probe.Result, Context.ClusterId) is not "" and var obstacle)
        {
            yield return MoveTo(ReplicaStage.Streaming, obstacle);
        }

        // The comparison must cover what was written before the request.
        yield return Wait(CatchUpMillisecondsMax, HasCaughtUp);
        if (!HasCaughtUp())
        {
            yield return GiveUp();
        }

        var members = new ReadSourceMembers();
        foreach (var call in StoreComparison.CompareAll(Context, this).Concat(CopyMetadata()).Append(members))
        {
            yield return call;
        }

        // Writers will wait for as long as the replica needs to catch up, so that is measured first.
        for (var deadline = Context.Now.Plus(CatchUpMillisecondsMax); !Context.Now.HasReached(deadline);)
        {
            probe = new ProbeSource();
            yield return probe;
            yield return Wait(FenceLagMillisecondsMax + (3 * Context.WriteMilliseconds), HasCaughtUp);
            if (HasCaughtUp())
            {
                Tenure.Report = Tenure.Report with { Kind = probe.Result.Kind, Members = members.Result };
                yield return MoveTo(ReplicaStage.Fencing, term: Math.Max(State.Term, probe.Result.Replica.Term) + 1);
            }
        }

        yield return GiveUp();

        StoreCall GiveUp() => MoveTo(ReplicaStage.Streaming, Tenure.Problem?.Detail ?? "the replica lags by more than a second");

        bool HasCaughtUp() => Context.Revision >= probe.Result.Revision;
    }

    private IEnumerable<FeederCall> Fence()
    {
        yield return SourceFence.Raise(Tenure.Report.Kind, Context.ClusterId, State);
        var probe = new ProbeSource();
        yield return probe;
        var source = probe.Result;
        var isFenced = SourceFence.FindTerms(source, Context.ClusterId).Contains(State.Term);
        if (!isFenced || SourceFence.HasForeignAlarm(source, Context.ClusterId))
        {
            yield return MoveTo(ReplicaStage.Unfencing, "another replica or an administrator changed the source's fence at the same time");
        }

        var count = new CountSourceKeys(source.Revision);
        yield return count;
        yield return Wait(CatchUpMillisecondsMax, () => Context.Revision >= source.Revision || IsAtLimit());
        if (Context.Revision != source.Revision)
        {
            yield return MoveTo(ReplicaStage.Unfencing, Tenure.Problem?.Detail ?? $"the replica did not reach revision {source.Revision}");
        }

        // An old etcd may have lost a deletion since the comparison.
        if (count.Result != Context.Known!.Keys)
        {
            yield return Stop(ReplicaCondition.Diverged, source.Revision);
        }

        foreach (var call in CopyMetadata())
        {
            yield return call;
        }

        ClearProblem();
        yield return MoveTo(ReplicaStage.Fenced);

        bool IsAtLimit() => Tenure.Problem?.Condition is ReplicaCondition.NoSpace or ReplicaCondition.TooLarge;
    }

    // etcd's alarm does not stop changes of users.
    private IEnumerable<FeederCall> WatchUsers()
    {
        yield return Wait(Tenure.Report.Kind == SourceKind.Etcd ? FencedPollMilliseconds : IdleMilliseconds);
        var check = new ReadUsersVersion();
        yield return check;
        ClearProblem();
        if (check.Result.Version != State.Users.Version)
        {
            yield return MoveTo(ReplicaStage.Fencing);
        }
    }

    private IEnumerable<FeederCall> Unfence()
    {
        yield return SourceFence.Lift(Tenure.Report.Kind, Context.ClusterId, State.Term);
        ClearProblem();
        Tenure.Report = Tenure.Report with { FenceObstacle = "" };
        yield return MoveTo(ReplicaStage.Streaming);
    }
}
