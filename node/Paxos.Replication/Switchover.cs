using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Moves the replica through its stages: completes the initial copy, keeps leases and users current, and raises the fence. One
/// routine does all of it, so that no older copy of the leases can follow the final one.
/// </summary>
internal sealed class Switchover : StageWorker
{
    private const long PollMillisecondsMin = 2_000;

    // Polling takes at most a twentieth of the time, however many leases and users there are.
    private const int PollPauseFactor = 20;
    private const long PollMillisecondsMax = 60_000;
    private const long UsersPollMilliseconds = 7_000;
    private const long TickMilliseconds = 500;

    private readonly MetadataCopy metadata;
    private readonly FrozenUsersCheck frozenUsers;
    private readonly FenceSteps fence;

    public Switchover(FeederContext context)
        : base(context, FeederTask.Switchover)
    {
        metadata = new MetadataCopy(context, this);
        frozenUsers = new FrozenUsersCheck(context, this);
        fence = new FenceSteps(context, this, metadata);
    }

    // Writers wait during a fence. At other times a retry may download a whole snapshot for its users.
    private protected override long RetryMillisecondsMax => State.Stage >= ReplicaStage.Fencing ? 500 : 30_000;

    private protected override IEnumerable<FeederCall> WorkInStage()
    {
        return State.Stage switch
        {
            ReplicaStage.Checking => fence.Check(),
            ReplicaStage.Fencing => fence.Fence(),
            ReplicaStage.Fenced => fence.Hold(),
            ReplicaStage.Unfencing => Idle(),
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
        (false, ReplicaStage.Fenced, _) when problem.NeedsLogin => MoveTo(ReplicaStage.Unfencing, problem.Detail),
        _ => null,
    };

    private IEnumerable<FeederCall> CopyMetadata() => metadata.CopyUsers(needsPasswords: false)
        .Concat(Tenure.Leases.Run(this))
        .Concat(metadata.CopyQuotas())
        .Concat(metadata.CopyCompaction())
        .Concat(metadata.ReadMembers());

    private IEnumerable<FeederCall> Poll()
    {
        var startedAt = Context.Now;
        var target = Tenure.Probe!.Revision;
        var calls = State.Stage == ReplicaStage.Copying
            ? metadata.CopyUsers(needsPasswords: false)
            : CopyMetadata();
        foreach (var call in calls)
        {
            yield return call;
        }

        ClearProblem();
        var pause = Math.Clamp(PollPauseFactor * Context.Now.Since(startedAt), PollMillisecondsMin, PollMillisecondsMax);
        foreach (var call in AwaitNextPoll(Context.Now.Plus(pause), IsCopyComplete))
        {
            yield return call;
        }

        if (IsCopyComplete())
        {
            yield return MoveTo(ReplicaStage.Streaming);
        }

        // A promotion without the source's history could not supersede that cluster.
        bool IsCopyComplete() => State.Stage == ReplicaStage.Replaying && Context.Revision >= target
            && Tenure.MayFollow && HistoryCopy.FindCommand(Context, Tenure) is null;
    }

    // A right that was taken away does not wait for the next poll. Nor does a new lease, whose time a failover needs.
    private IEnumerable<FeederCall> AwaitNextPoll(Instant end, Func<bool> until)
    {
        for (var usersAt = Context.Now; !Context.Now.HasReached(end) && !until();)
        {
            yield return Wait(TickMilliseconds, until);
            var calls = Tenure.Leases.IsDue ? Tenure.Leases.Run(this) : [];
            if (metadata.IsVersionCheap && Context.Now.Since(usersAt) >= UsersPollMilliseconds)
            {
                usersAt = Context.Now;
                calls = metadata.CopyUsers(needsPasswords: false).Concat(calls);
            }

            foreach (var call in Tenure.MayFollow ? calls : [])
            {
                yield return call;
            }
        }
    }
}
