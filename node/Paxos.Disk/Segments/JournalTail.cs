using System.IO.Hashing;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Segments;

/// <summary>
/// Appends groups to the journal's last segment file, and rolls over to the next segment. A group is the batch of records in one group
/// commit; a seal is an empty group which proves that the previous one was written completely.
/// </summary>
/// <param name="preparer">Provides preallocated segments.</param>
/// <param name="segments">Tracks what each segment holds.</param>
internal sealed class JournalTail(IDisk disk, JournalOptions options, SegmentPreparer preparer, SegmentList segments) : IDisposable
{
    private const int RetainedBufferBytesMax = 4 * 1024 * 1024;

    private IDiskFile? file;
    private ulong salt;
    private long segmentLength;
    private long end;
    private byte[] buffer = [];

    // The end offset of a write that ran out of space. Its bytes must be zeroed, or recovery could mistake them for a later group.
    private long partialWriteEnd;

    /// <summary>The last group.</summary>
    public ChainEnd Chain { get; private set; }

    /// <summary>Bytes of the last group that was written, or tried.</summary>
    public int LastGroupBytes { get; private set; }

    /// <summary>
    /// Why writing the last group or segment failed although its space was preallocated: some file systems need new space for any write.
    /// Null after a successful write or <see cref="Retry"/>.
    /// </summary>
    public DiskException? WriteError { get; private set; }

    /// <summary>
    /// Whether the next segment should be prepared: from the middle of this one on, or when the largest group would need it.
    /// </summary>
    public bool NeedsSuccessor => end >= segmentLength / 2 || !Fits(options.GroupBytesMax);

    public bool Fits(int groupBytes) => end + groupBytes <= segmentLength;

    /// <summary>Resumes appending to the last segment, if the journal has one.</summary>
    /// <param name="chain">The last group.</param>
    /// <param name="name">The segment; null for none.</param>
    /// <param name="appendOffset">The offset in that segment at which the next group is written.</param>
    public void Open(ChainEnd chain, string? name, long appendOffset)
    {
        Chain = chain;
        if (name is not null)
        {
            using var segment = new SegmentFile(disk, name);
            SwitchToSegment(disk.Open(name), segment.Header!.Salt, appendOffset);
        }
    }

    /// <summary>Continues in a prepared segment, of which there must be one.</summary>
    /// <returns>False when the disk has no space for that; see <see cref="WriteError"/>.</returns>
    public bool TryStartSegment()
    {
        var prepared = preparer.Take();
        var header = new SegmentHeader(
            SegmentHeader.CurrentFormat, options.FolderSalt, options.NextRandom(), Chain.Sequence + 1, Chain.Hash, Chain.Summary);
        var name = SegmentFile.NameOf(header.FirstSequence);
        IDiskFile? next = null;
        try
        {
            next = disk.Open(prepared);
            next.Write(0, header.Encode());
            if (options.SyncEachGroup)
            {
                next.Sync();
            }

            // The header is synced before the rename, and the rename before the first append, so a crash leaves no partial segment.
            disk.Rename(prepared, name);
        }
        catch (DiskException failure) when (failure.IsRetryable)
        {
            next?.Dispose();
            preparer.PutBack(prepared);
            WriteError = failure;
            return false;
        }

        WriteError = null;
        SyncName();
        SwitchToSegment(Reopen(name, next), header.Salt, SegmentHeader.DataOffset);
        segments.Add(new SegmentContent(name, header.FirstSequence, segmentLength, GroupSummary.None));
        Chain = Chain with { IsSealed = true };
        return true;
    }

    /// <summary>Writes records as one group, which must fit.</summary>
    /// <returns>False when the disk has no space for it; see <see cref="WriteError"/>.</returns>
    public bool TryAppend(IReadOnlyList<GatherList> records, GroupSummary summary)
    {
        var bodyLength = (int)GroupBody.Length(records);
        var block = GetBuffer(GroupHeader.Size + bodyLength);
        var body = block.Slice(GroupHeader.Size, bodyLength);
        GroupBody.Join(records, body);
        var header = new GroupHeader(
            IsSeal: false,
            salt,
            Chain.Sequence + 1,
            Chain.Hash,
            Chain.Summary,
            summary,
            bodyLength,
            records.Count,
            XxHash128.HashToUInt128(body));
        return TryWrite(header, block);
    }

    /// <summary>Writes a seal, which must fit, if the disk has space for it.</summary>
    public void AppendSeal() => TryWrite(GroupHeader.Seal(salt, Chain), GetBuffer(GroupHeader.Size));

    /// <summary>Retries after the disk was full: zeroes a partial write, or starts the next segment.</summary>
    public void Retry()
    {
        if (partialWriteEnd <= end)
        {
            TryStartSegment();
            return;
        }

        try
        {
            SegmentPreparer.WriteZeroes(file!, end, partialWriteEnd);
            if (options.SyncEachGroup)
            {
                file!.Sync();
            }

            partialWriteEnd = end;
            WriteError = null;
        }
        catch (DiskException failure) when (failure.IsRetryable)
        {
            WriteError = failure;
        }
    }

    public void Dispose() => file?.Dispose();

    private void SwitchToSegment(IDiskFile segment, ulong segmentSalt, long appendOffset)
    {
        file?.Dispose();
        file = segment;
        salt = segmentSalt;
        segmentLength = Blocks.RoundDown(segment.Length);
        end = appendOffset;
        partialWriteEnd = appendOffset;
    }

    private void SyncName()
    {
        if (options.SyncEachGroup)
        {
            disk.SyncFolder();
        }
    }

    // The file is opened again so that error messages give its new name. It cannot be renamed back any more, so the old handle is used if
    // the process has no descriptor left.
    private IDiskFile Reopen(string name, IDiskFile opened)
    {
        try
        {
            var reopened = disk.Open(name);
            opened.Dispose();
            return reopened;
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            return opened;
        }
    }

    private bool TryWrite(GroupHeader header, Span<byte> block)
    {
        LastGroupBytes = block.Length;
        var written = header.Encode(block);
        try
        {
            Append(block, options.SyncEachGroup);
        }
        catch (DiskException failure) when (failure.IsRetryable)
        {
            WriteError = failure;
            return false;
        }

        segments.AddGroup(end - block.Length, written);
        Chain = new ChainEnd(written.Sequence, written.Hash, written.Summary, written.IsSeal);
        if (buffer.Length > RetainedBufferBytesMax)
        {
            buffer = [];
        }

        return true;
    }

    private void Append(ReadOnlySpan<byte> group, bool sync)
    {
        partialWriteEnd = end + group.Length;
        file!.Write(end, group);
        if (sync)
        {
            file.Sync();
        }

        end = partialWriteEnd;
    }

    // A buffer rounded up to whole blocks, with the padding zeroed.
    private Span<byte> GetBuffer(int contentBytes)
    {
        var bytes = Blocks.RoundUp(contentBytes);
        if (buffer.Length < bytes)
        {
            buffer = GC.AllocateUninitializedArray<byte>(bytes);
        }

        buffer.AsSpan(contentBytes..bytes).Clear();
        return buffer.AsSpan(0, bytes);
    }
}
