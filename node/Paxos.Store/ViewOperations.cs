namespace Paxos.Store;

// A large response is streamed from a frozen view of one learner:
//
//     client node                          learner
//         │─ BoundedRead, or OpenView ──────▶│  checks the caller, freezes the store
//         │─ MeasureView ───────────────────▶│  repeated until the result has the sizes
//         │─ ReadSlice 0, 1, 2, … ──────────▶│  as fast as the application takes them
//         │─ CloseView ─────────────────────▶│
//
// Any step may find the view closed. The client node then opens the same scans again, at whichever learner, and continues with the next
// slice: scans name their revisions, so they give the same bytes everywhere.

/// <summary>
/// A read that never enters the log. A view is an immutable copy of the store, from which a large response is streamed in chunks called
/// slices.
/// </summary>
public abstract record ViewOperation : Operation
{
    private protected ViewOperation()
    {
    }
}

/// <summary>
/// A read that returns its normal result if it is small and fast, and otherwise opens a view and returns a <see cref="ViewResult"/>.
/// </summary>
/// <param name="Read">A range, a transaction of ranges, or the list of leases, whose view stays empty.</param>
/// <param name="BytesMax">The maximum size of the keys and values, or of the leases' ids, in a normal result.</param>
/// <param name="SliceBytes">The size of every slice but the last.</param>
public sealed record BoundedReadOperation(Operation Read, int BytesMax, int SliceBytes) : ViewOperation;

/// <summary>
/// Opens a view for a call in progress, whose revisions may have been compacted since it started (rule M2 in protocol.md).
/// </summary>
/// <param name="SliceBytes">The size of every slice but the last.</param>
public sealed record OpenViewOperation(IReadOnlyList<Scan> Scans, int SliceBytes) : ViewOperation;

/// <summary>
/// Reads changes for a watch that had started before they were compacted, from the history that a learner retains for
/// <see cref="ViewLimits.RetainedMilliseconds"/>.
/// </summary>
public sealed record RetainedChangesOperation(ChangesOperation Changes) : ViewOperation;

/// <summary>A request on an open view. Its caller was authorized when the view was opened.</summary>
public abstract record ViewStep(ulong View) : ViewOperation;

/// <summary>Continues computing the response size, for a few milliseconds; the result is a <see cref="ViewResult"/>.</summary>
public sealed record MeasureViewOperation(ulong View) : ViewStep(View);

/// <summary>Reads a slice of a view whose response size has been computed; the result is a <see cref="SliceResult"/>.</summary>
public sealed record ReadSliceOperation(ulong View, int Index) : ViewStep(View);

/// <summary>Frees a view.</summary>
public sealed record CloseViewOperation(ulong View) : ViewStep(View);

/// <summary>A list of entries, encoded as a repeated field of one of etcd's messages.</summary>
/// <param name="Source">
/// A <see cref="RangeOperation"/> that names its revision, for its keys; or a <see cref="ChangesOperation"/>, for the events of its first
/// revision.
/// </param>
/// <param name="Field">The number of the field, 1 to <see cref="FieldMax"/>.</param>
public sealed record Scan(Operation Source, int Field)
{
    /// <summary><c>kvs</c> of a range, and <c>prev_kv</c> of a put.</summary>
    public const int KeysField = 2;

    /// <summary><c>prev_kvs</c> of a deletion.</summary>
    public const int DeletedKeysField = 3;

    /// <summary><c>events</c> of a watch.</summary>
    public const int EventsField = 11;

    /// <summary>The highest number whose tag is one byte.</summary>
    public const int FieldMax = 15;

    /// <summary>How many changes of the next revision a range sees too: those that came before it in its transaction.</summary>
    public int LaterChanges { get; init; }

    /// <summary>The revision that it reads.</summary>
    public long Revision => Source is RangeOperation range ? range.Revision : ((ChangesOperation)Source).From;

    /// <summary>If not 0, the entries are the bare keys of the range that have this lease. Such a scan is alone in its view.</summary>
    public long Lease { get; init; }

    /// <summary>The read for which its caller needs the permission.</summary>
    internal Operation Authorized => Lease == 0 ? Source : new TimeToLiveOperation(Lease, HasKeys: true);
}

/// <summary>What a <see cref="Scan"/> has found.</summary>
/// <param name="Bytes">The length of its encoded entries.</param>
/// <param name="More">Whether keys were omitted because of the range's limit.</param>
/// <param name="Count">The number of keys in the range, regardless of limit and filters.</param>
public readonly record struct ScanSize(long Bytes, bool More, long Count);

/// <summary>A view is open.</summary>
/// <param name="Revision">The store's revision in the view.</param>
/// <param name="Sizes">One for each scan; empty until all are measured.</param>
public sealed record ViewResult(ulong View, long Revision, IReadOnlyList<ScanSize> Sizes) : OperationResult
{
    /// <summary>For a <see cref="BoundedReadOperation"/>: its result with the keys of every range omitted.</summary>
    public OperationResult? Outline { get; init; }
}

/// <summary>A part of the entries of all scans of a view, which follow each other without a gap.</summary>
/// <param name="Overhang">How many bytes of its last entry come in later slices.</param>
public sealed record SliceResult(ReadOnlyMemory<byte> Bytes, int Overhang) : OperationResult;
