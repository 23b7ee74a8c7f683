using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Learning.Values;

namespace Paxos.Serving.Learning;

/// <summary>
/// Writes the batches that a learner applies to its log, and gets them back at a start. A large value that goes to a value file is not
/// written again: the log has its address. That is known only once the store has the value, so such a batch is logged after it is applied.
/// </summary>
internal sealed class LearnerLog
{
    private readonly ServingNode node;
    private readonly AppliedState state;
    private readonly ValueStorage values;
    private readonly List<ValueReference> references = [];

    // The batch that is being applied, unless it is logged already.
    private Batch? unlogged;

    public LearnerLog(ServingNode node, AppliedState state, ValueStorage values)
    {
        this.node = node;
        this.state = state;
        this.values = values;
        values.Log.OnAdded = AddReference;
    }

    /// <summary>Call it before the batch is applied.</summary>
    public void Begin(Slot slot, Batch batch)
    {
        var store = state.Machine.Store;
        references.Clear();
        unlogged = store.Values.IsPlacing && store.Version >= ClusterVersion.SeparatedLog ? batch : null;
        if (unlogged is null)
        {
            node.Persist(new ChosenRecord(slot, batch));
        }
    }

    /// <summary>Call it once the batch is applied whole.</summary>
    public void End(Slot slot)
    {
        if (unlogged is null)
        {
            return;
        }

        if (references.Count == 0)
        {
            node.Persist(new ChosenRecord(slot, unlogged));
        }
        else
        {
            var record = BatchSeparation.Split(slot, unlogged, [.. references]);
            values.Logged.Add(record);
            node.Persist(record);
        }

        unlogged = null;
    }

    /// <summary>Keeps the files of a recovered record.</summary>
    /// <returns>Its batch; null unless that is the next one to apply, and the files have all its values.</returns>
    public Batch? Recover(SeparatedChosenRecord record)
    {
        values.Logged.Add(record);

        // A crash may have kept a file from being created. The replay then uses its number, with values that are not written yet.
        var isWritten = record.Slot == state.AppliedTo.Next && record.Values.All(
            value => value.Address + value.Length <= values.Log.WrittenTo && values.Log.Covers(new(value.Address, value.Length, 0)));

        // Otherwise the archive would take a value that a crash has lost for one that is still to be written.
        values.Log.SkipPast(record.Values[^1].Address);
        return isWritten ? BatchSeparation.Join(record, values.Log.Files) : null;
    }

    // A value from elsewhere is not in the batch, such as the present one of a key. One that is written twice is taken out once.
    private void AddReference(ReadOnlyMemory<byte> value, long address)
    {
        if (unlogged is not null && unlogged.Bytes.Span.Overlaps(value.Span, out var offset)
            && offset >= (references is [.., var last] ? last.End : 0) && offset + value.Length <= unlogged.Bytes.Length)
        {
            references.Add(new ValueReference(offset, value.Length, address));
        }
    }
}
