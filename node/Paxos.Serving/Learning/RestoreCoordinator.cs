using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Store.Engine;

namespace Paxos.Serving.Learning;

/// <summary>
/// Restores a new cluster's blank (never written) store from a backup. A learner with a restore source loads the state and proposes a <see
/// cref="BeginFrom"/> command that identifies it. The first such command in the log wins (rule O1 in protocol.md). A learner applies that
/// command only once it has loaded exactly the state that the command names. If it cannot load that state, it skips the command by fetching
/// a later snapshot from another learner (rule O2). In type names, "origin" is the restore source; a "spill" writes large values to disk
/// during the load. A learner with only an archive loads nothing, but waits until its host has found no current history there (rule O3).
/// </summary>
internal sealed class RestoreCoordinator(ServingNode node, AppliedState state, SnapshotWriter snapshots, ValueStorage values)
{
    private OriginLoaded? loadedState;

    // The restore source that the log has chosen, while this learner has not restored from it yet.
    private Origin? chosenSource;
    private ValueSpill? activeSpill;
    private OriginNotLoaded? failure;
    private bool isArchiveUnchecked = node.Options.StartReading == StartReading.Archive;
    private Instant retryAt;

    /// <summary>
    /// Whether the host (the I/O layer) cannot load the decided source, so that another learner's snapshot is needed instead.
    /// </summary>
    public bool NeedsSnapshot => chosenSource is not null && (!HasSource || failure is not null);

    /// <summary>Whether the host is loading the source. Fetching a snapshot at the same time would double the memory use.</summary>
    public bool IsLoading => activeSpill is not null;

    /// <summary>Whether a loaded state waits for its command. It may use value files that the current store does not reference.</summary>
    public bool HasLoaded => loadedState is not null;

    /// <summary>Whether the store must not be served yet: a restore is expected, or its first snapshot is not durable.</summary>
    public bool IsPending => state.Machine.Store.IsBlank ? MustRead || chosenSource is not null : !IsDurable;

    /// <summary>Why the blank store does not start until something changes; null if it does not wait.</summary>
    public StartDecision? Wait => state.Machine.Store.IsBlank && chosenSource is null ? failure?.Decision : null;

    /// <summary>Whether it only reads its archive, which takes a moment and concerns no other node.</summary>
    public bool IsCheckingArchive => state.Machine.Store.IsBlank && isArchiveUnchecked && chosenSource is null && failure is null;

    public ClusterMode Mode => (IsPending, state.Machine.Store) switch
    {
        (false, var store) => store.Replica.Mode,
        _ when Wait is not null || IsCheckingArchive => ClusterMode.Waiting,
        _ => ClusterMode.Restoring,
    };

    /// <summary>What the learner waits for while <see cref="IsPending"/> is true.</summary>
    public string WaitingReason
    {
        get
        {
            if (!state.Machine.Store.IsBlank)
            {
                return "writes the restored state to its disk";
            }

            if (!HasSource && chosenSource is not null)
            {
                return $"the cluster is restored from {chosenSource}; waits for a snapshot from another learner";
            }

            if (failure is not null)
            {
                return (failure.Decision, HasSource) switch
                {
                    (StartDecision.Restore, true) => $"cannot load the restore source: {failure.Reason}",
                    (StartDecision.Restore, false) => $"has an empty store, and cannot tell whether its archive has one: {failure.Reason}",
                    _ => $"waits for its owner: {failure.Reason}",
                };
            }

            if (!HasSource)
            {
                return "has an empty store, and checks that its archive has none";
            }

            if (loadedState is null)
            {
                return "loads the restore source";
            }

            return $"proposes to restore from {loadedState.Command.Origin}";
        }
    }

    private bool HasSource => node.Options.StartReading == StartReading.RestoreSource;

    private bool MustRead => HasSource || (isArchiveUnchecked && chosenSource is null);

    private bool IsDurable => state.RestoredIn <= (snapshots.Durable?.Slot ?? Slot.None);

    /// <param name="mayStart">Whether the learner has caught up, and so knows that the store is still blank.</param>
    public void Tick(ulong clusterId, NodeId? leader, bool mayStart)
    {
        if (!state.Machine.Store.IsBlank || snapshots.IsFetching)
        {
            loadedState = null;
            chosenSource = state.Machine.Store.IsBlank ? chosenSource : null;
            return;
        }

        if (!MustRead || IsLoading || !node.Now.HasReached(retryAt))
        {
            return;
        }

        if (loadedState is null && (chosenSource is not null || (leader is not null && mayStart)))
        {
            activeSpill = values.CreateSpill();
            node.SendToHost(new LoadOrigin(chosenSource) { Spill = activeSpill, ClusterId = clusterId });
        }
        else if (loadedState is not null && chosenSource is null && leader is { } leaderId)
        {
            retryAt = node.Now.Plus(5L * node.Options.ResendMilliseconds);
            node.SendAtOnce(leaderId, new Submit([loadedState.Command]));
        }
    }

    /// <summary>Takes the host's response to <see cref="LoadOrigin"/>.</summary>
    public void OnResponse(Message response)
    {
        EndLoad();
        loadedState = response as OriginLoaded;
        failure = response as OriginNotLoaded;
        isArchiveUnchecked &= response is not NothingToRestore;
        if (failure is not null)
        {
            retryAt = node.Now.Plus(node.Options.SnapshotRetryMilliseconds);
        }
    }

    /// <summary>Restores the store if the next batch has the command; false if the batch must wait for the source to load.</summary>
    public bool TryPass(Batch batch)
    {
        if (state.FindRestoreCommand(batch) is not { } command)
        {
            return true;
        }

        // Restoring an empty store needs no source, so the source's current content does not matter.
        var localState = command.Origin == Origin.Empty ? OriginLoaded.CreateEmpty() : loadedState;
        var matchesCommand = localState is not null && AreAlike(localState.Command.Origin, command.Origin);
        loadedState = null;
        chosenSource = matchesCommand ? null : command.Origin;
        if (matchesCommand)
        {
            state.RestoreFromSource(localState!.Store, command, batch);
            node.Report(new StoreBegun(command.Origin, localState.Store.KeyCount));
        }

        return matchesCommand;
    }

    // Each learner takes the next revision from its own clock, which must not make it load the source again.
    private static bool AreAlike(Origin loaded, Origin chosen) => loaded == chosen
        || (loaded with { NextRevision = chosen.NextRevision } == chosen
            && Math.Min(loaded.NextRevision, chosen.NextRevision) > chosen.Revision);

    private void EndLoad()
    {
        if (activeSpill is not null)
        {
            // Take over the value files that the load has written.
            values.Log.Adopt(activeSpill.Log);
            activeSpill = null;
        }
    }
}
