using System.Collections.Concurrent;
using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Node.Disk.Threads;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

public sealed class SnapshotThreadTests
{
    private static readonly NodeId Asker = new("learner2", Role.Learner);

    private static readonly byte[] Chunk = [1, 2, 3, 4];

    private static readonly SnapshotManifest Manifest =
        new(7, 0, new Slot(5), new ChainHash(1), Chunk.Length, Chunk.Length, [SnapshotHash.Compute(Chunk)]);

    private readonly BlockingCollection<Message> results = [];
    private readonly BlockingCollection<DiskException> failures = [];

    [Fact]
    public void Requests_are_handled_in_order_and_each_gets_a_result()
    {
        var disk = new BlockDisk();
        using var thread = Started(disk);
        thread.Enqueue(new BeginSnapshotFile(1, new Slot(5), Chunk.Length));
        thread.Enqueue(new WriteSnapshotChunk(1, 0, Chunk));
        thread.Enqueue(new SealSnapshotFile(1, Manifest));
        thread.Enqueue(new ReadSnapshotChunk(Asker, Manifest.Id, 0));

        Assert.Equal(new SnapshotChunkWritten(1, 0), Next());
        Assert.Equal(new SnapshotWritten(1), Next());
        Assert.Equal(Chunk, Assert.IsType<SnapshotChunkRead>(Next()).Chunk.ToArray());
        Assert.Equal([SnapshotFile.NameOf(new Slot(5))], disk.AfterKill().List());
    }

    [Fact]
    public void A_full_disk_is_reported_once_and_the_next_attempt_is_a_new_one()
    {
        var disk = new BlockDisk { Capacity = 0 };
        using var thread = Started(disk);
        thread.Enqueue(new BeginSnapshotFile(1, new Slot(5), Chunk.Length));
        thread.Enqueue(new WriteSnapshotChunk(1, 0, Chunk));
        thread.Enqueue(new SealSnapshotFile(1, Manifest));
        Assert.Equal(1UL, Assert.IsType<SnapshotWriteFailed>(Next()).Attempt);

        disk.Capacity = long.MaxValue;
        thread.Enqueue(new BeginSnapshotFile(2, new Slot(5), Chunk.Length));
        thread.Enqueue(new WriteSnapshotChunk(2, 0, Chunk));

        Assert.Equal(new SnapshotChunkWritten(2, 0), Next());
        Assert.Empty(failures);
    }

    [Theory]
    [InlineData(5, true, 1)]
    [InlineData(6, false, 2)]
    public void Older_snapshots_are_deleted_only_if_the_one_to_keep_is_there(ulong kept, bool isDone, int left)
    {
        var disk = new BlockDisk();
        disk.Create(SnapshotFile.NameOf(new Slot(3))).Dispose();
        disk.Create(SnapshotFile.NameOf(new Slot(5))).Dispose();
        using var thread = Started(disk);

        thread.Enqueue(new DeleteOlderSnapshots(new Slot(kept)));

        Assert.Equal(new OlderSnapshotsDeleted(isDone), Next());
        Assert.Equal((left, SnapshotFile.NameOf(new Slot(5))), (disk.List().Count, disk.List()[^1]));
    }

    [Fact]
    public void Any_other_failure_of_the_disk_terminates_the_process()
    {
        var disk = new BlockDisk
        {
            BeforeChange = (_, name) => throw new DiskException("pwrite", name, Errno.EIO, "Input/output error"),
        };
        using var thread = Started(disk);

        thread.Enqueue(new BeginSnapshotFile(1, new Slot(5), Chunk.Length));

        Assert.True(failures.TryTake(out var failure, TimeLimits.Response));
        Assert.Equal(Errno.EIO, failure.Errno);
    }

    private Message Next()
    {
        Assert.True(results.TryTake(out var message, TimeLimits.Response));
        return message;
    }

    private SnapshotThread Started(BlockDisk disk)
    {
        var thread = new SnapshotThread(new SnapshotFolder(disk, kept: 2), results.Add, failures.Add);
        thread.Start();
        return thread;
    }
}
