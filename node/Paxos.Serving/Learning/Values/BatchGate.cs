using Paxos.Consensus.Log;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Delays applying a batch until the large values that it reads are loaded from value files, and the value write queue has capacity. A
/// "cold" value is one that is not cached in memory.
/// </summary>
internal sealed class BatchGate(ServingNode node, AppliedState state, ValueStorage values)
{
    // Enough to find the values of the largest response. A batch that visits more reads the remaining ones itself.
    private const int PlanningSteps = 32;

    private PrefetchRequest? prefetch;
    private Slot prefetchedSlot;

    /// <summary>Resumes applying batches. Called when the values of a delayed batch are loaded.</summary>
    public Action? Advance { get; set; }

    /// <summary>
    /// Whether only a newer snapshot can unblock the log: the next batch has waited too long for a missing value, which the other learners
    /// have probably compacted.
    /// </summary>
    public bool IsStuck =>
        state.IsPartlyApplied || (prefetch?.MissingSince is { } since && node.Now.Since(since) >= node.Options.ChunkTimeoutMilliseconds);

    /// <summary>Why the learner should not serve now; empty if it may.</summary>
    public string WaitingReason
    {
        get
        {
            if (IsStuck)
            {
                return $"slot {state.AppliedTo.Next} needs a value that is damaged or missing; waits for its repair or a newer snapshot";
            }

            if (state.Machine.Store.Values.MissingCount is > 0 and var missingCount && !values.Repair.IsUnrecoverable)
            {
                return $"fetches {missingCount} of {state.Machine.Store.Values.Count} large values from other learners";
            }

            if (!values.Writer.HasCapacity && values.Writer.Failure.Length > 0)
            {
                return $"cannot write values: {values.Writer.Failure}";
            }

            return string.Empty;
        }
    }

    /// <summary>Whether the next batch may be applied now.</summary>
    public bool TryPass(Slot slot, Batch batch)
    {
        if (state.IsPartlyApplied || prefetch is not null || !values.Writer.HasCapacity)
        {
            return false;
        }

        if (slot == prefetchedSlot || FindUncached(slot, batch) is not { Count: > 0 } uncached)
        {
            return true;
        }

        prefetch = new PrefetchRequest(() => FindUncached(slot, batch) ?? [], () => OnPrefetched(slot), Fail: null);
        values.Prefetcher.Add(prefetch, uncached);
        return false;
    }

    /// <summary>Like <see cref="TryPass"/>, but at startup, where blocking reads are allowed. Skipped batches are fetched again.</summary>
    public bool TryPassAtStart(Slot slot, Batch batch)
    {
        var storeValues = state.Machine.Store.Values;

        // Write the queued values once enough have accumulated. Flush returns an error text, which is empty on success.
        if (state.IsPartlyApplied || (values.Log.WaitingBytes >= node.Options.Values.QueueBytes / 16 && values.Log.Flush().Length > 0))
        {
            return false;
        }

        storeValues.Evict(values.CacheBytes);
        var bytesLeft = (long)ValueLimits.LoadedBytesMax;
        foreach (var value in FindUncached(slot, batch)?.TakeWhile(value => (bytesLeft -= value.Place.Length) >= 0) ?? [])
        {
            // Place is the value's location in a value file, and Name is its key and revision.
            if (value.IsMissing || value.Place.ReadFrom(values.Log.Files) is not { } bytes)
            {
                values.Reads.MarkDamaged(value.Name, value.Place);
                return false;
            }

            storeValues.Cache(value.Name, bytes);
        }

        return true;
    }

    /// <summary>Applies or continues a batch for which <see cref="TryPass"/> returned true.</summary>
    /// <returns>False if it has paused, or has read a damaged value that was not prefetched and stays partly applied.</returns>
    public bool Apply(Slot slot, Batch batch, IResultReceiver receiver)
    {
        // Attach before and after: a restore may have replaced the store, and the batch may enable value files.
        AttachBetweenBatches();
        try
        {
            var isComplete = state.Apply(slot, batch, receiver);
            AttachBetweenBatches();
            return isComplete;
        }
        catch (ValueUnreadableException failure)
        {
            state.IsPartlyApplied = true;
            values.Reads.MarkDamaged(failure.Value.Name, failure.Value.Place);
            return false;
        }
    }

    private void AttachBetweenBatches()
    {
        if (!state.IsApplying)
        {
            values.AttachStore();
        }
    }

    private List<ColdValue>? FindUncached(Slot slot, Batch batch) => !state.Machine.Store.Values.HasUncached || slot <= state.AppliedTo
        ? null
        : state.Machine.Store.FindUncached(
            batch.Commands.OfType<Execute>().Where(command => !OperationCodec.ReadsNoValue(command.Payload))
                .Select(command => StateMachine.Decode(command.Payload).Operation).OfType<Operation>(),
            changesUntil: long.MaxValue,
            PlanningSteps);

    private void OnPrefetched(Slot slot)
    {
        prefetch = null;
        prefetchedSlot = slot;
        Advance!();
        prefetchedSlot = Slot.None;
    }
}
