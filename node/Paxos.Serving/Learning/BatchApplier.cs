using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Learning;

/// <summary>
/// A learner's apply loop: takes the chosen (committed) batches from its receive buffer, <c>window</c>, applies them in slot (log index)
/// order, and passes the results to the subscribed client nodes and to the waiting watches.
/// </summary>
/// <remarks>
/// The leader sends batches before they are chosen, and later its commit index with a hash of all batches chosen since it took over. Before
/// it applies them, the learner computes the same hash: the running hash of its log, minus that at the takeover slot (the "base"). If the
/// two differ, it discards the buffered batches and fetches them again.
/// </remarks>
internal sealed class BatchApplier(
    ServingNode node,
    AppliedState state,
    LearnWindow window,
    SnapshotWriter snapshots,
    RestoreCoordinator restore,
    ValueStorage values,
    BatchGate gate,
    LearnerLog log,
    Subscriptions subscriptions,
    WaitingWatches watches)
{
    // The chain hash (the log's running hash) at the slot where the leader of baseBallot took over; null while it is unknown.
    private ChainHash? baseHash;
    private Ballot baseBallot;
    private Ballot mismatchedBallot;
    private Instant batchStartedAt;

    /// <inheritdoc cref="LocalRoles.IsLearnerBusy"/>
    public bool IsBusy => state.IsApplying && node.Now.Since(batchStartedAt) > 2L * node.Options.HeartbeatMilliseconds;

    /// <summary>
    /// Applies all decided batches: first those known to be chosen, then the leader's proposals up to one of its watermarks (commit
    /// indexes). Those must all be present and match the leader's hash.
    /// </summary>
    public void Advance()
    {
        while (!state.IsApplying)
        {
            var next = state.AppliedTo.Next;
            if (!(window.FindDecided(next) is { IsChosen: true } chosen ? TryApply(next, chosen.Batch) : ApplyToWatermark()))
            {
                break;
            }
        }

        window.RemoveTo(state.AppliedTo);
    }

    /// <summary>Begins a step, and spends it on the paused batch if there is one.</summary>
    /// <returns>Whether that batch is complete now, so that <see cref="Advance"/> must follow.</returns>
    public bool Continue()
    {
        state.BeginStep();
        if (state.BatchInProgress is not { } batch || !Run(state.AppliedTo.Next, batch))
        {
            return false;
        }

        // Under load, every tick may find a batch in progress.
        snapshots.StartIfDue();
        return true;
    }

    /// <summary>Replays a record of the log at a start. From a damaged record or a restore command on, slots are fetched again.</summary>
    public void Recover(DurableRecord record)
    {
        var slot = state.AppliedTo.Next;
        var batch = record switch
        {
            ChosenRecord chosen when chosen.Slot == slot => chosen.Batch,
            SeparatedChosenRecord separated => log.Recover(separated),
            _ => null,
        };
        if (batch is not null && state.FindRestoreCommand(batch) is null
            && gate.TryPassAtStart(slot, batch) && gate.Apply(slot, batch, subscriptions))
        {
            snapshots.CountSlot(batch, isRecovering: true);
        }
    }

    /// <summary>Replaces the applied state with that of a snapshot.</summary>
    public void Restore(RestoredState restored)
    {
        state.Restore(restored);
        values.AttachStore();
        snapshots.Restart(restored);
        window.RemoveTo(state.AppliedTo);

        // No client node received the results of the skipped slots. Resubscribing delivers the responses that the sessions cached.
        subscriptions.Clear();
        watches.Notify();
    }

    private bool ApplyToWatermark()
    {
        var (watermark, expected) = window.FindApplicable(state.AppliedTo);
        if (watermark <= state.AppliedTo)
        {
            return false;
        }

        if (window.Ballot != baseBallot)
        {
            baseBallot = window.Ballot;
            baseHash = null;
        }

        RememberBaseHash(state.AppliedTo, state.Hash);
        var batches = new List<Batch>();
        var reached = state.Hash;
        for (var slot = state.AppliedTo.Next; slot <= watermark; slot = slot.Next)
        {
            var batch = window.FindDecided(slot)!.Batch;
            batches.Add(batch);
            reached = reached.With(slot, batch);
            RememberBaseHash(slot, reached);
        }

        if (baseHash is { } start && expected is { } leaderHash && reached.Without(start) != leaderHash)
        {
            OnHashMismatch(watermark);
            return false;
        }

        foreach (var batch in batches)
        {
            if (!TryApply(state.AppliedTo.Next, batch))
            {
                return false;
            }
        }

        return true;
    }

    // If the leadership started further back than this learner remembers hashes, the leader's hashes cannot be checked.
    private void RememberBaseHash(Slot slot, ChainHash reached)
    {
        if (baseHash is null && slot >= window.Base)
        {
            baseHash = slot == window.Base ? reached : state.HashAt(window.Base);
        }
    }

    // Drops the buffered batches, so that they are fetched again. A second mismatch at the same ballot is a bug.
    private void OnHashMismatch(Slot watermark)
    {
        Invariant.Check(
            window.Ballot != mismatchedBallot,
            $"L2: the batches fetched again up to slot {watermark} still differ from those that the leader of {window.Ballot} had chosen");
        mismatchedBallot = window.Ballot;
        node.Report(new LearnerHashMismatch(window.Ballot, watermark));
        window.Clear();
    }

    private bool TryApply(Slot slot, Batch batch)
    {
        // A batch may have to wait: for large values to be read from disk (gate), or for a backup to be loaded (restore).
        if (!gate.TryPass(slot, batch) || !restore.TryPass(batch))
        {
            return false;
        }

        log.Begin(slot, batch);
        batchStartedAt = node.Now;
        node.Context.WriteObserver?.OnApplying(slot, batch);
        return Run(slot, batch);
    }

    private bool Run(Slot slot, Batch batch)
    {
        if (!gate.Apply(slot, batch, subscriptions))
        {
            // Readers see the commands before a pause, so a watch that times out now must not skip their changes.
            if (state.IsApplying)
            {
                watches.Notify();
            }

            return false;
        }

        log.End(slot);
        snapshots.CountSlot(batch, isRecovering: false);
        watches.Notify();
        return true;
    }
}
