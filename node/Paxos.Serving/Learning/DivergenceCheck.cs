using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Learning;

/// <summary>
/// Detects state divergence by comparing this learner's hashes with those that other learners report (rule T4 in protocol.md). Two learners
/// that differ cannot know which is right, so both stop. A learner continues if most of the others agree with it.
/// </summary>
internal sealed class DivergenceCheck(ServingNode node, AppliedState state)
{
    // After a mismatch, wait this many report rounds for the learners that have not been compared yet.
    private const int ReportRounds = 3;

    // Snapshots of this learner whose hash is remembered, because a slower learner reports the same slot later.
    private const int OwnSnapshotsMax = 16;

    private readonly SortedDictionary<NodeId, StateReport> pendingReports = [];

    // The latest comparison with each other learner. Difference is empty if the states agree.
    private readonly SortedDictionary<NodeId, (DiskId Disk, string Difference)> results = [];
    private readonly SortedDictionary<Slot, SnapshotHash> ownSnapshots = [];
    private SnapshotId newestSnapshot;
    private Instant? outvotedSince;
    private Instant nextReportAt;
    private DivergedRecord? diverged;

    /// <summary>Why this learner stopped; empty while it has not.</summary>
    public string DivergedReason => diverged?.Reason ?? string.Empty;

    /// <summary>Whether this learner stopped, because what it holds may be wrong.</summary>
    public bool HasDiverged => diverged is not null;

    public void Recover(DivergedRecord record) => diverged = record.Reason.Length > 0 ? record : null;

    /// <summary>Remembers the hash of a snapshot of this learner's state.</summary>
    public void AddSnapshot(SnapshotId snapshot)
    {
        newestSnapshot = snapshot;
        ownSnapshots[snapshot.Slot] = snapshot.Hash;
        if (ownSnapshots.Count > OwnSnapshotsMax)
        {
            ownSnapshots.Remove(ownSnapshots.First().Key);
        }
    }

    /// <summary>Reports this learner's state to the others, and stops it if theirs contradict it.</summary>
    public void Tick(DiskId disk)
    {
        if (!node.Now.HasReached(nextReportAt))
        {
            return;
        }

        nextReportAt = node.Now.Plus(node.Options.StateReportMilliseconds);
        var others = node.Context.OthersWith(Role.Learner);
        var report = new StateReport(disk, state.AppliedTo, state.Hash, SnapshotManifest.OldestFormat, newestSnapshot);
        foreach (var other in others)
        {
            node.SendAtOnce(other, report);
        }

        if (diverged is null && FindContradiction(others) is { } contradiction)
        {
            diverged = contradiction;
            node.Persist(contradiction);
            node.Report(new Diverged(contradiction.Reason));
        }
    }

    public void OnStateReport(NodeId from, StateReport report)
    {
        if (diverged is null)
        {
            // Compare at once: under load, the hash at the reported slot may be dropped before the next round.
            pendingReports[from] = report;
            CompareReports();
        }
        else if (string.Equals(from.Name, diverged.Learner, StringComparison.Ordinal) && report.Learner != diverged.Disk)
        {
            // The other learner has a new disk id (report.Learner): an administrator decided that this learner was right, and emptied the
            // other's disk.
            node.Persist(diverged with { Disk = report.Learner, Reason = string.Empty });
            pendingReports.Remove(from);
            results.Remove(from);
            diverged = null;
            node.Report(new DivergenceOver(from.Name));
        }
    }

    private void CompareReports()
    {
        foreach (var (learner, report) in pendingReports.ToArray())
        {
            if (Compare(learner, report) is { } difference)
            {
                results[learner] = (report.Learner, difference);
                pendingReports.Remove(learner);
            }
        }
    }

    // The mismatch that forces this learner to stop; null while it may continue.
    private DivergedRecord? FindContradiction(IReadOnlyCollection<NodeId> others)
    {
        CompareReports();

        var differing = results.Where(result => result.Value.Difference.Length > 0).ToArray();
        if (differing.Length <= results.Count - differing.Length)
        {
            outvotedSince = null;
            return null;
        }

        outvotedSince ??= node.Now;
        var mustStop = others.All(results.ContainsKey)
            || node.Now.Since(outvotedSince.Value) >= ReportRounds * node.Options.StateReportMilliseconds;
        var (other, (disk, reason)) = differing[0];
        return mustStop ? new DivergedRecord(other.Name, disk, reason) : null;
    }

    // How the other's state differs; empty if it does not, null if nothing in the report can be compared.
    private string? Compare(NodeId learner, StateReport report)
    {
        var hash = state.HashAt(report.AppliedTo);
        if (hash is { } ownLogHash && ownLogHash != report.Hash)
        {
            return $"{learner.Name} has the chain hash {report.Hash} at slot {report.AppliedTo}; here it is {ownLogHash}";
        }

        var hasSnapshot = ownSnapshots.TryGetValue(report.Snapshot.Slot, out var ownSnapshotHash);
        if (hasSnapshot && report.Format == SnapshotManifest.OldestFormat && ownSnapshotHash != report.Snapshot.Hash)
        {
            return $"{learner.Name} made the snapshot {report.Snapshot}; here the state at that slot has the hash {ownSnapshotHash}";
        }

        return hash is not null || hasSnapshot ? string.Empty : null;
    }
}
