using Paxos.Protocol.Log;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>Holds a batch back until the values that it reads are cached, and the disk has room for those that it writes.</summary>
internal sealed class BatchGate(BaseNode node, AppliedState state, ValueKeeper values)
{
    private ValueWait? wait;
    private Slot loaded;

    /// <summary>Applies what is decided. It is called when a batch that waited has its values.</summary>
    public Action? Advance { get; set; }

    /// <summary>
    /// Whether only a newer snapshot helps: the next batch has long lacked a value, which the others have probably compacted by now.
    /// </summary>
    public bool IsStuck =>
        state.IsTorn || (wait?.LacksSince is { } since && node.Now.Since(since) >= node.Options.ChunkTimeoutMilliseconds);

    /// <summary>Why the learner should not serve now; empty if it may.</summary>
    public string WaitingReason =>
        IsStuck ? $"slot {state.AppliedTo.Next} needs a value that is damaged or missing, and it waits for that or for a newer snapshot"
        : state.Machine.Store.Values.MissingCount is > 0 and var missing && !values.Mender.IsHopeless
            ? $"fetches {missing} of {state.Machine.Store.Values.Count} large values from other learners"
        : !values.Writer.HasRoom && values.Writer.Failure.Length > 0 ? $"cannot write values: {values.Writer.Failure}"
        : string.Empty;

    /// <summary>Whether the next batch may be applied now.</summary>
    public bool TryPass(Slot slot, Batch batch)
    {
        if (state.IsTorn || wait is not null || !values.Writer.HasRoom)
        {
            return false;
        }

        if (slot == loaded || FindNeeds(slot, batch) is not { Count: > 0 } needs)
        {
            return true;
        }

        wait = new ValueWait(() => FindNeeds(slot, batch) ?? [], () => Run(slot), Fail: null);
        values.Waits.Add(wait, needs);
        return false;
    }

    /// <summary>The same during a start, which may wait for the disk. What is not applied then is fetched again.</summary>
    public bool TryPassAtStart(Slot slot, Batch batch)
    {
        var store = state.Machine.Store.Values;
        if (state.IsTorn || (values.Log.WaitingBytes >= node.Options.Values.QueueBytes / 16 && values.Log.Flush().Length > 0))
        {
            return false;
        }

        store.Evict(values.CacheBytes);
        var room = (long)ValueLimits.LoadedBytesMax;
        foreach (var value in FindNeeds(slot, batch)?.TakeWhile(value => (room -= value.Place.Length) >= 0) ?? [])
        {
            if (value.IsMissing || value.Place.ReadFrom(values.Log.Files) is not { } bytes)
            {
                values.Reads.Lose(value.Name, value.Place);
                return false;
            }

            store.Cache(value.Name, bytes);
        }

        return true;
    }

    /// <summary>Applies a batch that has passed.</summary>
    /// <returns>Null if it has read a value that nobody foresaw, and that was damaged. Then the state is torn.</returns>
    public IReadOnlyList<ApplyResult>? Apply(Slot slot, Batch batch)
    {
        values.Follow();
        try
        {
            var results = state.Apply(slot, batch);
            values.Follow();
            return results;
        }
        catch (ValueUnreadableException failure)
        {
            state.IsTorn = true;
            values.Reads.Lose(failure.Value.Name, failure.Value.Place);
            return null;
        }
    }

    private List<ColdValue>? FindNeeds(Slot slot, Batch batch) => !state.Machine.Store.Values.HasCold || slot <= state.AppliedTo
        ? null
        : state.Machine.Store.FindNeeds(
            batch.Commands.OfType<Execute>().Select(command => StateMachine.Decode(command.Payload).Operation).OfType<Operation>(),
            changesUntil: long.MaxValue);

    private void Run(Slot slot)
    {
        (wait, loaded) = (null, slot);
        Advance!();
        loaded = Slot.None;
    }
}
