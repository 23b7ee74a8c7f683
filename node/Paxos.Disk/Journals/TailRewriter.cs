using Paxos.Disk.Segments;

namespace Paxos.Disk.Journals;

/// <summary>
/// Rewrites the journal's last segment at startup. An fdatasync of the previous process may have failed after the kernel had marked the
/// pages as clean. The recovered data may then exist in the page cache only, and votes must not depend on it. A group is the batch of
/// records in one group commit; a seal is an empty group which proves that the previous one was written completely.
/// </summary>
/// <param name="preparer">Its spare segment becomes the new file, so that a node can start on a full disk.</param>
internal sealed class TailRewriter(IDisk disk, SegmentPreparer preparer)
{
    private const string TargetName = "rewriting";

    /// <summary>
    /// Replaces the last segment by a synced copy of its groups, with a seal at the end. Faulty groups are copied as they are, so that the
    /// next start draws the same conclusions. A crash leaves the old segment or the new one.
    /// </summary>
    /// <returns>Where the next group belongs, and the last group.</returns>
    public (long End, ChainEnd Chain) Rewrite(JournalScan scan)
    {
        using var tail = new SegmentFile(disk, scan.Segments[^1].Name);

        // Without space for a second file, the segment is rewritten in place. That loses a vote only if a power loss corrupts a sector
        // while it is being overwritten with identical bytes.
        return TryReplace(tail, scan) ?? Copy(tail, tail.Writable, isZeroed: false, scan);
    }

    private (long End, ChainEnd Chain)? TryReplace(SegmentFile tail, JournalScan scan)
    {
        var (target, isZeroed) = OpenTarget(tail.Length);
        if (target is null)
        {
            return null;
        }

        (long End, ChainEnd Chain) result;
        try
        {
            using (target)
            {
                result = Copy(tail, target, isZeroed, scan);
            }

            disk.Rename(TargetName, tail.Name);
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            // Some file systems run out of space even in a preallocated file. The copy is not in use yet, so it can be discarded.
            disk.DeleteIfPossible(TargetName);
            return null;
        }

        disk.SyncFolder();
        return result;
    }

    private static (long End, ChainEnd Chain) Copy(
        SegmentFile tail, IDiskFile target, bool isZeroed, JournalScan scan)
    {
        var end = scan.TailEnd;
        var chain = scan.Chain;
        target.Write(0, tail.Header!.Encode());
        foreach (var (offset, bytes) in tail.Chunks(SegmentHeader.DataOffset, end))
        {
            target.Write(offset, bytes.Span);
        }

        if (!chain.IsSealed && end + Blocks.Size <= tail.Length)
        {
            var block = new byte[Blocks.Size];
            var seal = GroupHeader.Seal(tail.Header.Salt, chain).Encode(block);
            target.Write(end, block);
            end += Blocks.Size;
            chain = new ChainEnd(seal.Sequence, seal.Hash, seal.Summary, true);
        }

        if (!isZeroed)
        {
            SegmentPreparer.WriteZeroes(target, end, Blocks.RoundDown(target.Length));
        }

        target.Sync();
        return (end, chain);
    }

    private (IDiskFile? Target, bool IsZeroed) OpenTarget(long length)
    {
        if (disk.List().Contains(TargetName))
        {
            var leftover = disk.Open(TargetName);
            if (leftover.Length >= length)
            {
                return (leftover, false);
            }

            leftover.Dispose();
            disk.DeleteIfPossible(TargetName);
        }

        if (preparer.TakeOfLength(length) is { } spare)
        {
            // Sync the rename first: if a power loss undid it, the next start would assume that the spare is still zero-filled.
            disk.Rename(spare, TargetName);
            disk.SyncFolder();
            return (disk.Open(TargetName), true);
        }

        return (TryCreate(length), false);
    }

    private IDiskFile? TryCreate(long length)
    {
        IDiskFile? file = null;
        try
        {
            file = disk.Create(TargetName);
            file.Allocate(length);
            return file;
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            file?.Dispose();
            disk.DeleteIfPossible(TargetName);
            return null;
        }
    }
}
