using System.Security.Cryptography;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Backup.Origins;

/// <summary>
/// The restore source of a new cluster (its "origin"): a recovery point in an archive, or a snapshot file of etcd or of this store.
/// </summary>
/// <param name="Access">The location of the archive or snapshot file, and the credentials to read it.</param>
/// <param name="Bump">How far to raise the revision above the source's highest; 0 keeps the revision and the history.</param>
public sealed record OriginSource(ArchiveAccess Access, RestorePoint Point, long Bump)
{
    public const int BumpDefault = 1_000_000_000;

    /// <summary>Whether the cluster may start with an empty store if the archive is empty.</summary>
    public bool AllowsEmpty { get; init; }

    /// <summary>Whether starting without a restore is acceptable. It is not if <see cref="Point"/> names a recovery point.</summary>
    public bool IsOptional => AllowsEmpty && Point == new RestorePoint();

    /// <summary>Whether the owner has given no <see cref="Bump"/>, so that the clock gives the revision.</summary>
    public bool JumpsByClock { get; init; }

    /// <summary>What a snapshot file must fit; null for no limits.</summary>
    public RestoreLimits? Limits { get; init; }

    public RestoreSetting Setting => IsOptional ? RestoreSetting.OrBlank : RestoreSetting.Explicit;

    /// <summary>Splits <c>SOURCE#POINT</c>.</summary>
    /// <exception cref="BackupException">The text is malformed.</exception>
    public static (ArchiveLocation Location, RestorePoint Point) Parse(string text)
    {
        // A path may have a '#' of its own.
        var separator = text.LastIndexOf('#') is >= 0 and var index && text.IndexOf('=', index) > 0 ? index : text.Length;
        return (
            ArchiveLocation.Parse(text[..separator])
                ?? throw new BackupException($"'{text[..separator]}' must be a file, {ArchiveLocation.Forms}."),
            RestorePoint.Parse(text[Math.Min(text.Length, separator + 1)..]));
    }

    /// <summary>Prepares a restored store for a learner, together with the log command that adopts it.</summary>
    public static OriginLoaded Offer(KeyValueStore store, Origin origin)
    {
        // Leases from an archive get their full TTL, as they were renewed after the last upload. Leases from a snapshot file (cluster ID 0)
        // keep their checkpointed TTL. BeginFrom is the log command; it also carries a new key for signing auth tokens.
        OriginStep.Prepare(store, origin.NextRevision, keepsTimeLeft: origin.ClusterId == 0);
        return new OriginLoaded(new BeginFrom(origin, RandomNumberGenerator.GetBytes(BeginFrom.TokenKeyBytes)), store);
    }

    /// <summary>
    /// Reads the source into a store, for a learner of a new cluster. Each learner loads its own copy, and the cluster commits one
    /// <c>Origin</c> (the state's cluster ID, slot, revision and hash) to its log, so that all start from the same data.
    /// </summary>
    /// <param name="request">
    /// If the cluster has already agreed on the state to restore, that state overrides <see cref="Point"/> and <see cref="Bump"/>.
    /// </param>
    /// <param name="warn">Receives warnings about what the restored state lacks.</param>
    /// <exception cref="BackupException">The source has no such state, or cannot be read.</exception>
    public OriginLoaded Load(
        LoadOrigin request,
        Func<string, string?> readVariable,
        WorkProgress progress,
        Action<string> warn,
        CancellationToken cancellationToken)
    {
        var agreed = request.Decided;
        var isFile = Access.Location.Bucket is null && File.Exists(Access.Location.Path);
        if (Access.Location.Bucket is null && !Path.Exists(Access.Location.Path))
        {
            throw UploadName.FromPath(Access.Location.Path) is not null ? AwaitUpload() : new BackupException(
                $"{Access.Location} does not exist, or is hidden from this program's user. Check the path, the mount and the permissions "
                + "of its parent folders. The Debian package's systemd unit cannot access /home, /root or /tmp.");
        }

        if (IsOptional && !isFile && agreed is null && IsEmpty())
        {
            return OriginLoaded.CreateEmpty();
        }

        // Spill writes large values to files on disk while the store is loaded.
        var (store, origin) = isFile ? LoadFile(progress, warn, request.Spill) : LoadArchive();
        return agreed is null || agreed == origin with { NextRevision = agreed.NextRevision }
            ? Offer(store, agreed ?? origin)
            : throw Mismatch(agreed);

        bool IsEmpty()
        {
            using var archive = Access.Open(readVariable, cancellationToken);
            return ArchiveStart.HasNothing(archive, Access.Location, request.ClusterId);
        }

        (KeyValueStore, Origin) LoadArchive()
        {
            using var archive = Access.Open(readVariable, cancellationToken);
            return agreed is { ClusterId: 0 }
                ? throw Mismatch(agreed)
                : ArchiveStart.Load(archive, this, request, DateTimeOffset.UtcNow, progress, warn);
        }
    }

    public override string ToString() => $"{Access.Location}#{Point}".TrimEnd('#');

    internal long JumpFrom(long highest, DateTimeOffset now) =>
        JumpsByClock ? RevisionJump.Above(highest, now.ToUnixTimeMilliseconds()) : highest + Bump;

    private static BackupException AwaitUpload() => new(
        "The snapshot has not arrived. If its upload was interrupted, repeat: paxosctl swarm recover -f FILE --snapshot FILE --yes");

    private BackupException Mismatch(Origin agreed) => new(
        $"The cluster is being restored from {agreed}, but {Access.Location} contains different data. "
        + "Set restore-from to the same snapshot or archive on all learners.");

    private (KeyValueStore, Origin) LoadFile(WorkProgress progress, Action<string> warn, ValueSpill? spill)
    {
        var path = Access.Location.Path;
        if (Point != new RestorePoint())
        {
            throw new BackupException($"{path} is a snapshot file, which has only one recovery point. "
                + $"Remove '#{Point}' from the restore source, or restore from a backup archive.");
        }

        try
        {
            using var file = File.OpenRead(path);
            progress.Begin("Checking the snapshot's hash", file.Length);
            if (!SnapshotTrailer.IsPresent(file))
            {
                throw new BackupException($"{path} ends without a hash, so it may be damaged or incomplete. If it is a copy of etcd's "
                    + "member/snap/db, restore the file that 'paxosctl snapshot copy FILE NEW --skip-hash-check' writes.");
            }

            if (!SnapshotTrailer.Matches(file, bytes => progress.Add(bytes)))
            {
                throw new InvalidDataException("its hash does not match its content");
            }

            var index = EtcdImport.ReadIndex(new FileRegion(file.SafeFileHandle, 0, file.Length), progress);
            Limits?.Check(index);
            index.DescribeOmissions().ToList().ForEach(warn);
            var (store, hash, _) = EtcdImport.Load(index, progress, spill);

            // A rescue continues its cluster's history, so the archive does not end up with two current ones.
            var clusterId = index.Head.RescuedSlot > 0 ? index.Head.ClusterId : 0;
            var nextRevision = JumpFrom(store.Revision, DateTimeOffset.UtcNow);
            return (store, new Origin(clusterId, new Slot(index.Head.RescuedSlot), store.Revision, hash, nextRevision));
        }
        catch (Exception failure) when (failure is InvalidDataException or InvalidProtocolBufferException or IOException
            or UnauthorizedAccessException)
        {
            throw new BackupException(
                $"{path} cannot be loaded: {failure.Message.TrimEnd('.')}. Give a readable file from 'snapshot save'.",
                failure);
        }
    }
}
