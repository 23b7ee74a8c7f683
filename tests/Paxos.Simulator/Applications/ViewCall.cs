using Paxos.Protocol.Encoding;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Views;

namespace Paxos.Simulator.Applications;

/// <summary>
/// Reads one range from a view as a client node's process does: measures it, reads its slices, and opens it again when it is gone. The
/// bytes are decoded into an ordinary result, which is judged with the rest of the history.
/// </summary>
internal sealed class ViewCall(RangeOperation range, int sliceBytes)
{
    private readonly List<byte> bytes = [];
    private CutAnswer? cut;
    private ViewResult? view;

    /// <summary>No key fits into its ordinary result.</summary>
    public Operation First => new BoundedReadOperation(range, BytesMax: 0, sliceBytes);

    /// <summary>When there is no next step: the answer, or null if the call has failed.</summary>
    public OperationResult? Result { get; private set; }

    /// <summary>Takes the result of a step, and returns the next step; null at the end.</summary>
    public Operation? Continue(OperationResult result)
    {
        switch (result)
        {
            case ViewResult opened:
                cut ??= new CutAnswer(range, opened.Outline!, opened.Revision);
                view = opened;
                break;
            case SliceResult slice:
                bytes.AddRange(slice.Bytes.Span);
                break;
            case FailedResult { Error: StoreError.ViewClosed }:
                return new OpenViewOperation(cut!.Scans, sliceBytes);
            default:
                // A view that cannot be opened again says nothing about the store at the time of the call.
                Result = cut is null ? result : null;
                return null;
        }

        if (view!.Sizes is not [var size])
        {
            return new MeasureViewOperation(view.View);
        }

        if (bytes.Count < size.Bytes)
        {
            return new ReadSliceOperation(view.View, bytes.Count / sliceBytes);
        }

        Result = new RangeResult(cut!.Revision, Decode(bytes.ToArray()), size.More, size.Count);
        return null;
    }

    private static List<KeyValue> Decode(byte[] entries)
    {
        var keys = new List<KeyValue>();
        for (var reader = new ByteReader(entries); reader.Remaining > 0;)
        {
            reader.Byte();
            var pair = new KeyValue(default, default, 0, 0, 0);
            for (var fields = new ByteReader(reader.Bytes()); fields.Remaining > 0;)
            {
                pair = (fields.Byte() >> 3) switch
                {
                    1 => pair with { Key = fields.Bytes() },
                    2 => pair with { CreateRevision = (long)fields.Varint() },
                    3 => pair with { ModRevision = (long)fields.Varint() },
                    4 => pair with { Version = (long)fields.Varint() },
                    5 => pair with { Value = fields.Bytes() },
                    _ => pair with { Lease = (long)fields.Varint() },
                };
            }

            keys.Add(pair);
        }

        return keys;
    }
}
