namespace Paxos.Store.Values;

/// <summary>
/// Divides a learner's free disk space between writes and a reserve for snapshots and for garbage collection, which copies the live values
/// out of a value file (a file of large values) so that it can be deleted.
/// </summary>
/// <param name="FreeBytes">The free space, less the values that wait to be written.</param>
/// <param name="CopiedBytes">What garbage collection has copied out of files that are not deleted yet.</param>
/// <param name="SnapshotBytes">The size of a snapshot's file.</param>
/// <param name="FileBytes">The size of a value file.</param>
public readonly record struct DiskSpace(long FreeBytes, long CopiedBytes, long SnapshotBytes, long FileBytes)
{
    /// <summary>Stands for free space that is not known. Sums with it do not overflow.</summary>
    public const long UnlimitedBytes = 1L << 60;

    // The reserve, in multiples of FileBytes: one for garbage collection, one for the next segment of each of two journals (write-ahead
    // logs), and one for writes that are in flight.
    private const int ReserveFiles = 4;

    public long ReserveBytes => (ReserveFiles * FileBytes) + (2 * SnapshotBytes);

    /// <summary>
    /// The free space beyond the reserve, which writes may use; it may be negative. Up to one file of garbage collection's copies counts as
    /// free, because the reserve provides for it. Otherwise each collection on a nearly full disk would block writes.
    /// </summary>
    public long WritableBytes => FreeBytes + Math.Min(CopiedBytes, FileBytes) - ReserveBytes;

    /// <summary>Whether space is low, so that reclaiming it is worth extra I/O.</summary>
    public bool IsLow => WritableBytes < ReserveBytes;

    /// <summary>Whether writes are refused, or soon will be.</summary>
    public bool IsFull => WritableBytes < FileBytes;

    /// <summary>Whether even the reserve is gone, so that a file and a snapshot may not fit.</summary>
    public bool IsExhausted => FreeBytes < FileBytes + SnapshotBytes;

    /// <summary>Whether garbage collection may copy the live bytes of one more file.</summary>
    public bool MayCopy(long bytes)
    {
        // The old file can be deleted only after the next snapshot, so that must fit too. Copies may use the size of one file plus half of
        // the space beyond the reserve; the other half is left for writes.
        var budget = FileBytes + (Math.Max(0, FreeBytes + CopiedBytes - ReserveBytes) / 2);
        return bytes + SnapshotBytes <= FreeBytes && (CopiedBytes == 0 || CopiedBytes + bytes <= budget);
    }

    public DiskSpace AfterCopying(long bytes) => this with { FreeBytes = FreeBytes - bytes, CopiedBytes = CopiedBytes + bytes };
}
