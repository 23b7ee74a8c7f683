using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Views;

namespace Paxos.Simulator.Applications;

/// <summary>
/// Reads the keys of a range, or of a write's result, from a view as a client node's process does: measures it, reads its slices, and opens
/// it again when it is gone. The bytes are decoded into an ordinary result, which is judged with the rest of the history.
/// </summary>
internal sealed class ViewCall(Operation operation, int sliceBytes)
{
    private readonly List<byte> bytes = [];
    private CutAnswer? cut;
    private ViewResult? view;

    /// <summary>No key fits into the ordinary result of a range.</summary>
    public Operation First => operation is RangeOperation ? new BoundedReadOperation(operation, BytesMax: 0, sliceBytes) : operation;

    /// <summary>When there is no next step: the answer, or null if the call has failed.</summary>
    public OperationResult? Result { get; private set; }

    /// <summary>Takes the result of a step, and returns the next step; null at the end.</summary>
    public Operation? Continue(OperationResult result)
    {
        switch (result)
        {
            case OutlineResult written:
                cut = new CutAnswer(operation, written.Outline, ResultRevision.Of(written));
                return new OpenViewOperation(cut.Scans, sliceBytes);
            case ViewResult opened:
                cut ??= new CutAnswer(operation, opened.Outline!, opened.Revision);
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

        if (view!.Sizes.Count == 0)
        {
            return new MeasureViewOperation(view.View);
        }

        if (bytes.Count < view.Sizes.Sum(size => size.Bytes))
        {
            return new ReadSliceOperation(view.View, bytes.Count / sliceBytes);
        }

        Result = cut!.Complete([.. SplitByScan(view.Sizes)]);
        return null;
    }

    private IEnumerable<RangeResult> SplitByScan(IReadOnlyList<ScanSize> sizes)
    {
        var offset = 0;
        foreach (var size in sizes)
        {
            yield return new RangeResult(0, Decode([.. bytes.GetRange(offset, (int)size.Bytes)]), size.More, size.Count);
            offset += (int)size.Bytes;
        }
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
