using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Store;

namespace Paxos.Node.Settings.Memory;

/// <summary>
/// Divides the process's memory limit into budgets ("shares"), one for each queue or cache that grows with the load. Which ones count
/// depends on its roles: a client node serves the API, a proposer can lead, an acceptor stores log entries (votes), and a learner holds the
/// store, which gets the remaining heap. The shares of other roles have a size too, but no memory is set aside for them.
/// </summary>
internal sealed record MemoryShares
{
    /// <summary>No share of requests or responses is smaller: the largest request must fit twice.</summary>
    public const long ShareBytesMin = 8 << 20;

    /// <summary>The heap of a node without load: GC generation 0, the web server and the log's ring buffer.</summary>
    public const long IdleBytes = 16 << 20;

    /// <summary>The heap that a learner needs for each byte of its store.</summary>
    public const int HeapPerStoreByte = 2;

    /// <summary>The memory to read, assemble and compress one object for the backup archive.</summary>
    public const long ArchiveBytes = 32 << 20;

    // More makes nothing faster, and a queue of this size already takes a second to drain.
    private const long ShareBytesMax = 256 << 20;
    private const long TailBytesMax = 32 << 20;
    private const long QueueBytesMax = 64 << 20;
    private const long BlockBytesMax = 16 << 20;

    public required MemoryLimit Limit { get; init; }

    /// <summary>The memory of the whole process.</summary>
    public long LimitBytes => Limit.Bytes;

    /// <summary>
    /// The web server's pool of large buffers. With a low memory limit it is small enough to fit in <see cref="IdleBytes"/>.
    /// </summary>
    public long BlockBytes => Math.Min(LimitBytes / 128, BlockBytesMax);

    /// <summary>How large the store's index may be, as the quota counts it; cached values take the rest. 0 without a learner.</summary>
    public required long StoreBytes { get; init; }

    /// <summary>Requests of applications that a client node has read and not yet served.</summary>
    public required long RequestBytes { get; init; }

    /// <summary>Chunks of large responses on their way from a learner to the caller.</summary>
    public required long ResponseBytes { get; init; }

    /// <summary>Events that wait for their watchers.</summary>
    public required long WatchBytes { get; init; }

    /// <summary>Old versions that are retained only for a learner's views (point-in-time reads of the store).</summary>
    public required long ViewBytes { get; init; }

    /// <summary>Commands that wait at a leader.</summary>
    public required long QueueBytes { get; init; }

    /// <summary>The tail of an acceptor's votes that it keeps in memory.</summary>
    public required long VoteBytes { get; init; }

    /// <summary>The tail of a learner's log that it keeps in memory.</summary>
    public required long LogBytes { get; init; }

    /// <summary>Incoming peer messages. Outgoing ones get the same amount.</summary>
    public required long MessageBytes { get; init; }

    /// <summary>The heap that the process's roles need with all their shares in use, apart from the store.</summary>
    public required long WorkingBytes { get; init; }

    /// <summary>
    /// The memory for connections, streams and watches: what the shares and the store leave, but at least a quarter of the limit. The store
    /// counts 1.5 times, to allow for unused space in its pages.
    /// </summary>
    /// <param name="storedBytes">Bytes of the index and the cached values of the process's learner.</param>
    public long CallerBytes(long storedBytes) => Math.Max(LimitBytes / 4, Limit.HeapBytes - WorkingBytes - (storedBytes * 3 / 2));

    /// <summary>Caps the roles' limits at these shares.</summary>
    public ProtocolOptions ApplyTo(ProtocolOptions options) => options with
    {
        QueuedBytesMax = (int)Math.Min(options.QueuedBytesMax, QueueBytes),
        VoteTailBytesMax = Math.Min(options.VoteTailBytesMax, VoteBytes),
        LogBytesMax = (int)Math.Min(options.LogBytesMax, LogBytes),
        Views = new(ViewBytes, StoreBytes) { RetainedMilliseconds = ViewLimits.UsualRetainedMilliseconds },
        Values = options.Values with
        {
            // The threshold for moving values to value files: low enough that the store still fits in memory until that takes effect.
            SeparationThresholdBytes =
                Math.Min(options.Values.SeparationThresholdBytes, Math.Min(options.Values.CacheBytes, StoreBytes / 4)),
            QueueBytes = Math.Min(options.Values.QueueBytes, QueueBytes),
        },

        // The learn window holds batches that were received but are not applied yet.
        LearnWindowBytesMax = Math.Min(options.LearnWindowBytesMax, MessageBytes),
    };

    /// <summary>The shares of a process.</summary>
    public static MemoryShares For(MemoryLimit limit, IReadOnlyCollection<Role> roles, bool archives = false)
    {
        var isLearner = roles.Contains(Role.Learner);
        var isClient = roles.Contains(Role.Client);

        // A learner's shares are small, to leave most of the heap to its store. Other processes keep a third of the heap free for temporary
        // message copies and garbage.
        var unclampedShare = limit.HeapBytes / (isLearner ? 48 : 12);
        var share = Math.Clamp(unclampedShare, ShareBytesMin, ShareBytesMax);
        var tailBytes = Math.Clamp(unclampedShare, ShareBytesMin / 2, TailBytesMax);
        var queueBytes = Math.Min(share, QueueBytesMax);

        // The terms, in order: idle heap and peer messages in both directions; requests; responses and watches; views and the log's tail;
        // the archive; the leader's queue; the votes' tail.
        var workingBytes = IdleBytes + (4 * queueBytes)
            + (isClient ? share : 0)
            + (isClient || isLearner ? 2 * share : 0)
            + (isLearner ? share + tailBytes : 0)
            + (archives ? ArchiveBytes : 0)
            + (roles.Contains(Role.Proposer) ? queueBytes : 0)
            + (roles.Contains(Role.Acceptor) ? tailBytes : 0);
        return new MemoryShares
        {
            Limit = limit,
            StoreBytes = isLearner ? Math.Max(1 << 20, (limit.HeapBytes - workingBytes) / HeapPerStoreByte) >> 20 << 20 : 0,
            RequestBytes = share,
            ResponseBytes = share,
            WatchBytes = share,
            ViewBytes = share,
            QueueBytes = queueBytes,
            VoteBytes = tailBytes,
            LogBytes = tailBytes,
            MessageBytes = 2 * queueBytes,
            WorkingBytes = workingBytes,
        };
    }
}
