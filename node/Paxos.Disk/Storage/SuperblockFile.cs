using System.Buffers.Binary;
using System.IO.Hashing;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Storage;

/// <summary>
/// Reads and writes <c>superblock</c>, a data folder's metadata file: four checksummed copies, of which a crash or damage may destroy two.
/// A write goes to two of them, and after an fdatasync to the other two, so that one intact pair always exists. The layout is in
/// docs/internals/disk-format.md.
/// </summary>
public sealed class SuperblockFile(IDisk disk)
{
    public const string Name = "superblock";

    /// <summary>The name under which a new file is written; one that a crash has left is ignored.</summary>
    public const string NewName = "superblock.new";

    /// <summary>The newest format, which is written once the cluster version has risen. That version comes first in its body.</summary>
    public const uint FormatVersion = 4;

    /// <summary>The format that is written until then, after the set of acceptors has been reconfigured.</summary>
    private const uint ReconfiguredFormatVersion = 3;

    /// <summary>The format that is written before any reconfiguration, so that a downgrade stays possible.</summary>
    private const uint CompatibleFormatVersion = 2;

    /// <summary>The layout without journal positions and quarantine, which is still read.</summary>
    private const uint FirstFormatVersion = 1;

    public const int Copies = 4;

    /// <summary>Bytes set aside for each copy.</summary>
    public const int CopyBytes = 128 * 1024;

    private const ulong Magic = 0x3130_4253_5850_4150; // "PAPXSB01"

    // Magic 8, format version 4, body length 4, write number 8, copy number 8, hash 16.
    private const int CopyHeaderBytes = 48;
    private const int HashOffset = 32;
    private const int CopiesNeeded = 2;

    // The order in which the copies are written: those that do not hold the newest state come first.
    private int[] order = [0, 1, 2, 3];
    private ulong lastWriteNumber;
    private bool isSynced;

    /// <summary>Reads the newest state that at least two copies agree on.</summary>
    /// <exception cref="DataFolderException">It has a cluster version that this program does not know.</exception>
    /// <exception cref="DiskException">The disk fails, other than by single blocks that cannot be read.</exception>
    public SuperblockReadResult Read()
    {
        if (!disk.List().Contains(Name))
        {
            return new SuperblockReadResult.Missing();
        }

        using var file = disk.Open(Name);
        var copies = Enumerable.Range(0, Copies).Select(number => ReadCopy(file, number)).OfType<Copy>().ToList();
        lastWriteNumber = copies.Select(copy => copy.WriteNumber).DefaultIfEmpty().Max();
        var newest = copies
            .GroupBy(copy => (copy.WriteNumber, Hash: XxHash128.HashToUInt128(copy.Body.Span)))
            .Where(identical => identical.Count() >= CopiesNeeded)
            .MaxBy(identical => identical.Key.WriteNumber);
        if (newest is null)
        {
            return new SuperblockReadResult.Quarantined(
                "The data folder's metadata is damaged. "
                + $"Only {copies.Count} of the {Copies} copies in {file.Path} are intact, and no two of them agree.");
        }

        order = [.. order.OrderBy(number => newest.Any(copy => copy.Number == number))];
        var format = newest.First().Format;
        return format > FormatVersion
            ? new SuperblockReadResult.NewerFormat(format)
            : Decode(newest.First().Body, format, newest.Count(), file.Path);
    }

    /// <summary>
    /// Creates the file with its first state. A crash at any point leaves no file named <see cref="Name"/>, or a valid one.
    /// </summary>
    public void Create(Superblock superblock)
    {
        WriteNewFile(superblock);
        disk.SyncFolder();
        isSynced = true;
    }

    /// <summary>
    /// Replaces the state. When this returns, every later <see cref="Read"/> returns this state or a newer one. After a lack of space it
    /// may be called again.
    /// </summary>
    /// <exception cref="DiskException">The disk fails: the process must exit, unless the call can be tried again.</exception>
    public void Write(Superblock superblock)
    {
        if (!isSynced)
        {
            var isReplaced = TryReplace(superblock);

            // Either way, because an earlier process may have been killed just after its own rename.
            disk.SyncFolder();
            isSynced = true;
            if (isReplaced)
            {
                return;
            }
        }

        // The number is above every one that was read, even in a single copy, so that two different states never have the same number.
        lastWriteNumber++;
        var body = Encode(superblock);
        using var file = disk.Open(Name);
        foreach (var pair in order.Chunk(CopiesNeeded))
        {
            foreach (var number in pair)
            {
                WriteCopy(file, number, body, FormatOf(superblock));
            }

            file.Sync();

            // If the write of the other pair fails, the next write begins with that pair, because this one is the only good one until then.
            order = [.. order.Except(pair), .. pair];
        }
    }

    private static uint FormatOf(Superblock superblock) => superblock switch
    {
        _ when superblock.ClusterVersion > ClusterVersion.Initial => FormatVersion,
        { IsReconfigured: true } => ReconfiguredFormatVersion,
        _ => CompatibleFormatVersion,
    };

    private static byte[] Encode(Superblock superblock)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(superblock.Identity.Length, Superblock.IdentityBytesMax);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(
            superblock.PromisedFloor.Length, Superblock.PromisedFloorBytesMax);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(superblock.JournalPositions.Length, Superblock.JournalPositionsBytesMax);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(superblock.QuarantineReason.Length, Superblock.QuarantineLengthMax);
        var writer = new ByteWriter();
        if (FormatOf(superblock) == FormatVersion)
        {
            superblock.ClusterVersion.Write(writer);
        }

        writer.Text(superblock.NodeName);
        writer.Text(superblock.RoleName);
        writer.Fixed64(superblock.ClusterId);
        writer.Fixed64(superblock.DiskId.High);
        writer.Fixed64(superblock.DiskId.Low);
        writer.Bytes(superblock.Identity.Span);
        writer.Bytes(superblock.PromisedFloor.Span);
        writer.Fixed64(superblock.TrimmedTo);
        writer.Fixed64(superblock.Salt);
        writer.Fixed64(superblock.OpenCount);
        writer.Fixed64(superblock.OldestSequence);
        writer.Bytes(superblock.JournalPositions.Span);
        writer.Text(superblock.QuarantineReason);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(writer.Length, CopyBytes - CopyHeaderBytes, nameof(superblock));
        return writer.Finish();
    }

    private static SuperblockReadResult Decode(ReadOnlyMemory<byte> body, uint format, int goodCopies, string path)
    {
        try
        {
            var reader = new ByteReader(body);
            var superblock = new Superblock
            {
                ClusterVersion = format == FormatVersion ? ClusterVersion.Read(ref reader).RequireKnown() : ClusterVersion.Initial,
                NodeName = reader.Text(),
                RoleName = reader.Text(),
                ClusterId = reader.Fixed64(),
                DiskId = new DiskId(reader.Fixed64(), reader.Fixed64()),
                Identity = reader.Bytes(),
                IsReconfigured = format >= ReconfiguredFormatVersion,
                PromisedFloor = reader.Bytes(),
                TrimmedTo = reader.Fixed64(),
                Salt = reader.Fixed64(),
                OpenCount = reader.Fixed64(),
                OldestSequence = reader.Fixed64(),
            };
            if (format > FirstFormatVersion)
            {
                superblock = superblock with { JournalPositions = reader.Bytes(), QuarantineReason = reader.Text() };
            }

            reader.ExpectEnd();
            return new SuperblockReadResult.Found(superblock, goodCopies);
        }
        catch (UnsupportedFormatException newer)
        {
            throw new DataFolderException($"{path} belongs to a newer cluster. {newer.Message}", newer);
        }
        catch (EncodingException failure)
        {
            return new SuperblockReadResult.Quarantined(
                $"The copies in {path} are intact but cannot be decoded as a superblock: {failure.Message}");
        }
    }

    private static Copy? ReadCopy(IDiskFile file, int number)
    {
        var bytes = new byte[CopyBytes];
        if (!file.TryRead((long)number * CopyBytes, bytes))
        {
            return null; // The other copies can replace a damaged one.
        }

        var header = bytes.AsSpan(0, CopyHeaderBytes);
        var length = BinaryPrimitives.ReadUInt32LittleEndian(header[12..]);
        if (BinaryPrimitives.ReadUInt64LittleEndian(header) != Magic
            || length > CopyBytes - CopyHeaderBytes
            || BinaryPrimitives.ReadUInt64LittleEndian(header[24..]) != (ulong)number
            || BinaryPrimitives.ReadUInt128LittleEndian(header[HashOffset..]) != HashOf(bytes, (int)length))
        {
            return null;
        }

        return new Copy(
            number,
            BinaryPrimitives.ReadUInt32LittleEndian(header[8..]),
            BinaryPrimitives.ReadUInt64LittleEndian(header[16..]),
            bytes.AsMemory(CopyHeaderBytes, (int)length));
    }

    private static UInt128 HashOf(ReadOnlySpan<byte> copy, int bodyLength)
    {
        var hash = new XxHash128();
        hash.Append(copy[..HashOffset]);
        hash.Append(copy.Slice(CopyHeaderBytes, bodyLength));
        return hash.GetCurrentHashAsUInt128();
    }

    private void WriteNewFile(Superblock superblock)
    {
        try
        {
            using (var file = disk.Create(NewName))
            {
                file.Allocate(Copies * CopyBytes);
                lastWriteNumber++;
                var body = Encode(superblock);
                for (var number = 0; number < Copies; number++)
                {
                    WriteCopy(file, number, body, FormatOf(superblock));
                }

                file.Sync();
            }

            disk.Rename(NewName, Name);
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            disk.DeleteIfPossible(NewName);
            throw;
        }
    }

    // The copies that were read may exist only in the page cache, and after a failed fdatasync no later one writes them. So no pair is
    // known to survive while the other is overwritten, and the first write goes to a new file.
    private bool TryReplace(Superblock superblock)
    {
        try
        {
            WriteNewFile(superblock);
            return true;
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            // A node must start on a full disk. A sync at least saves the copies that a killed process has left.
            using var file = disk.Open(Name);
            file.Sync();
            return false;
        }
    }

    private void WriteCopy(IDiskFile file, int number, ReadOnlySpan<byte> body, uint format)
    {
        var bytes = new byte[Blocks.RoundUp(CopyHeaderBytes + body.Length)];
        body.CopyTo(bytes.AsSpan(CopyHeaderBytes));
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Magic);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(8), format);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(12), (uint)body.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(16), lastWriteNumber);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(24), (ulong)number);
        BinaryPrimitives.WriteUInt128LittleEndian(bytes.AsSpan(HashOffset), HashOf(bytes, body.Length));
        file.Write((long)number * CopyBytes, bytes);
    }

    private sealed record Copy(int Number, uint Format, ulong WriteNumber, ReadOnlyMemory<byte> Body);
}

/// <summary>The result of reading the superblock.</summary>
public abstract record SuperblockReadResult
{
    private SuperblockReadResult()
    {
    }

    /// <summary>There is none: the folder is fresh.</summary>
    internal sealed record Missing : SuperblockReadResult;

    /// <summary>At least two good copies of the newest state.</summary>
    /// <param name="Superblock">The newest durable state.</param>
    /// <param name="GoodCopies">How many of the four copies hold it; the next write repairs the rest.</param>
    public sealed record Found(Superblock Superblock, int GoodCopies) : SuperblockReadResult;

    /// <summary>Fewer than two good copies: what the disk promised is not known any more.</summary>
    /// <param name="Reason">What is damaged, for a person.</param>
    internal sealed record Quarantined(string Reason) : SuperblockReadResult;

    /// <summary>A later version of this program wrote it.</summary>
    internal sealed record NewerFormat(uint FormatVersion) : SuperblockReadResult;
}
