using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Learning;

/// <summary>
/// Restores a new cluster's blank store from a backup. A learner with a restore source loads the state and proposes a
/// <see cref="BeginFrom"/> command that identifies it. The first such command in the log wins (rule O1 in protocol.md). A learner passes
/// that slot only with exactly that state, or with a later snapshot (rule O2). In type names, "origin" is the restore source; a "spill"
/// writes large values to disk during the load.
/// </summary>
internal sealed class RestoreCoordinator(BaseNode node, AppliedState state, SnapshotWriter snapshots, ValueStorage values)
{
    private OriginLoaded? loaded;
    private Origin? decided;
    private ValueSpill? loading;
    private string failure = string.Empty;
    private Instant nextStep;

    /// <summary>
    /// Whether the host (the I/O layer) cannot load the decided source, so that another learner's snapshot is needed instead.
    /// </summary>
    public bool NeedsSnapshot => decided is not null && (!HasSource || failure.Length > 0);

    /// <summary>Whether the host is loading the source. Fetching a snapshot at the same time would double the memory use.</summary>
    public bool IsLoading => loading is not null;

    /// <summary>Whether a loaded state waits for its command. It may use value files that the current store does not reference.</summary>
    public bool HasLoaded => loaded is not null;

    /// <summary>Whether the store must not be served yet: a restore is expected, or its first snapshot is not durable.</summary>
    public bool IsPending => state.Machine.Store.IsBlank ? HasSource || decided is not null : !IsDurable;

    /// <summary>What the learner waits for while <see cref="IsPending"/> is true.</summary>
    public string WaitingReason
    {
        get
        {
            if (!state.Machine.Store.IsBlank)
            {
                return "writes the restored state to its disk";
            }

            if (failure.Length > 0)
            {
                return $"cannot load the restore source: {failure}";
            }

            if (!HasSource)
            {
                return $"the cluster is restored from {decided}; waits for a snapshot from another learner";
            }

            if (loaded is null)
            {
                return "loads the restore source";
            }

            return $"proposes to restore from {loaded.Command.Origin}";
        }
    }

    private bool HasSource => node.Options.HasOrigin;

    private bool IsDurable => state.RestoredIn <= (snapshots.Durable?.Slot ?? Slot.None);

    /// <param name="mayStart">Whether the learner has caught up, and so knows that the store is still blank.</param>
    public void Tick(ulong clusterId, NodeId? leader, bool mayStart)
    {
        if (!state.Machine.Store.IsBlank || snapshots.IsFetching)
        {
            loaded = null;
            decided = state.Machine.Store.IsBlank ? decided : null;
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
        loaded = message;
        failure = string.Empty;
    }

    public void OnNotLoaded(OriginNotLoaded message)
    {
        EndLoad();
        failure = message.Reason;
        nextStep = node.Now.Plus(node.Options.SnapshotRetryMilliseconds);
    }

    /// <summary>Restores the store if the next batch has the command; false if the batch must wait for the source to load.</summary>
    public bool TryPass(Batch batch)
    {
        if (state.FindRestoreCommand(batch) is not { } command)
        {
            return true;
        }

        // Restoring an empty store needs no source, so the source's current content does not matter.
        var own = command.Origin == Origin.Empty ? OriginLoaded.CreateEmpty() : loaded;
        var isSame = own?.Command.Origin == command.Origin;
        loaded = null;
        decided = isSame ? null : command.Origin;
        if (isSame)
        {
            state.RestoreFromSource(own!.Store, command, batch);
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
