using Paxos.Consensus.Starting;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Asks the source of a blank cluster what it is. The store stays blank until the copy can begin, so that it can still be restored.
/// </summary>
internal sealed class ReplicaStart
{
    private SourceFinding finding = SourceFinding.Silent;

    public StartDecision Decision => StartRule.Decide(new StartFacts(Source: finding));

    /// <summary>Why the source cannot be copied; null if nothing is known against it.</summary>
    public ReplicaProblem? Problem { get; private set; }

    public void OnFailure(ReplicaProblem problem)
    {
        finding = SourceFinding.Silent;
        Problem = problem;
    }

    public void OnProbe(SourceProbe source, SourceProbe own)
    {
        Problem = PairRules.FindRefusal(source, own) is { } refusal ? new(ReplicaCondition.SourceRefuses, refusal) : null;
        finding = Problem is null ? SourceFinding.Primary : source.Replica.IsReplica ? SourceFinding.Standby : SourceFinding.Silent;
    }
}
