using Paxos.Api.Status;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Disk.Journals;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Disk.Threads;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Roles;
using Paxos.Store;

namespace Paxos.Node.Observability.Reporting;

/// <summary>
/// Copies the live state of each Paxos role into its immutable section of <c>/status.json</c>. The roles are not thread-safe, so only the
/// thread that is running the node's event loop may call it.
/// </summary>
internal static class RoleStatusMapping
{
    public static ProposerStatus? ToStatus(Proposer? proposer) => proposer is null ? null : new ProposerStatus
    {
        State = proposer.Activity.ToString(),
        Ballot = proposer.HighestBallot.ToString(),
        InFlightSlots = proposer.InFlightCount,
        QueuedCommands = proposer.QueuedCount,
        NextSlot = (long)proposer.NextSlot.Number,
        LastElectionMs = proposer.LastElectionMilliseconds,
        TrimTo = (long)proposer.TrimTo.Number,
        TrimBlockedBy = proposer.TrimWaitsFor,
        ChangesAcceptors = proposer.Acceptors?.Phase is > ChangePhase.Recovering and < ChangePhase.Complete,
    };

    public static AcceptorStatus ToStatus(Acceptor acceptor, RoleDisk? disk, TimeSpan? diskFullIn)
    {
        var statistics = disk?.Statistics ?? new JournalStatistics();
        return new AcceptorStatus
        {
            DiskId = acceptor.Disk.Identity?.Disk.ToString() ?? string.Empty,
            DiskState = (acceptor.Disk.Identity?.State ?? DiskState.Blank).ToString(),
            PromisedBallot = acceptor.Promised.ToString(),
            Votes = acceptor.VoteCount,
            ChosenTo = (long)acceptor.ChosenTo.Number,
            TrimmedTo = (long)acceptor.TrimmedTo.Number,
            JournalBytes = statistics.JournalBytes,
            JournalGroups = statistics.Groups,
            FsyncLastMs = statistics.LastSync.TotalMilliseconds,
            FsyncMaxMs = statistics.MaxSync.TotalMilliseconds,
            FsyncUnderWayMs = statistics.SyncInFlight.TotalMilliseconds,
            FaultySlots = acceptor.FaultyCount,
            SpaceState = acceptor.HasSpace ? "Ok" : "NoSpace",
            DiskFullInSeconds = (long?)diskFullIn?.TotalSeconds,
        };
    }

    public static LearnerStatus? ToStatus(Learner? learner) => learner is null ? null : new LearnerStatus
    {
        DiskId = learner.Disk?.ToString() ?? string.Empty,
        AppliedTo = (long)learner.AppliedTo.Number,
        ChosenTo = (long)learner.KnownChosenTo.Number,
        Revision = learner.Store.Revision,
        CompactRevision = learner.Store.CompactRevision,
        Keys = learner.Store.KeyCount,
        RestoredFrom = learner.ArchiveFeed.RestoredFrom is { } source && source != Origin.Empty
            ? new($"{source.ClusterId:x16}", source.Revision)
            : null,
        Sessions = learner.SessionCount,
        LeaseOverdueMilliseconds = learner.LeaseOverdueMilliseconds,
        StoreBytes = learner.Store.Bytes,

        Values = learner.Store is { SeparatesValues: true, Values: var it }
            ? new(it.Count, it.Bytes, it.CachedBytes, it.MissingCount, it.UnplacedCount, it.BlockingReads, ToStatus(learner.Values))
            : null,
        Operations = ToStatus(learner.Store.Counts),
        ChainHash = learner.Hash.ToString(),
        SnapshotSlot = (long?)learner.Snapshot?.Slot.Number ?? 0,
        SnapshotBytes = learner.SnapshotBytes,
        SnapshotState = learner.SnapshotState,
        Quotas = new(
            learner.Store.Quotas.Count(use => use.Quota.IsManaged),
            learner.Store.Quotas.Select(use => (double)use.Bytes / use.Quota.BytesMax).DefaultIfEmpty().Max()),
    };

    public static ClientStatus? ToStatus(Client? client, ClientRequests requests) => client is null ? null : new ClientStatus
    {
        Learner = client.LearnerName.Length > 0 ? client.LearnerName : null,
        Sessions = client.SessionCount,
        Pending = requests.PendingCount,
        RequestsTotal = requests.Total,
        FailuresTotal = requests.Failures,
        PendingWrites = requests.PendingWrites,
        FailedWritesTotal = requests.FailedWrites,
    };

    private static ValueFileStatus ToStatus(ValueStatus it) =>
        new(it.FileBytes, it.CacheBytes, it.Reads, it.PackedBytes, it.Damaged, it.AreMissingLost, it.DiskFailure);

    private static OperationTotals ToStatus(OperationCounts it) => new(it.Puts, it.Deletions, it.Ranges, it.Transactions);
}
