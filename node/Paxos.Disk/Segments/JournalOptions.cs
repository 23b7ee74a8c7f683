namespace Paxos.Disk.Segments;

/// <summary>
/// The sizes of a journal (write-ahead log), and whether it is synced. A group is the batch of records in one group commit.
/// </summary>
public sealed record JournalOptions
{
    /// <summary>
    /// The size of a segment file, a multiple of <see cref="Blocks.Size"/>. Larger segments roll over less often, but the last one is
    /// rewritten at startup, and the spare takes more space. Existing segments keep their size. Default: 64 MiB.
    /// </summary>
    public long SegmentBytes { get; init; } = 64 * 1024 * 1024;

    /// <summary>
    /// Bytes of the largest group on disk, header and padding included: a bound on memory and on how long one write
    /// may take. A segment must hold one. Default: 16 MiB, six times the largest batch, or half a segment if that is less.
    /// </summary>
    public int GroupBytesMax
    {
        get => field > 0 ? field : (int)Math.Min(16 * 1024 * 1024, SegmentBytes / 2);
        init;
    }

    /// <summary>
    /// True (the default): every group is on disk when its append returns, and damage to it is reported. False, for
    /// logs that can be fetched again: nothing is synced, a power loss can remove the end of the journal, and at the first damage the
    /// journal is cut.
    /// </summary>
    public bool SyncEachGroup { get; init; } = true;

    /// <summary>The data folder's random id, from its superblock. It identifies segments that belong to another folder.</summary>
    public ulong FolderSalt { get; init; }

    /// <summary>
    /// The number of the group that the oldest segment must begin with, from the superblock; 0 for a new folder.
    /// </summary>
    public ulong OldestSequence { get; init; }

    /// <summary>
    /// The minimum number of bytes that one step of preallocating the next segment zeroes and syncs. A commit may have to wait for one
    /// step. Default: 256 KiB.
    /// </summary>
    public int PrepareStepBytes { get; init; } = 256 * 1024;

    /// <summary>
    /// Bytes of groups that one entry of the <see cref="JournalIndex"/> stands for. A read looks at all their headers. Default: 4 MiB,
    /// which makes the index 22 MB for each TB.
    /// </summary>
    public int ExtentBytes { get; init; } = 4 * 1024 * 1024;

    /// <summary>A source of random numbers, for each segment's random id (salt).</summary>
    public required Func<ulong> NextRandom { get; init; }

    /// <summary>Preallocated segments that votes may not use, so that an acceptor with a full disk can still promise.</summary>
    public int SpareSegments => SyncEachGroup ? 1 : 0;

    /// <summary>Checks the rules between the options.</summary>
    /// <exception cref="ArgumentException">A rule does not hold.</exception>
    public void Validate()
    {
        if (SegmentBytes % Blocks.Size != 0 || SegmentBytes > int.MaxValue)
        {
            throw new ArgumentException(
                $"SegmentBytes must be a multiple of {Blocks.Size} below 2 GiB. It is {SegmentBytes}.");
        }

        if (GroupBytesMax < Blocks.Size || GroupBytesMax > SegmentBytes - SegmentHeader.DataOffset)
        {
            throw new ArgumentException(
                $"GroupBytesMax must be from {Blocks.Size} to {SegmentBytes - SegmentHeader.DataOffset}, "
                + $"the capacity of a segment. It is {GroupBytesMax}.");
        }

        if (PrepareStepBytes < Blocks.Size)
        {
            throw new ArgumentException($"PrepareStepBytes must be at least {Blocks.Size}. It is {PrepareStepBytes}.");
        }
    }
}
