using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>
/// Ends a fence: undoes it at its deadline, promotes the replica of a switchover, and lifts what was undone. It is a routine of its own,
/// so that no slow read of the source delays it.
/// </summary>
internal sealed class FenceKeeper(FeederContext context) : StageWorker(context, FeederTask.Keeper)
{
    private const long PollMilliseconds = 100;

    private protected override long RetryMillisecondsMax => 500;

    private string Timeout => ReplicaHealth.DescribeTime(State.FenceOptions.TimeoutMilliseconds);

    private protected override IEnumerable<FeederCall> WorkInStage() => State.Stage switch
    {
        ReplicaStage.Fencing when Tenure.Fence.FindTimeLeft() is > 0 and var left => [Wait(left)],
        ReplicaStage.Fencing => [MoveTo(ReplicaStage.Unfencing, $"it was not complete within {Timeout}{DescribeProblem()}")],
        ReplicaStage.Fenced when State.FenceOptions.Promotes => Tenure.Fence.FindTimeLeft() > 0 ? TryToPromote() : UndoOverdue(),
        ReplicaStage.Unfencing => Lift(),
        _ => Idle(),
    };

    private string DescribeProblem() => Tenure.Problem is { } problem ? $" ({problem.Detail})" : "";

    private IEnumerable<FeederCall> TryToPromote()
    {
        var isReady = Tenure.Fence.SeenTerm == State.Term;
        if (ReplicaPlans.NeedsStoppedSource(State))
        {
            // Nobody confirms this promotion, so silence does not count as a stop.
            var check = new CheckMembers(Tenure.Fence.Members, AwaitsStop: true);
            yield return check;
            isReady = check.Result.Count > 0 && check.Result.All(member => member.State == MemberState.Stopped);
        }

        var isRecent = Tenure.CreateReport().LagMilliseconds <= PromotionPlans.FenceAgeMillisecondsMax;
        yield return isReady && isRecent && Tenure.Fence.FindTimeLeft() > 0
            ? new StoreCall(new PromoteReplica(State.Term))
            : Wait(PollMilliseconds);
    }

    // An undo bars the promotion. So it waits until the source responds: an etcd may have been stopped just too late.
    private IEnumerable<FeederCall> UndoOverdue()
    {
        yield return new ProbeSource();
        var missed = ReplicaPlans.NeedsStoppedSource(State) ? "etcd was not seen to stop" : "the replica was not promoted";
        yield return MoveTo(ReplicaStage.Unfencing, $"{missed} within {Timeout}");
    }

    private IEnumerable<FeederCall> Lift()
    {
        yield return SourceFence.Lift(Tenure.Report.Kind, Context.ClusterId, State.Term);
        ClearProblem();
        Tenure.Report = Tenure.Report with { FenceObstacle = "" };
        yield return MoveTo(ReplicaStage.Streaming);
    }
}
