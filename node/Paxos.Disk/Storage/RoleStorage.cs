using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Storage;

/// <summary>
/// A role's durable state: its superblock (metadata file) and its journal, opened in a crash-safe order. A group is the batch of records in
/// one group commit. Storage that cannot be trusted is quarantined: the acceptor never votes with it again.
/// </summary>
public sealed class RoleStorage
{
    private readonly SuperblockFile file;

    private RoleStorage(SuperblockFile file, Superblock superblock, Journal journal)
    {
        this.file = file;
        Superblock = superblock;
        Journal = journal;
    }

    public Superblock Superblock { get; private set; }

    public Journal Journal { get; }

    /// <summary>Finds or creates the superblock, opens the journal, and reads the state saved by the previous run.</summary>
    /// <param name="owner">Whose folder it must be.</param>
    /// <param name="options">The journal's options; salt and oldest group are taken from the superblock.</param>
    /// <exception cref="DataFolderException">
    /// The folder is another node's, or another version of this program has written it.
    /// </exception>
    /// <exception cref="DiskException">The disk fails, or a new folder finds no space: the process must exit.</exception>
    public static RecoveredRole Open(IDisk disk, DataFolderOwner owner, JournalOptions options)
    {
        var file = new SuperblockFile(disk);
        var readResult = file.Read();
        if (readResult is SuperblockReadResult.Missing && disk.List().Any(SegmentFile.IsSegment))
        {
            return Quarantine($"{disk.Path} has journal segments and no superblock: the folder's metadata file is missing.", null);
        }

        if (readResult is SuperblockReadResult.Quarantined { Reason: var damage })
        {
            return Quarantine(damage, null);
        }

        var superblock = GetOrCreateSuperblock(readResult, file, disk, owner, options);
        if (superblock.QuarantineReason.Length > 0)
        {
            return Quarantine(superblock.QuarantineReason, superblock);
        }

        var openResult = Journal.Open(disk, options with { FolderSalt = superblock.Salt, OldestSequence = superblock.OldestSequence });
        if (openResult is not JournalOpenResult.Opened opened)
        {
            return Quarantine(((JournalOpenResult.Quarantined)openResult).Reason, superblock);
        }

        var storage = new RoleStorage(file, superblock, opened.Journal);
        storage.WriteSuperblock(superblock with
        {
            OpenCount = superblock.OpenCount + 1,
            OldestSequence = Math.Max(1, superblock.OldestSequence),
        });
        var records = ReadRecords(disk.Path, storage.Superblock, opened.Journal);
        return new RecoveredRole(storage, records, null, opened.TornBytes)
        {
            JournalRecords = opened.Groups.SelectMany(group => ReadRecords(disk.Path, group)),
        };

        RecoveredRole Quarantine(string reason, Superblock? known) => new(null, ReadRecords(disk.Path, known, null), reason, 0);
    }

    /// <summary>Makes a record durable that is kept in the superblock.</summary>
    /// <exception cref="DiskException">The disk fails: the process must exit, unless the call can be tried again.</exception>
    public void WriteSuperblockRecord(DurableRecord record)
    {
        switch (record)
        {
            case IdentityRecord identity:
                WriteSuperblock(Superblock with
                {
                    ClusterId = identity.Configuration?.ClusterId ?? 0,
                    DiskId = identity.Disk,
                    Identity = RecordCodec.Encode(identity),
                    IsReconfigured = identity.Previous is not null,
                });
                break;
            case TrimRecord trim:
                Trim(trim.TrimmedTo);
                break;
            case KnownPositionsRecord positions:
                WriteSuperblock(Superblock with { JournalPositions = RecordCodec.Encode(positions) });
                break;
            case ClusterVersionRecord raised:
                WriteSuperblock(Superblock with { ClusterVersion = raised.Version });
                break;
            case QuarantineRecord { Reason: var reason }:
                WriteSuperblock(Superblock with { QuarantineReason = reason[..Math.Min(reason.Length, Superblock.QuarantineLengthMax)] });
                break;
            default:
                throw new System.Diagnostics.UnreachableException($"A {record.GetType().Name} belongs in the journal.");
        }
    }

    /// <summary>Replaces the superblock, durably.</summary>
    /// <exception cref="DiskException">The disk fails: the process must exit, unless the call can be tried again.</exception>
    public void WriteSuperblock(Superblock superblock)
    {
        Invariant.Check(
            superblock.DiskId == Superblock.DiskId,
            $"A1: disk {Superblock.DiskId} would become {superblock.DiskId}, but a disk's id must never change");
        file.Write(superblock);
        Superblock = superblock;
    }

    /// <summary>
    /// Truncates the log: durably records that slots up to <paramref name="trimmedTo"/> are no longer needed, and only then deletes the
    /// segments that hold nothing newer (rule T2 in protocol.md).
    /// </summary>
    /// <exception cref="DiskException">The disk fails: the process must exit, unless the call can be tried again.</exception>
    public void Trim(Slot trimmedTo)
    {
        if (trimmedTo.Number <= Superblock.TrimmedTo)
        {
            return;
        }

        var plan = Journal.PlanTrim(trimmedTo);
        var floor = Ballot.Max(PromisedFloorOf(Superblock), plan.HighestBallot);
        WriteSuperblock(Superblock with
        {
            TrimmedTo = trimmedTo.Number,
            PromisedFloor = RecordCodec.Encode(new PromiseRecord(floor)),
            OldestSequence = plan.OldestSequence,
        });
        Journal.DeleteSegments(plan);
    }

    /// <summary>
    /// The highest ballot in the deleted journal segments. The superblock keeps it, so that truncating the log never makes the acceptor
    /// forget a promise.
    /// </summary>
    /// <exception cref="EncodingException">The superblock holds something else there.</exception>
    public static Ballot PromisedFloorOf(Superblock superblock) =>
        superblock.PromisedFloor.IsEmpty ? Ballot.Zero : ((PromiseRecord)RecordCodec.Decode(superblock.PromisedFloor)).Ballot;

    private static List<DurableRecord> ReadRecords(string path, Superblock? superblock, Journal? journal) => Decode(path, () =>
    [
        .. superblock is { Identity.IsEmpty: false } ? [RecordCodec.Decode(superblock.Identity)] : Array.Empty<DurableRecord>(),
        .. journal is null ? [] : ReadSuperblockRecords(superblock!, journal),
    ]);

    private static List<DurableRecord> ReadRecords(string path, RecoveredGroup group)
    {
        return group is RecoveredGroup.Intact intact
            ? Decode(path, () => [.. intact.Records.Select(RecordCodec.Decode)])
            : [new FaultyRecord(group.Summary.Slots, group.Summary.HighestBallot)];
    }

    private static List<DurableRecord> Decode(string path, Func<List<DurableRecord>> decode)
    {
        try
        {
            return decode();
        }
        catch (EncodingException failure)
        {
            // The checksum is valid, so this is not corruption: another version of this program wrote the record.
            throw new DataFolderException($"The data folder {path} holds a record that cannot be read: {failure.Message}", failure);
        }
    }

    // A role recovers only from records, so the metadata is presented as records too: the promise from deleted segments, the truncation
    // point, and how far the other acceptors' journals and this one have reached (which reveals a disk that was rolled back).
    private static IEnumerable<DurableRecord> ReadSuperblockRecords(Superblock superblock, Journal journal)
    {
        if (superblock.ClusterVersion > ClusterVersion.Initial)
        {
            yield return new ClusterVersionRecord(superblock.ClusterVersion);
        }

        // Only an acceptor's journal is synced, and only an acceptor promises.
        var isAcceptor = journal.IsSynced;
        if (superblock.TrimmedTo > 0 && isAcceptor)
        {
            yield return new PromiseRecord(PromisedFloorOf(superblock));
        }

        if (superblock.TrimmedTo > 0)
        {
            yield return new TrimRecord(new Slot(superblock.TrimmedTo));
        }

        if (isAcceptor && !superblock.JournalPositions.IsEmpty)
        {
            yield return RecordCodec.Decode(superblock.JournalPositions);
        }

        if (isAcceptor)
        {
            yield return new NewestGroupRecord(journal.JournalPosition);
        }
    }

    private static Superblock GetOrCreateSuperblock(
        SuperblockReadResult readResult, SuperblockFile file, IDisk disk, DataFolderOwner owner, JournalOptions options)
    {
        switch (readResult)
        {
            case SuperblockReadResult.Found { Superblock: var found }:
                CheckOwner(found, disk.Path, owner);
                return found;
            case SuperblockReadResult.NewerFormat { FormatVersion: var version }:
                throw new DataFolderException(
                    $"The data folder {disk.Path} has format version {version}. "
                    + $"This program knows versions up to {SuperblockFile.FormatVersion}. Use the version that wrote it.");
            default:
                var created = new Superblock
                {
                    NodeName = owner.NodeName,
                    RoleName = owner.RoleName,
                    DiskId = new DiskId(options.NextRandom(), options.NextRandom()),
                    Salt = options.NextRandom(),
                };
                file.Create(created);
                return created;
        }
    }

    private static void CheckOwner(Superblock found, string path, DataFolderOwner owner)
    {
        if (found.NodeName != owner.NodeName)
        {
            throw new DataFolderException(
                $"The data folder {path} belongs to {found.NodeName}. This node is {owner.NodeName}.");
        }

        if (found.RoleName != owner.RoleName)
        {
            throw new DataFolderException(
                $"The data folder {path} belongs to the {found.RoleName} {found.NodeName}. This role is {owner.RoleName}.");
        }
    }
}

/// <summary>Whose data a folder is to hold.</summary>
/// <param name="NodeName">The node, such as <c>acceptor1</c>.</param>
/// <param name="RoleName">The role, such as <c>acceptor</c>.</param>
public sealed record DataFolderOwner(string NodeName, string RoleName);

/// <summary>The state recovered from a role's folder at startup.</summary>
/// <param name="Storage">The open state; null when it cannot be trusted.</param>
/// <param name="Records">The records recovered from the superblock, the identity first.</param>
/// <param name="QuarantineReason">Why the disk must not vote again, for a person; null when it may.</param>
/// <param name="TornBytes">Bytes of a write that a crash cut short.</param>
public sealed record RecoveredRole(
    RoleStorage? Storage, IReadOnlyList<DurableRecord> Records, string? QuarantineReason, long TornBytes)
{
    /// <summary>The journal's records, in order. They are read lazily, so enumerating can throw the same exceptions as opening.</summary>
    public IEnumerable<DurableRecord> JournalRecords { get; init; } = [];
}
