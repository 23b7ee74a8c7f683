using System.Security.Cryptography;

namespace Paxos.Api.Backups;

/// <summary>A snapshot file: a bbolt database as in etcd, or this store's format from before 0.3.0. Its SHA-256 may end it.</summary>
public static class SnapshotFile
{
    /// <summary>The maximum for a snapshot's revision and for what a restore adds to it, so that a store accepts their sum.</summary>
    public const long RevisionMax = long.MaxValue / 4;

    /// <summary>Reads through the whole file, and checks its structure.</summary>
    /// <param name="advance">Receives the number of bytes that were just read.</param>
    /// <param name="keepsHistory">Whether the index lists every version, as a restore needs it.</param>
    /// <returns>Null if the file has neither format.</returns>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public static BackupIndex? ReadIndex(FileRegion file, Action<int> advance, bool keepsHistory)
    {
        var content = file.Slice(0, file.Length - (SnapshotTrailer.Fits(file.Length) ? SHA256.HashSizeInBytes : 0));
        var index = LegacySnapshotReader.Recognizes(content) ? LegacySnapshotReader.Read(content, advance, keepsHistory)
            : BoltReader.Open(content) is { } database ? BackupReader.Read(database, advance, keepsHistory)
            : null;
        return index?.Head.Revision is null or (>= 1 and <= RevisionMax)
            ? index
            : throw new InvalidDataException($"its revision is {index.Head.Revision}, outside 1 to {RevisionMax}");
    }

    /// <summary>A snapshot contains the whole store, so only its owner may read it.</summary>
    public static FileStream CreatePrivate(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.ReadWrite };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return new FileStream(path, options);
    }
}
