using Paxos.Disk;
using Paxos.Primitives;

namespace Paxos.Testing.Disks;

/// <summary>
/// The disk under the journal: a folder of files in blocks. It can lose power, tear sectors, fail a sync, become full or read-only, and
/// its process can die between any two calls. What an acknowledged sync covered is never lost by it, unless somebody damages a
/// file. The simulator lets chance decide what a power loss leaves, and a test of the journal tries each outcome.
/// </summary>
internal sealed class BlockDisk(string path = "disk") : IDisk
{
    /// <summary>The superblock's name, as docs/internals/disk-format.md has it.</summary>
    public const string SuperblockName = "superblock";

    /// <summary>What the names of segments begin with, as docs/internals/disk-format.md has it.</summary>
    public const string SegmentPrefix = "segment-";

    private readonly SortedList<string, BlockInode> files = new(StringComparer.Ordinal);
    private readonly List<SortedList<string, BlockInode>> unsyncedFolders = [];
    private SortedList<string, BlockInode> durableFiles = new(StringComparer.Ordinal);
    private int? callsLeft;
    private string? lastFile;
    private bool hasRefused;

    /// <summary>Where the failures' chance comes from.</summary>
    public Prng Random { get; init; } = new(1);

    /// <inheritdoc/>
    public string Path => path;

    /// <summary>The chance that a sync fails.</summary>
    public Func<double> SyncFailures { get; init; } = () => 0;

    /// <summary>Sees the system call and the file of each change before it happens, and may throw.</summary>
    public Action<string, string>? BeforeChange { get; set; }

    /// <summary>The system call that fails, and how; null while none does. A write that fails is half done.</summary>
    public (string Call, Errno Errno)? Fault { get; set; }

    /// <summary>The files that <see cref="Fault"/> strikes.</summary>
    public Func<string, bool> IsAbout { get; set; } = _ => true;

    /// <summary>The file of each call that <see cref="Fault"/> has struck.</summary>
    public List<string> Failed { get; } = [];

    public List<string> DeletedGradually { get; } = [];

    /// <summary>Whether its files say that allocating has reserved their space.</summary>
    public bool Reserves { get; init; }

    /// <summary>Whether every change is refused, as after an error of the file system.</summary>
    public bool IsReadOnly { get; set; }

    /// <summary>Bytes that all files together may take.</summary>
    public long Capacity { get; set; } = long.MaxValue;

    /// <summary>Syncs that failed so far.</summary>
    public long FailedSyncs { get; private set; }

    /// <summary>Bytes that all files take.</summary>
    public long UsedBytes => files.Values.Sum(file => file.Length);

    /// <summary>
    /// Whether all writes of this incarnation to the superblock and the journal are on the disk; files that only prepare
    /// for later do not matter.
    /// </summary>
    public bool IsClean => !hasRefused && files
        .Where(pair => pair.Key == SuperblockName || pair.Key.StartsWith(SegmentPrefix, StringComparison.Ordinal))
        .All(pair => pair.Value.IsClean && durableFiles.GetValueOrDefault(pair.Key) == pair.Value);

    /// <summary>Whether a power loss may bring back the file that a start has replaced by a copy, and so undo damage to the copy.</summary>
    public bool HasUnsyncedReplacement => files.Any(pair =>
        pair.Key.StartsWith(SegmentPrefix, StringComparison.Ordinal) && durableFiles.GetValueOrDefault(pair.Key, pair.Value) != pair.Value);

    public int UnsyncedFolderChanges => unsyncedFolders.Count;

    public int UnsyncedBlocks => AllFiles.Sum(file => file.UnsyncedBlocks);

    /// <summary>The files, ordered by name.</summary>
    public IEnumerable<(string Name, BlockInode File)> Files => files.Select(pair => (pair.Key, pair.Value));

    // Also those that only a power loss would bring back.
    private IEnumerable<BlockInode> AllFiles =>
        unsyncedFolders.Prepend(durableFiles).Append(files).SelectMany(folder => folder.Values).Distinct();

    /// <summary>From now on the process dies at the call after that many more; null for never.</summary>
    /// <param name="calls">How many.</param>
    /// <param name="file">Only calls about files whose names start with this count; null for all.</param>
    public void DieAfter(int? calls, string? file = null)
    {
        callsLeft = calls;
        lastFile = file;
    }

    /// <summary>A new incarnation begins, which knows nothing of what an earlier one tried.</summary>
    public void BeginIncarnation() => hasRefused = false;

    /// <inheritdoc/>
    public IReadOnlyList<string> List() => [.. files.Keys];

    /// <inheritdoc/>
    public IDiskFile Open(string name)
    {
        Strike("open", name);
        return files.TryGetValue(name, out var file) ? new BlockFile(this, name, file) : throw Failure("open", name, Errno.ENOENT);
    }

    /// <inheritdoc/>
    public IDiskFile Create(string name)
    {
        BeginChange("open", name);
        files[name] = new BlockInode();
        unsyncedFolders.Add(Copy(files));
        return new BlockFile(this, name, files[name]);
    }

    /// <inheritdoc/>
    public void Rename(string from, string to)
    {
        BeginChange("rename", from);
        var file = files[from];
        files.Remove(from);
        files[to] = file;
        unsyncedFolders.Add(Copy(files));
    }

    /// <inheritdoc/>
    public void Delete(string name)
    {
        if (!files.ContainsKey(name))
        {
            throw Failure("unlink", name, Errno.ENOENT);
        }

        BeginChange("unlink", name);
        files.Remove(name);
        unsyncedFolders.Add(Copy(files));
    }

    /// <inheritdoc/>
    public void DeleteGradually(string name)
    {
        Delete(name);
        DeletedGradually.Add(name);
    }

    /// <inheritdoc/>
    public void SyncFolder()
    {
        BeginChange("fsync", "the folder");
        if (Random.Chance(SyncFailures()))
        {
            FailedSyncs++;
            throw Failure("fsync", "the folder", Errno.EIO);
        }

        durableFiles = Copy(files);
        unsyncedFolders.Clear();
    }

    /// <summary>
    /// The power fails. Of the changes to the folder that were not synced the first ones survive, of the unsynced blocks any.
    /// </summary>
    public void LosePower()
    {
        var kept = (int)Random.Next(0, unsyncedFolders.Count);
        var folder = kept == 0 ? durableFiles : unsyncedFolders[kept - 1];
        unsyncedFolders.Clear();
        durableFiles = Copy(folder);
        files.Clear();
        foreach (var (name, file) in folder)
        {
            files.Add(name, file);
            file.LosePower(Random);
        }
    }

    /// <summary>The kernel writes everything back by itself, as it does after a while.</summary>
    public void WriteBack()
    {
        foreach (var file in files.Values)
        {
            file.Sync();
        }

        durableFiles = Copy(files);
        unsyncedFolders.Clear();
    }

    /// <summary>Another disk that holds what is on this one, and nothing that only a page cache has.</summary>
    public BlockDisk Copy(Prng random)
    {
        var copy = new BlockDisk(path) { Random = random, SyncFailures = SyncFailures };
        foreach (var (name, file) in durableFiles)
        {
            copy.files.Add(name, file.CopyDurable());
        }

        copy.durableFiles = Copy(copy.files);
        return copy;
    }

    /// <summary>Another disk with what a process finds after a kill, all of it durable.</summary>
    public BlockDisk AfterKill() => With(files, file => file.CopySeen());

    /// <summary>Another disk with one of the outcomes of a power loss.</summary>
    /// <param name="bytesKept">Of each unsynced block, by its index over all files: how many bytes from its start survive.</param>
    /// <param name="folderChangesKept">How many unsynced changes to the folder survive.</param>
    public BlockDisk AfterPowerLoss(Func<int, int> bytesKept, int folderChangesKept) =>
        With(folderChangesKept == 0 ? durableFiles : unsyncedFolders[folderChangesKept - 1], file =>
        {
            var first = AllFiles.TakeWhile(other => other != file).Sum(other => other.UnsyncedBlocks);
            return file.CopyTorn(block => bytesKept(first + block));
        });

    /// <summary>Tears the unsynced blocks, as a failed fdatasync may. They still read as whole, and no later sync writes them.</summary>
    public void FailSync(int bytesKept) => AllFiles.ToList().ForEach(file => file.FailSync(bytesKept));

    /// <summary>The bytes that a reader sees.</summary>
    public byte[] ContentOf(string name) => files[name].Content;

    /// <summary>Replaces a file's bytes silently and durably, as rot does.</summary>
    public void Damage(string name, Func<byte[], byte[]> change) => files[name].Replace(change(ContentOf(name)));

    public void MakeUnreadable(string name, long block) => files[name].MakeUnreadable(block);

    /// <summary>Fails a call if <see cref="Fault"/> says so.</summary>
    internal void Strike(string operation, string name)
    {
        if (Fault is var (call, errno) && call == operation && IsAbout(name))
        {
            Failed.Add(name);
            throw Failure(operation, name, errno);
        }
    }

    /// <summary>Counts a call that changes something, and fails it where it must fail.</summary>
    internal void BeginChange(string operation, string name)
    {
        Strike(operation, name);
        BeforeChange?.Invoke(operation, name);
        if (callsLeft is { } left && (lastFile is null || name.StartsWith(lastFile, StringComparison.Ordinal)))
        {
            if (left == 0)
            {
                throw new ProcessDiedException();
            }

            callsLeft = left - 1;
        }

        if (IsReadOnly)
        {
            hasRefused = true;
            throw Failure(operation, name, Errno.EROFS);
        }
    }

    /// <summary>Makes a file longer if there is room.</summary>
    internal void Grow(BlockInode file, long length, string operation, string name)
    {
        if (length > file.Length && UsedBytes + length - file.Length > Capacity)
        {
            throw Failure(operation, name, Errno.ENOSPC);
        }

        file.Grow(length);
    }

    /// <summary>Syncs a file, or fails to.</summary>
    internal void Sync(BlockInode file, string name)
    {
        BeginChange("fdatasync", name);
        if (Random.Chance(SyncFailures()))
        {
            FailedSyncs++;
            file.FailSync(Random);
            throw Failure("fdatasync", name, Errno.EIO);
        }

        file.Sync();
    }

    /// <summary>What a failed call throws.</summary>
    internal DiskException Failure(string operation, string name, Errno errno) =>
        new(operation, $"{path}/{name}", errno, "injected");

    private static SortedList<string, BlockInode> Copy(SortedList<string, BlockInode> folder) =>
        new(folder, StringComparer.Ordinal);

    private BlockDisk With(SortedList<string, BlockInode> folder, Func<BlockInode, BlockInode> copy)
    {
        var disk = new BlockDisk(path) { Capacity = Capacity };
        foreach (var (name, file) in folder)
        {
            disk.files.Add(name, copy(file));
        }

        disk.durableFiles = Copy(disk.files);
        return disk;
    }
}
