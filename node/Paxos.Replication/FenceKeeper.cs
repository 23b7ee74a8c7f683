using Paxos.Store;

namespace Paxos.Replication;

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

        var promotion = new Promotion(PromotionKind.Switchover, Context.ClusterId, Context.Date)
        {
            Term = Tenure.Probe?.Replica.History.Last?.Term ?? 0,
        };
        var isRecent = Tenure.CreateReport().LagMilliseconds <= PromotionPlans.FenceAgeMillisecondsMax;
        yield return isReady && isRecent && Tenure.Fence.FindTimeLeft() > 0
            ? new StoreCall(new PromoteReplica(State.Term) { Promotion = promotion })
            : Wait(PollMilliseconds);
    }

    // An undo bars the promotion. So it waits until the source responds: an etcd may have been stopped just too late.
    private IEnumerable<FeederCall> UndoOverdue()
    {
        foreach (var call in CallAnyMember(new ProbeSource()))
        {
            yield return call;
        }

        var missed = ReplicaPlans.NeedsStoppedSource(State) ? "etcd was not seen to stop" : "the replica was not promoted";
        yield return MoveTo(ReplicaStage.Unfencing, $"{missed} within {Timeout}");
    }

    private IEnumerable<FeederCall> Lift()
    {
        foreach (var call in CallAnyMember(SourceFence.Lift(Tenure.Report.Kind, Context.ClusterId, State.Term)))
        {
            yield return call;
        }

        // A fenced etcd 3.4 or 3.5 lets anybody change its users. The next poll would copy such a change, so it is looked for first.
        if (Tenure.Report.Kind == SourceKind.Etcd && State.Fault is null)
        {
            var check = new ReadUsersVersion();
            foreach (var call in CallAnyMember(check, onDirect: answered => check.Result = ((ReadUsersVersion)answered).Result))
            {
                yield return call;
            }

            if (check.Result.Version != State.Users.Version)
            {
                yield return Write(new StopReplication(ReplicaFault.UsersChangedUnderFence));
            }
        }

        ClearProblem();
        Tenure.Report = Tenure.Report with { FenceObstacle = "" };
        yield return MoveTo(ReplicaStage.Streaming);
    }

    // The fence fails etcd's probes, so a load balancer in the settings may lead to no member until it is lifted.
    private IEnumerable<FeederCall> CallAnyMember(SourceCall call, Action<SourceCall>? onDirect = null)
    {
        var urls = Tenure.Report is { IsCutOff: true, Kind: SourceKind.Etcd } ? Tenure.Fence.Members : [];
        var direct = urls.Select(url => call with { Target = Context.Source with { Urls = url } }).ToList();
        if (direct.Count > 0)
        {
            yield return new CallPartners(direct);
        }

        if (direct.Find(it => it.Failure is null) is { } answered)
        {
            onDirect?.Invoke(answered);
        }
        else
        {
            yield return call;
        }
    }
}
