using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Computes how far acceptors may trim their votes: as far as enough learners have durable snapshots (rule T1 in protocol.md). A learner
/// counts only through its own recent response to this leader, because a silent one may have lost its disk. Each disk counts once, whatever
/// names it uses.
/// </summary>
internal sealed class TrimTracker(ConsensusOptions options)
{
    private readonly List<SnapshotCopy> copies = [];
    private readonly Queue<(ulong Sequence, Instant SentAt)> requests = new();
    private ulong sequence;
    private Instant? blockedSince;
    private int? fewerCopies;

    /// <summary>How many learners must have a snapshot that covers a slot before it may be trimmed.</summary>
    public int CopiesNeeded { get; set; } = options.TrimCopies;

    /// <summary>The lowest number that suffices where fewer copies may be used.</summary>
    public int CopiesMin { get; set; } = 1;

    /// <summary><see cref="CopiesNeeded"/>, or less from a trim with fewer copies until the other learners have caught up.</summary>
    public int CopiesKept => Math.Min(CopiesNeeded, fewerCopies ?? CopiesNeeded);

    /// <summary>
    /// How many learners hold the slots up to <see cref="TrimPoint"/>. It is below <see cref="CopiesNeeded"/> only while disks are
    /// nearly full.
    /// </summary>
    public int CopiesCounted { get; private set; }

    /// <summary>The highest slot that acceptors were ever instructed to trim.</summary>
    public Slot TrimTo { get; private set; }

    /// <summary>
    /// The slot that acceptors are currently instructed to trim to. It drops when a copy is lost, so that an acceptor that missed the
    /// earlier instruction keeps its votes.
    /// </summary>
    public Slot TrimPoint { get; private set; }

    /// <summary>The learners whose snapshots have been missing for too long; empty when there are none.</summary>
    public string WaitsFor { get; private set; } = string.Empty;

    /// <summary>Registers a snapshot status request that is about to be sent.</summary>
    /// <returns>Its number.</returns>
    public ulong BeginRequest(Instant now)
    {
        while (requests.TryPeek(out var oldest) && now.Since(oldest.SentAt) >= options.LearnerTimeoutMilliseconds)
        {
            requests.Dequeue();
        }

        requests.Enqueue((++sequence, now));
        return sequence;
    }

    public void OnSnapshotStatus(NodeId learner, SnapshotStatusResponse response)
    {
        // A response to a request that is no longer remembered was in flight for too long.
        var request = requests.FirstOrDefault(request => request.Sequence == response.Sequence);
        if (request.Sequence == 0)
        {
            return;
        }

        // A learner that reports another disk has lost the old one, even if the old one's response arrives later.
        copies.RemoveAll(copy =>
            copy.Sequence <= response.Sequence && (copy.Disk == response.Learner || copy.Learner == learner));
        if (copies.All(copy => copy.Disk != response.Learner && copy.Learner != learner))
        {
            copies.Add(new SnapshotCopy(
                response.Learner, learner, response.Slot, response.IsBehind, response.Sequence, request.SentAt));
        }
    }

    /// <summary>The connection to a process is lost: its learner no longer counts.</summary>
    public void Forget(string name) => copies.RemoveAll(copy => copy.Learner.Name == name);

    /// <summary>Recomputes the trim point from the learners' current snapshots (copies).</summary>
    /// <param name="chosenTo">The leader's watermark (commit index): nothing above it is ever trimmed.</param>
    /// <param name="knownLearners">The learners that gossip knows, dead ones too; only to name who is missing.</param>
    /// <param name="mayUseFewerCopies">Whether the learners that keep up suffice, even if they are fewer than required.</param>
    /// <returns>Whether <see cref="WaitsFor"/> changed.</returns>
    public bool Advance(Instant now, Slot chosenTo, IEnumerable<string> knownLearners, bool mayUseFewerCopies = false)
    {
        copies.RemoveAll(copy => now.Since(copy.RequestedAt) >= options.LearnerTimeoutMilliseconds);
        var keepingUp = copies.Count(copy => !copy.IsBehind);
        CopiesCounted = mayUseFewerCopies ? Math.Clamp(keepingUp, CopiesMin, CopiesNeeded) : CopiesNeeded;
        var held = copies.Select(copy => copy.Slot).OrderDescending().ElementAtOrDefault(CopiesCounted - 1);
        TrimPoint = Slot.Min(held, chosenTo);
        if (CopiesCounted == CopiesNeeded && TrimPoint >= TrimTo)
        {
            fewerCopies = null;
        }
        else if (TrimPoint > TrimTo)
        {
            fewerCopies = CopiesCounted;
        }

        TrimTo = Slot.Max(TrimTo, TrimPoint);

        // Trimming is blocked when too few learners respond, or too few of those can take their next snapshot.
        var isBlocked = keepingUp < CopiesNeeded;
        blockedSince = isBlocked ? blockedSince ?? now : null;
        var previousWaitsFor = WaitsFor;
        WaitsFor =
            blockedSince is { } since && now.Since(since) >= options.TrimStallMilliseconds ? FindMissing(knownLearners) : string.Empty;
        return WaitsFor != previousWaitsFor;
    }

    private string FindMissing(IEnumerable<string> knownLearners)
    {
        var missing = knownLearners.Concat(copies.Select(copy => copy.Learner.Name))
            .Except(copies.Where(copy => !copy.IsBehind).Select(copy => copy.Learner.Name))
            .Order(StringComparer.Ordinal)
            .ToArray();
        return missing.Length > 0 ? string.Join(", ", missing) : $"another learner: {CopiesNeeded} must hold a snapshot";
    }

    private sealed record SnapshotCopy(
        DiskId Disk, NodeId Learner, Slot Slot, bool IsBehind, ulong Sequence, Instant RequestedAt);
}
