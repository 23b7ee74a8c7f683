using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Begins a blank store from an earlier state. A learner whose host has a source loads the state, and then proposes its name. The first
/// such command in the log decides (rule O1), and no learner applies its batch without that very state, or a snapshot behind it (rule O2).
/// </summary>
internal sealed class OriginLoad(BaseNode node, AppliedState state, SnapshotWriter snapshots, ValueKeeper values)
{
    private OriginLoaded? loaded;
    private Origin? decided;
    private ValueSpill? loading;
    private string failure = string.Empty;
    private Instant nextStep;

    /// <summary>Whether the log goes on only with a state that the host cannot load, so that another learner's snapshot must do.</summary>
    public bool NeedsSnapshot => decided is not null && (!HasSource || failure.Length > 0);

    /// <summary>Whether the host loads a state, beside which a fetched snapshot would take as much memory again.</summary>
    public bool IsLoading => loading is not null;

    /// <summary>Whether a state waits for its batch, so that value files may be needed which the store does not name.</summary>
    public bool HasLoaded => loaded is not null;

    /// <summary>Whether the store must not be served yet: it is going to begin, or its first snapshot is not durable.</summary>
    public bool IsPending => state.Machine.Store.IsBlank ? HasSource || decided is not null : !IsDurable;

    /// <summary>What the learner waits for while that is so.</summary>
    public string WaitingReason => !state.Machine.Store.IsBlank ? "writes the restored state to its disk"
        : failure.Length > 0 ? $"cannot load the state to begin from: {failure}"
        : !HasSource ? $"the cluster begins from {decided}, and it waits for a learner with a snapshot of that"
        : loaded is null ? "loads the state to begin from"
        : $"proposes to begin from {loaded.Command.Origin}";

    private bool HasSource => node.Options.HasOrigin;

    private bool IsDurable => state.BegunIn <= (snapshots.Durable?.Slot ?? Slot.None);

    /// <param name="mayStart">Whether it has applied all that it knows to be chosen, and so knows that the store is still blank.</param>
    public void Tick(ulong clusterId, NodeId? leader, bool mayStart)
    {
        if (!state.Machine.Store.IsBlank || snapshots.IsFetching)
        {
            (loaded, decided) = (null, state.Machine.Store.IsBlank ? decided : null);
            return;
        }

        if (!HasSource || IsLoading || !node.Now.HasReached(nextStep))
        {
            return;
        }

        if (loaded is null && (decided is not null || (leader is not null && mayStart)))
        {
            loading = values.CreateSpill();
            node.SendToHost(new LoadOrigin(decided) { Spill = loading, ClusterId = clusterId });
        }
        else if (loaded is not null && decided is null && leader is { } known)
        {
            nextStep = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(known, new Submit([loaded.Command]));
        }
    }

    public void OnLoaded(OriginLoaded message)
    {
        EndLoad();
        (loaded, failure) = (message, string.Empty);
    }

    public void OnNotLoaded(OriginNotLoaded message)
    {
        EndLoad();
        (failure, nextStep) = (message.Reason, node.Now.Plus(node.Options.SnapshotRetryMilliseconds));
    }

    /// <summary>Begins the store if the next batch says so; false if that batch must wait for the state.</summary>
    public bool TryPass(Batch batch)
    {
        if (state.FindBeginning(batch) is not { } command)
        {
            return true;
        }

        // An empty store needs no source, so it does not matter what that has by now.
        var own = command.Origin == Origin.Empty ? OriginLoaded.CreateEmpty() : loaded;
        var isSame = own?.Command.Origin == command.Origin;
        (loaded, decided) = (null, isSame ? null : command.Origin);
        if (isSame)
        {
            state.Begin(own!.Store, command, batch);
            node.Report(new StoreBegun(command.Origin, own.Store.KeyCount));
        }

        return isSame;
    }

    private void EndLoad()
    {
        if (loading is not null)
        {
            values.Log.Adopt(loading.Log);
            loading = null;
        }
    }
}
