using System.Security.Cryptography;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>
/// Verifies a snapshot file, and builds an index of its keys, leases and users. The file is a bbolt database as in etcd, or has this
/// store's format from before 0.3.0. It may end with a trailer: the SHA-256 hash of its content.
/// </summary>
internal static class SavedSnapshot
{
    /// <summary>The maximum for a snapshot's revision and for <c>--bump-revision</c>, so that a store accepts their sum.</summary>
    public const long RevisionMax = long.MaxValue / 4;

    /// <summary>Whether the last 32 bytes are the hash of everything before them.</summary>
    public static bool IsComplete(FileStream file) => SnapshotTrailer.IsPresent(file) && SnapshotTrailer.Matches(file, _ => { });

    /// <exception cref="CommandFailure">The file is damaged, or not a snapshot.</exception>
    public static SnapshotHead ReadHead(FileStream file) => Read(file, checksHash: true, _ => { }).Head;

    /// <summary>Reads through the whole file, with progress.</summary>
    /// <param name="checksHash">Whether the hash must match if there is one.</param>
    /// <exception cref="CommandFailure">The file is damaged, or not a snapshot.</exception>
    public static BackupIndex Read(FileStream file, bool checksHash, CommandContext context, CancellationToken cancellationToken)
    {
        var bytes = 0L;
        using var progress = new SlowProgress(context.Environment, () => $"Checking the file: {GoText.Size(bytes)} read");
        return Read(file, checksHash, count =>
        {
            cancellationToken.ThrowIfCancellationRequested();
            bytes += count;
            progress.Update();
        });
    }

    /// <param name="onBytesRead">Receives the number of bytes that were just read.</param>
    /// <exception cref="CommandFailure">The file is damaged, or not a snapshot.</exception>
    public static BackupIndex Read(FileStream file, bool checksHash, Action<int> onBytesRead)
    {
        if (!file.CanSeek)
        {
            throw InvalidFile(file, "is a pipe, and a snapshot is read more than once. Write it to a file first.");
        }

        try
        {
            var hashBytes = SnapshotTrailer.IsPresent(file) ? SHA256.HashSizeInBytes : 0;
            var content = new FileRegion(file.SafeFileHandle, 0, file.Length - hashBytes);
            var database = LegacySnapshotReader.Recognizes(content)
                ? null
                : BoltReader.Open(content) ?? throw InvalidFile(
                    file, "is not a snapshot. Give a file from 'snapshot save', or etcd's member/snap/db; unpack it if it is compressed.");
            if (checksHash && SnapshotTrailer.IsPresent(file) && !SnapshotTrailer.Matches(file, onBytesRead))
            {
                throw new InvalidDataException("its hash does not match its content");
            }

            var index = database is null ? LegacySnapshotReader.Read(content, onBytesRead) : BackupReader.Read(database, onBytesRead);
            return index.Head.Revision is >= 1 and <= RevisionMax
                ? index
                : throw new InvalidDataException($"its revision is {index.Head.Revision}, outside 1 to {RevisionMax}");
        }
        catch (Exception exception) when (exception is InvalidDataException or InvalidProtocolBufferException)
        {
            var reason = exception is InvalidDataException ? exception.Message : "an entry cannot be decoded";
            throw InvalidFile(file, $"is damaged: {reason}. Copy or save it again, or take another backup.");
        }
    }

    private static EtcdctlFailure InvalidFile(FileStream file, string text) => new(EtcdctlExitCode.Error, $"'{file.Name}' {text}");
}
