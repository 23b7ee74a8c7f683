using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// Writes a learner's snapshots and reads their chunks, on a thread of its own, so that neither the roles nor the journal wait for it.
/// The learner bounds its requests; none is dropped here.
/// </summary>
internal sealed class SnapshotThread : IDisposable
{
    private readonly SnapshotFolder folder;
    private readonly Action<Message> report;
    private readonly Action<DiskException> onFailure;
    private readonly Thread thread;
    private readonly object gate = new();
    private readonly Queue<Message> queue = new();
    private ulong failedAttempt;
    private bool isStopping;

    /// <summary>Creates the thread without starting it.</summary>
    /// <param name="report">Takes the results for the learner; called on this thread.</param>
    /// <param name="onFailure">Called when the disk fails; terminates the process.</param>
    public SnapshotThread(SnapshotFolder folder, Action<Message> report, Action<DiskException> onFailure)
    {
        this.folder = folder;
        this.report = report;
        this.onFailure = onFailure;
        thread = new Thread(Run) { Name = "snapshots", IsBackground = true, Priority = ThreadPriority.BelowNormal };
    }

    public void Start() => thread.Start();

    /// <summary>Takes a request of the learner; never waits for the disk.</summary>
    public void Enqueue(Message request)
    {
        lock (gate)
        {
            queue.Enqueue(request);
            Monitor.Pulse(gate);
        }
    }

    /// <summary>Stops after the request in flight. The next start ignores a snapshot that is not finalized (sealed) by then.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            isStopping = true;
            Monitor.Pulse(gate);
        }

        if (!thread.ThreadState.HasFlag(ThreadState.Unstarted))
        {
            thread.Join();
        }

        folder.Dispose();
    }

    private void Run()
    {
        try
        {
            while (Dequeue() is { } request)
            {
                Perform(request);
            }
        }
        catch (DiskException failure)
        {
            onFailure(failure);
        }
    }

    private Message? Dequeue()
    {
        lock (gate)
        {
            while (queue.Count == 0 && !isStopping)
            {
                Monitor.Wait(gate);
            }

            return isStopping ? null : queue.Dequeue();
        }
    }

    private void Perform(Message request)
    {
        switch (request)
        {
            case ReadSnapshotChunk read:
                report(new SnapshotChunkRead(read.Requester, read.Snapshot, read.Index, folder.ReadChunk(read.Snapshot, read.Index)));
                break;
            case DeleteOlderSnapshots delete:
                report(new OlderSnapshotsDeleted(folder.TryDeleteBefore(delete.Kept)));
                break;
            case DropSnapshotFile:
                folder.Abort();
                break;
            case BeginSnapshotFile begin:
                RunWriteStep(begin.Attempt, () => folder.Begin(begin.ChunkBytes), null);
                break;
            case WriteSnapshotChunk write:
                RunWriteStep(
                    write.Attempt,
                    () => folder.Write(write.Index, write.Chunk.Span),
                    new SnapshotChunkWritten(write.Attempt, write.Index));
                break;
            case SealSnapshotFile seal:
                RunWriteStep(seal.Attempt, () => folder.Seal(seal.Manifest, seal.Addresses), new SnapshotWritten(seal.Attempt));
                break;
            default:
                throw new System.Diagnostics.UnreachableException($"Unexpected snapshot request: {request.GetType().Name}.");
        }
    }

    // An attempt number identifies one snapshot being written. Running out of space or descriptors aborts only that attempt: its file is
    // deleted, its remaining requests are skipped, and earlier snapshots stay.
    private void RunWriteStep(ulong attempt, Action write, Message? successReport)
    {
        if (attempt == failedAttempt)
        {
            return;
        }

        try
        {
            write();
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            failedAttempt = attempt;
            folder.Abort();
            report(new SnapshotWriteFailed(attempt, failure.Message));
            return;
        }

        if (successReport is not null)
        {
            report(successReport);
        }
    }
}
