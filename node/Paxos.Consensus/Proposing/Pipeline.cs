using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Primitives.Scheduling;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Decides when the leader proposes its next batch. A batch costs every node far more CPU time than a command in it, so where commits are
/// fast, few large batches are best. Where a commit mostly waits for links and disks, more and smaller ones keep commands from queueing.
/// </summary>
/// <remarks>
/// The target number of batches in flight, <c>Depth</c>, follows from the measured commit latency. A batch is due when the queue holds at
/// least 1/Depth as many commands as are in flight or, at a depth above 1, when 1/Depth of the minimum commit latency has passed since the
/// last proposal.
/// </remarks>
internal sealed class Pipeline(BaseNode node, Phase2 phase2)
{
    // Batches that follow each other more closely than this cost more CPU time than they save waiting.
    private const long BatchIntervalMilliseconds = 4;
    private const int AveragedCommits = 8;

    // The batches in flight may fill so many of the links' windows, which keeps the links busy while disks sync.
    private const int WindowsInFlight = 4;
    private const long LinkLimitBytesMin = 64 << 10;

    private readonly FastestAnswer minimumLatency = new();
    private (Slot Slot, Instant ProposedAt)? sampledProposal;
    private Instant lastProposal;

    // The moving average of commit latency above the minimum: the time spent waiting for busy CPUs or disks.
    private double queueingMilliseconds;

    /// <summary>Whether commits take a millisecond or more, and spend it mostly on links and syncs rather than in queues.</summary>
    public bool IsLatencyBound => queueingMilliseconds < MinCommitMilliseconds;

    // The minimum recent commit latency. Load does not raise it, so it reflects pure network and disk latency.
    private long MinCommitMilliseconds => (long)minimumLatency.Latency.TotalMilliseconds;

    // The target number of batches in flight. It falls as queueing delay rises, because more batches would only lengthen the queues.
    private long Depth =>
        Math.Clamp(
            MinCommitMilliseconds / Math.Max(BatchIntervalMilliseconds, (long)queueingMilliseconds), 1, node.Options.PipelineDepthMax);

    // At most FenceSlots may be in flight, because the next leader overwrites only that many leftover slots with no-ops. A batch beyond
    // them could resurface later and expire leases early (rule C2 in protocol.md).
    private bool HasFreeSlot => phase2.InFlightCount < node.Options.InFlightSlotsMax
        || (phase2.InFlightCount < Math.Min(Depth * node.Options.InFlightSlotsMax, node.Options.FenceSlots)
            && phase2.InFlightBytes < (node.Options.InFlightSlotsMax - 1L) * node.Options.BatchBytesMax);

    /// <summary>Whether enough commands wait, or have waited long enough. With nothing in flight, a single one is enough.</summary>
    public bool IsBatchDue(CommandQueue queue)
    {
        var isLargeEnough = queue.Count * Depth >= queue.InFlightCount;
        var hasWaited = Depth > 1 && node.Now.Since(lastProposal) * Depth >= MinCommitMilliseconds;
        return queue.Count > 0 && HasFreeSlot && (isLargeEnough || hasWaited) && phase2.InFlightBytes < FindLinkLimit(queue);
    }

    /// <summary>
    /// The bytes in flight that the links to a quorum carry soon (rule Q9 in protocol.md). Further commands wait in the fair queue, where
    /// the renewal of a lease overtakes them, as it cannot in the log.
    /// </summary>
    public long FindLinkLimit(CommandQueue queue) => phase2.InFlightBytes + queue.Bytes < LinkLimitBytesMin
        ? LinkLimitBytesMin
        : Math.Max(LinkLimitBytesMin, WindowsInFlight * phase2.Links.FindWindow());

    public void OnProposed(Slot slot)
    {
        lastProposal = node.Now;
        sampledProposal ??= (slot, node.Now);
    }

    /// <summary>Samples the commit latency. Called at the end of an event loop iteration, because only then is the clock exact.</summary>
    public void MeasureCommit()
    {
        if (sampledProposal is { } commit && commit.Slot <= phase2.ChosenTo)
        {
            sampledProposal = null;
            var latency = node.Now.Since(commit.ProposedAt);
            minimumLatency.Add(TimeSpan.FromMilliseconds(latency), TimeSpan.FromMilliseconds(node.Now.Milliseconds));

            // The sample is capped, so that a single stall changes little.
            var queueingSample = Math.Min(latency - MinCommitMilliseconds, 2 * MinCommitMilliseconds);
            queueingMilliseconds += (queueingSample - queueingMilliseconds) / AveragedCommits;
        }
    }
}
