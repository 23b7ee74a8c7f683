using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Probes the source: measures the lag, and notices a source that was restored or a fence that is not as it should be.</summary>
internal sealed class SourceMonitor(FeederContext context) : FeederWorker(context, FeederTask.Monitor)
{
    public const long IntervalMilliseconds = 500;

    // The readers of a demoted cluster wait until it follows its successor.
    private const long PromotionPollMilliseconds = 50;

    private (FeederReport? Report, Instant At) previous;

    private protected override long RetryMillisecondsMax => 1_000;

    private protected override IEnumerable<FeederCall> Work()
    {
        var before = Context.Known!;
        var wasFenced = State.Stage == ReplicaStage.Fenced || Tenure.Fence.SeenTerm == State.Term;
        var startedAt = Context.Now;
        var probe = new ProbeSource();
        yield return probe;
        var source = probe.Result;
        var awaitsPromotion = SourceFence.AwaitsPromotion(source, Context.ClusterId, State);
        if (!awaitsPromotion && source.Revision < before.Revision && State is { Fault: null, Stage: not ReplicaStage.Copying })
        {
            Tenure.Probe = null;
            yield return Stop(ReplicaCondition.SourceRestored, before.Revision);
        }

        // This comes before the sample, whose age therefore is also that of the fence.
        if (wasFenced && State.HoldsFence && before.State.Term == State.Term && ReviewFence(before, source) is { } undo)
        {
            yield return undo;
        }

        // A source can restart between two probes.
        if (Tenure.Report.Witness is { } witness && !source.Learners.Contains(witness))
        {
            Tenure.Breaks++;
            Tenure.Report = Tenure.Report with { Witness = null };
        }

        ClearProblem();
        Tenure.Probe = source;
        AddSample(source, startedAt);
        Tenure.Report = Tenure.Report with
        {
            Kind = State.HoldsFence ? Tenure.Report.Kind : source.Kind,
            SourceRevision = Math.Max(source.Revision, Tenure.Report.SourceRevision),
            AwaitsPromotion = awaitsPromotion,
            FenceObstacle = SourceFence.FindObstacle(source, Context.ClusterId),
            IsCutOff = false,
        };
        Tenure.ReviewInheritedProblem();
        if (!awaitsPromotion && LiftAbandoned(source) is { } correction)
        {
            yield return correction;
        }

        yield return Wait(awaitsPromotion ? PromotionPollMilliseconds : IntervalMilliseconds);
    }

    private protected override FeederCall? OnProblem(ReplicaProblem problem)
    {
        Tenure.Probe = null;
        Tenure.Report = Tenure.Report with { IsCutOff = true };
        return null;
    }

    // A source that follows a third cluster is only as current as its own report says. The two clusters' clocks may differ, so a report
    // counts when it is new, and is dated by the probe before it. A source that copies again has not measured its lag.
    private void AddSample(SourceProbe source, Instant startedAt)
    {
        var report = source.Replica.Report;
        if (!source.Replica.IsReplica || source.Replica.SourceId == Context.ClusterId)
        {
            Tenure.AddSample(source.Revision, startedAt);
        }
        else if (!source.Replica.IsCopying && previous.Report is not null && previous.Report != report)
        {
            Tenure.AddSample(source.Revision, previous.At.Plus(-report.LagMilliseconds - IntervalMilliseconds));
        }

        previous = (report, startedAt);
    }

    private StoreCall? ReviewFence(ReplicaResult before, SourceProbe source)
    {
        var stands = before.State.Stage == ReplicaStage.Fenced
            ? SourceFence.IsComplete(source, Context.ClusterId, before)
            : SourceFence.Holds(source, Context.ClusterId, State);
        Tenure.Fence.SeenTerm = stands ? State.Term : 0;
        return stands ? null : MoveTo(ReplicaStage.Unfencing, SourceFence.Broken);
    }

    // A delayed request can fence the source after its term was abandoned.
    private SourceCall? LiftAbandoned(SourceProbe source)
    {
        var terms = SourceFence.FindTerms(source, Context.ClusterId, State).ToList();
        var abandoned = terms.Find(term => term < State.Term || (term == State.Term && !State.HoldsFence));
        return abandoned > State.DemotedTerm ? SourceFence.Lift(source.Kind, Context.ClusterId, abandoned) : null;
    }
}
