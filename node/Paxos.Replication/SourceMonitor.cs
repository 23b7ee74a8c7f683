using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Probes the source: applies <see cref="PairRules"/> to it, measures the lag, and notices a source that was restored or a fence that is
/// not as it should be.
/// </summary>
internal sealed class SourceMonitor(FeederContext context) : FeederWorker(context, FeederTask.Monitor)
{
    public const long IntervalMilliseconds = 500;

    // The readers of a demoted cluster wait until it follows its successor.
    private const long PromotionPollMilliseconds = 50;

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

        foreach (var call in Introduce(source).Concat(CheckAdmission(source)))
        {
            yield return call;
        }

        if (State.IsCopying && !PairRules.MayCopy(source, Context.ClusterId))
        {
            Tenure.Probe = null;
            yield return Wait(PromotionPollMilliseconds);
            yield break;
        }

        // A source can restart between two probes.
        if (Tenure.Report.Witness is { } witness && !source.Learners.Contains(witness))
        {
            Tenure.Breaks++;
            Tenure.Report = Tenure.Report with { Witness = null };
        }

        ClearProblem();
        Tenure.Probe = source;
        if (!source.Replica.IsReplica || PairRules.Follows(source.Replica, Context.ClusterId))
        {
            Tenure.AddSample(source.Revision, startedAt);
        }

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
        Tenure.Report = Tenure.Report with { IsCutOff = problem.Condition != ReplicaCondition.SourceRefuses };
        return null;
    }

    // The own state is read again, because another node may have promoted this cluster since.
    private IEnumerable<FeederCall> Introduce(SourceProbe source)
    {
        if (FindCommand(source) is null)
        {
            yield break;
        }

        yield return new StoreCall(new ReadReplicaState());
        if (FindCommand(source) is { } command)
        {
            yield return new CommandSource(command);
        }
    }

    // A copy that has not begun has no source yet. A primary of version 0.8 ends its wait only by itself.
    private ReplicaOperation? FindCommand(SourceProbe source) =>
        PairRules.Decide(source, Context.Self with { Replica = State with { SourceId = source.ClusterId } }, Context.Date) is { } command
        && (command is not SetPartnerWait || PairRules.NamesPartner(source))
            ? command
            : null;

    private IEnumerable<FeederCall> CheckAdmission(SourceProbe source)
    {
        if (State.Mode != ClusterMode.Superseded && PairRules.FindRefusal(source, Context.Self) is { } refusal)
        {
            yield return Fail(ReplicaCondition.SourceRefuses, refusal);
        }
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
