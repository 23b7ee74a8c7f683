using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Node.Disk.Linux;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// The open storage of one acceptor or learner: its locked data folder, its journal (write-ahead log), and the threads that do its file I/O
/// so that the event loop never waits for the disk. Both roles have a journal thread. An acceptor also has a thread that reads its votes
/// (accepted log entries) back; a learner has threads for snapshots and for the files that hold large values.
/// </summary>
internal sealed class RoleDisk : IDisposable
{
    /// <summary>How long a write of the superblock may wait for space on a full disk. The journal waits with it.</summary>
    private static readonly TimeSpan SpaceRetryTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan SpaceRetryInterval = TimeSpan.FromMilliseconds(100);

    private readonly DataFolder folder;
    private readonly RoleStorage storage;
    private readonly DiskStallMonitor journalMonitor;
    private readonly DiskStallMonitor filesMonitor;
    private readonly TimeProvider timeProvider;
    private readonly JournalWriter writer;
    private readonly JournalThread journalThread;

    private RoleDisk(
        DataFolder folder,
        RecoveredRole recovered,
        DiskStallMonitor journalMonitor,
        DiskStallMonitor filesMonitor,
        TimeProvider timeProvider,
        JournalCallbacks callbacks)
    {
        this.folder = folder;
        storage = recovered.Storage!;
        JournalRecords = recovered.JournalRecords;
        this.journalMonitor = journalMonitor;
        this.filesMonitor = filesMonitor;
        this.timeProvider = timeProvider;
        Files = new MonitoredDisk(folder.Disk, filesMonitor);
        var wakeSignal = new WakeSignal();
        writer = new JournalWriter(
            storage.Journal, WriteSuperblockRecord, callbacks.Deliver, callbacks.OnReleased, new JournalWriterOptions(), timeProvider)
        {
            OnWork = wakeSignal.Wake,
            OnGroupWritten = callbacks.OnGroupWritten,
        };
        journalThread = new JournalThread(writer, wakeSignal, callbacks.OnFailure);
    }

    /// <summary>The identity that the disk got when it was first opened.</summary>
    public DiskId Id => storage.Superblock.DiskId;

    /// <summary>Holds back the role's messages until the records that they depend on are durable.</summary>
    public IDurabilityBarrier Barrier => writer;

    /// <summary>What the journal held at the start; see <see cref="RecoveredRole.JournalRecords"/>.</summary>
    public IEnumerable<DurableRecord> JournalRecords { get; }

    /// <summary>Maps slots to locations in the journal.</summary>
    public JournalIndex Index => storage.Journal.Index;

    /// <summary>The folder's files, for the thread that writes snapshots or reads votes.</summary>
    public IDisk Files { get; }

    /// <summary>
    /// The thread that writes a learner's snapshots; null for other roles. It starts and stops with the journal's thread.
    /// </summary>
    public SnapshotThread? Snapshots { get; set; }

    /// <summary>The folder's files for concurrent use, without stall monitoring.</summary>
    public IDisk SharedFiles => folder.Disk;

    /// <summary>The threads for a learner's value files; null for other roles. They stop with the journal's thread.</summary>
    public ValueThreads? Values { get; set; }

    /// <summary>The thread that reads an acceptor's votes; null for other roles. It starts and stops with the journal's thread.</summary>
    public VoteReaderThread? Votes { get; set; }

    /// <summary>How the disk is doing. Any thread may read it.</summary>
    public JournalStatistics Statistics => writer.Statistics with
    {
        SyncInFlight = journalMonitor.CallDuration > filesMonitor.CallDuration ? journalMonitor.CallDuration : filesMonitor.CallDuration,
    };

    /// <inheritdoc cref="DiskStallMonitor.StalledAfter"/>
    public TimeSpan StalledAfter => journalMonitor.StalledAfter;

    /// <summary>Opens a role's folder and recovers the state saved by the previous run.</summary>
    /// <param name="owner">Whose folder it must be.</param>
    /// <param name="options">The journal's options; not synced for a log that can be fetched again from others.</param>
    /// <param name="newMonitor">Makes the monitor of one thread's calls to a folder.</param>
    /// <returns>The open disk; null when it cannot be trusted.</returns>
    /// <exception cref="DataFolderException">The folder is another's, open elsewhere, or of a later version.</exception>
    public static RoleDisk? Open(
        string path,
        DataFolderOwner owner,
        JournalOptions options,
        Func<string, DiskStallMonitor> newMonitor,
        TimeProvider timeProvider,
        JournalCallbacks callbacks,
        out RecoveredRole recovered)
    {
        var monitor = newMonitor(path);
        DataFolder? folder = null;
        RoleDisk? opened = null;
        try
        {
            using (monitor.Begin("open"))
            {
                folder = DataFolder.Open(path);
            }

            recovered = RoleStorage.Open(new MonitoredDisk(folder.Disk, monitor), owner, options);
            opened = recovered.Storage is not null
                ? new RoleDisk(folder, recovered, monitor, newMonitor(path), timeProvider, callbacks)
                : null;
            return opened;
        }
        finally
        {
            if (opened is null)
            {
                folder?.Dispose();
                monitor.Dispose();
            }
        }
    }

    public void Start()
    {
        journalThread.Start();
        Snapshots?.Start();
        Votes?.Start();
    }

    /// <summary>Queues a role's request for file I/O on the thread that serves it.</summary>
    /// <returns>False if the message is no such request.</returns>
    public bool TryEnqueue(Message message)
    {
        switch (message)
        {
            case ValueWork work when Values is not null:
                Values.Enqueue(work);
                return true;
            case JournalReadRequest request when Votes is not null:
                Votes.Enqueue(request);
                return true;
            case BeginSnapshotFile or WriteSnapshotChunk or SealSnapshotFile or DropSnapshotFile or ReadSnapshotChunk
                or DeleteOlderSnapshots when Snapshots is not null:
                Snapshots.Enqueue(message);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Flushes queued records, writes the journal's end marker and closes the folder.</summary>
    public void Dispose()
    {
        Snapshots?.Dispose();
        Values?.Dispose();
        journalThread.Dispose();

        // Stopped after the journal's thread, which may still deliver a request to read votes.
        Votes?.Dispose();
        storage.Journal.Dispose();
        folder.Dispose();
        journalMonitor.Dispose();
        filesMonitor.Dispose();
    }

    /// <summary>
    /// Writes to the superblock (metadata file), retrying for a while on a full disk. After that the exception terminates the process,
    /// because later records may depend on this one.
    /// </summary>
    private void WriteSuperblockRecord(DurableRecord record)
    {
        var start = timeProvider.GetTimestamp();
        while (true)
        {
            try
            {
                storage.WriteSuperblockRecord(record);
                return;
            }
            catch (DiskException failure) when (failure.IsRetryable && timeProvider.GetElapsedTime(start) < SpaceRetryTimeout)
            {
                Thread.Sleep(SpaceRetryInterval);
            }
        }
    }
}
