using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>Takes the large values out of a batch, and puts them back from the value files.</summary>
public static class BatchSeparation
{
    /// <param name="values">Parts of the batch, in ascending order and without overlaps.</param>
    internal static SeparatedChosenRecord Split(Slot slot, Batch batch, ValueReference[] values)
    {
        // A copy, because a record that waits for the disk would otherwise hold far more memory than its size says.
        var rest = GC.AllocateUninitializedArray<byte>(batch.Bytes.Length - values.Sum(value => value.Length));
        var free = rest.AsSpan();
        var position = 0;
        foreach (var value in values)
        {
            batch.Bytes.Span[position..value.Offset].CopyTo(free);
            free = free[(value.Offset - position)..];
            position = value.End;
        }

        batch.Bytes.Span[position..].CopyTo(free);
        return new SeparatedChosenRecord(slot, batch.Digest, rest, values);
    }

    /// <summary>Restores the batch of a record, and waits for the disk.</summary>
    /// <returns>Null if the files lack a value, or have other bytes (rule W5 in protocol.md).</returns>
    public static Batch? Join(SeparatedChosenRecord record, IValueFiles files)
    {
        if (ReadValues(record.Values, files) is not { } read)
        {
            return null;
        }

        var bytes = GC.AllocateUninitializedArray<byte>(record.Rest.Length + read.Length);
        var rest = record.Rest.Span;
        var values = read.AsSpan();
        var position = 0;
        foreach (var value in record.Values)
        {
            rest[..(value.Offset - position)].CopyTo(bytes.AsSpan(position));
            rest = rest[(value.Offset - position)..];
            values[..value.Length].CopyTo(bytes.AsSpan(value.Offset));
            values = values[value.Length..];
            position = value.End;
        }

        rest.CopyTo(bytes.AsSpan(position));
        var batch = Batch.Decode(bytes);
        return batch.Digest == record.Digest ? batch : null;
    }

    // The values of a batch are usually neighbours in one file, and then take one read.
    private static byte[]? ReadValues(IReadOnlyList<ValueReference> values, IValueFiles files)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(values.Sum(value => value.Length));
        var free = bytes.AsSpan();
        for (var index = 0; index < values.Count;)
        {
            var address = values[index].Address;
            var length = 0;
            while (index < values.Count && values[index].Address == address + length)
            {
                length += values[index++].Length;
            }

            if (!files.TryRead(address, free[..length]))
            {
                return null;
            }

            free = free[length..];
        }

        return bytes;
    }
}
