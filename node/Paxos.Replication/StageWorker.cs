using Paxos.Store;

namespace Paxos.Replication;

/// <summary>A worker that starts again whenever the stage or the term changes.</summary>
internal abstract class StageWorker(FeederContext context, FeederTask task) : FeederWorker(context, task)
{
    private (ReplicaStage Stage, long Term) step;

    private protected sealed override bool IsObsolete => base.IsObsolete || step != (State.Stage, State.Term);

    private protected abstract IEnumerable<FeederCall> WorkInStage();

    private protected sealed override IEnumerable<FeederCall> Work()
    {
        step = (State.Stage, State.Term);
        return WorkInStage();
    }

    private protected IEnumerable<FeederCall> Idle()
    {
        ClearProblem();
        return [Wait(IdleMilliseconds)];
    }
}
