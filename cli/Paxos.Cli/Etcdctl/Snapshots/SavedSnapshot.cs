using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Backups;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>Verifies a snapshot file, and builds an index of its keys, leases and users.</summary>
internal static class SavedSnapshot
{
    public static Option<bool> CreateSkipHashOption() => new("--skip-hash-check")
    {
        Description = "Accepts a file without a valid hash, such as etcd's member/snap/db.",
    };

    /// <summary>Reads through the whole file, with progress.</summary>
    /// <param name="checksHash">Whether the hash must match if there is one.</param>
    /// <exception cref="CommandFailure">The file is damaged, or not a snapshot.</exception>
    public static BackupIndex Read(
        FileStream file, bool checksHash, CommandContext context, CancellationToken cancellationToken, bool keepsHistory = false)
    {
        var bytes = 0L;
        using var progress = new SlowProgress(context.Environment, () => $"Checking the file: {GoText.Size(bytes)} read");
        return Read(file, checksHash, OnBytesRead, keepsHistory);

        void OnBytesRead(int count)
        {
            cancellationToken.ThrowIfCancellationRequested();
            bytes += count;
            progress.Update();
        }
    }

    /// <summary>Reads a file that is to be restored, and warns of what it lacks.</summary>
    /// <param name="checksHash">Whether it must have a hash that matches.</param>
    /// <exception cref="CommandFailure">The file is damaged, or not a snapshot.</exception>
    public static BackupIndex ReadForRestore(
        FileStream file, bool checksHash, CommandContext context, CancellationToken cancellationToken, bool keepsHistory = false)
    {
        var index = Read(file, checksHash, context, cancellationToken, keepsHistory);
        if (checksHash && !SnapshotTrailer.IsPresent(file))
        {
            throw InvalidFile(file, "ends without a hash. If it is a copy of etcd's member/snap/db, add --skip-hash-check to "
                + "'etcdutl snapshot restore' or 'paxosctl snapshot copy'.");
        }

        index.DescribeOmissions().ToList().ForEach(context.WriteWarning);
        return index;
    }

    /// <param name="onBytesRead">Receives the number of bytes that were just read.</param>
    /// <exception cref="CommandFailure">The file is damaged, or not a snapshot.</exception>
    public static BackupIndex Read(FileStream file, bool checksHash, Action<int> onBytesRead, bool keepsHistory = false)
    {
        if (!file.CanSeek)
        {
            throw InvalidFile(file, "is a pipe, and a snapshot is read more than once. Write it to a file first.");
        }

        return Decode(file, () => checksHash && SnapshotTrailer.IsPresent(file) && !SnapshotTrailer.Matches(file, onBytesRead)
            ? throw new InvalidDataException("its hash does not match its content")
            : SnapshotFile.ReadIndex(new FileRegion(file.SafeFileHandle, 0, file.Length), onBytesRead, keepsHistory) ?? throw InvalidFile(
                file, "is not a snapshot. Give a file from 'snapshot save', or etcd's member/snap/db; unpack it if it is compressed."));
    }

    /// <summary>Runs a step that reads the file, and reports the damage that it finds.</summary>
    public static TResult Decode<TResult>(FileStream file, Func<TResult> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is InvalidDataException or InvalidProtocolBufferException)
        {
            var reason = exception is InvalidDataException ? exception.Message.TrimEnd('.') : "an entry cannot be decoded";
            throw InvalidFile(file, $"is damaged: {reason}. Copy or save it again, or take another backup.");
        }
    }

    private static EtcdctlFailure InvalidFile(FileStream file, string text) => new(EtcdctlExitCode.Error, $"'{file.Name}' {text}");
}
