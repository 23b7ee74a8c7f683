using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Store.Values;

namespace Paxos.Node.Backup.Restore;

/// <summary>The output of <c>etcdutl snapshot restore</c> in the data folder, used as a new cluster's restore source.</summary>
/// <remarks>
/// etcdutl leaves a bbolt database in <c>member/</c>, which this store must import into its own format. At startup <c>Open</c> validates
/// it, and <c>Claim</c> marks the import as started. <c>Take</c> gives the state to the learner (the local replica of the store). Once that
/// is durable, <c>Check</c> compares the store with the folder, and <c>MoveAside</c> puts the files away.
/// </remarks>
internal sealed class RestoredFolder
{
    private readonly NodeOptions options;
    private readonly long authRevision;
    private readonly long bump;
    private OriginLoaded? preloaded;

    private RestoredFolder(NodeOptions options, BackupIndex index, long bump)
    {
        this.options = options;
        this.bump = bump;
        authRevision = index.HasUsers ? index.AuthRevision : 0;
        Revision = index.Head.Revision;
        KeyCount = index.Keys.Values.Count(key => !index.IsExpired(key));
        Warnings = [.. index.DescribeOmissions()];
    }

    public long Revision { get; }

    public int KeyCount { get; }

    public IReadOnlyList<string> Warnings { get; }

    /// <summary>Whether a node has already started to import it into this data folder.</summary>
    public bool IsImportStarted => File.Exists($"{Data}/{MemberFolder.ImportMarker}");

    private string Data => options.Data!;

    /// <summary>
    /// Reads and validates the folder, if the node was started with etcd's flags. After a restart the learner may already have the state,
    /// so it is then imported only on request.
    /// </summary>
    /// <returns>Null if there is none, or etcd has run on it: its WAL may then have newer writes, and its members may differ.</returns>
    /// <exception cref="DataFolderException">It cannot be loaded as it is.</exception>
    public static RestoredFolder? Open(NodeOptions options, WorkProgress progress) => !options.IsEtcd ? null : WrapErrors(options, () =>
    {
        var manifest = RestoreManifest.Read(options.Data!);
        var raftSnapshot = EtcdFolder.FindRestoreMark(options.Data!);
        return manifest is null && raftSnapshot is null ? null : Read(options, progress, index =>
        {
            // etcd's etcdutl writes a .snap file named after the database's consistent index. The two match until etcd applies an entry.
            var isUntouched = raftSnapshot is null || raftSnapshot.EndsWith($"-{index.ConsistentIndex}.snap", StringComparison.Ordinal);
            var folder = isUntouched ? new RestoredFolder(options, index, manifest?.Bump ?? 0) : null;
            folder?.preloaded = folder.IsImportStarted ? null : folder.TrialImport(index, progress);
            return folder;
        });
    });

    /// <summary>Records on disk that the import has started.</summary>
    public void Claim() => MarkerFiles.Write(Data, MemberFolder.ImportMarker, "paxos-node loads snap/db into the data beside it.");

    /// <summary>
    /// Returns the restored state for the learner. An Origin identifies such a state; Decided is the one the cluster agreed on.
    /// </summary>
    /// <exception cref="DataFolderException">It cannot be read, or the log names another restore source.</exception>
    public OriginLoaded Take(LoadOrigin request, WorkProgress progress)
    {
        var restored = Interlocked.Exchange(ref preloaded, null)
            ?? WrapErrors(options, () => Read(options, progress, index => Import(index, progress, request.Spill)));
        return request.Decided is not { } decided || decided == restored.Command.Origin ? restored : throw Mismatch(
            $"it was restored from {decided}");
    }

    /// <summary>Checks a store that may have come from another learner's snapshot.</summary>
    /// <returns>An error if the store was evidently not restored from this folder; otherwise null.</returns>
    public DataFolderException? Check(KeyValueStore store)
    {
        var countAll = new RangeOperation(new byte[] { 0 }, KeyRange.Unbounded, Limit: 0, Revision, 0) { HasCountOnly = true };
        var hasKeys = store.CompactRevision > Revision || (store.Snapshot().Read(countAll) as RangeResult)?.Count == KeyCount;
        return hasKeys && store.Access.State.Revision >= authRevision ? null
            : Mismatch($"it has {store.KeyCount} keys at revision {store.Revision}, and the auth revision {store.Access.State.Revision}");
    }

    /// <inheritdoc cref="MemberFolder.SetImportAside"/>
    public string MoveAside()
    {
        preloaded = null;
        return MemberFolder.At(Data).SetImportAside();
    }

    private static TResult Read<TResult>(NodeOptions options, WorkProgress progress, Func<BackupIndex, TResult> use)
    {
        using var file = File.OpenHandle($"{options.Data}/snap/db");
        return use(EtcdImport.ReadIndex(new FileRegion(file, 0, RandomAccess.GetLength(file)), progress));
    }

    private static TResult WrapErrors<TResult>(NodeOptions options, Func<TResult> work)
    {
        try
        {
            return work();
        }
        catch (BackupException failure)
        {
            throw new DataFolderException($"{options.Data} cannot be used. {failure.Message}", failure);
        }
        catch (Exception failure) when (failure is InvalidDataException or InvalidProtocolBufferException or IOException
            or UnauthorizedAccessException)
        {
            throw new DataFolderException(
                $"{options.Data}/snap/db cannot be read: {failure.Message.TrimEnd('.')}. Check that no etcd runs on it and that "
                + "the node's user owns it. If it is damaged, restore the snapshot into a new folder.",
                failure);
        }
    }

    // The learner's files for large values are not open yet, so values that do not fit in memory are discarded. In that case this import
    // only validates the data and returns null, and Take imports it again.
    private OriginLoaded? TrialImport(BackupIndex index, WorkProgress progress)
    {
        var discarded = new ValueLog(new DiscardedValues(), options.Protocol.Values.FileBytes);
        var imported = Import(index, progress, new ValueSpill(discarded, options.Memory.StoreBytes / 2));
        return discarded.AppendedBytes == 0 ? imported : null;
    }

    // etcd's etcdutl has already applied any --bump-revision. Ours leaves that to the node.
    private OriginLoaded Import(BackupIndex index, WorkProgress progress, ValueSpill? spill)
    {
        var (store, hash, largest) = EtcdImport.Load(index, progress, spill);
        return largest <= Math.Max(options.MaxRequestBytes, NodeOptions.DefaultMaxRequestBytes)
            ? OriginSource.Offer(store, new Origin(0, Slot.None, Revision, hash, Revision + bump))
            : throw new DataFolderException(
                $"The store in {Data} has a key-value pair of {largest} bytes, "
                + $"and --max-request-bytes is {options.MaxRequestBytes}. Raise that on all members, "
                + $"to {StoreLimits.EntryBytesMax} at most.");
    }

    private DataFolderException Mismatch(string actualState) => new(
        $"member/ has {KeyCount} keys of revision {Revision}, but the cluster did not start with them or with its users; {actualState}. "
        + "To restore, stop all members and give each a new folder from the same snapshot. To continue with the cluster's data, "
        + "move member/ away, and start this member with --initial-cluster-state=existing.");
}
