using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Detects that this acceptor's disk was restored to an older state (rules K1 and K2 in protocol.md). Such a disk has forgotten promises
/// and votes, and nothing on it shows that; but the other acceptors remember the journal positions that were reported to them. A position
/// is the sequence number of a "group": one group commit of the journal. An incarnation is one run of a process. After each start, the
/// acceptor reports its position, and the others respond with the highest that they know of its disk. A position beyond the journal's end
/// proves a rollback; any other response "confirms" the disk. The acceptor votes only once a quorum, counting itself, has confirmed it.
/// </summary>
internal sealed class RollbackDetection(BaseNode node, ClusterFormation formation)
{
    private const long IdleMilliseconds = 5_000;

    // The newest journal position of each other disk. Only disks of the known configurations are added, which bounds the size.
    private readonly SortedDictionary<DiskId, JournalPosition> positions = [];

    // For each acceptor that has confirmed this disk since startup: the newest group commit of this disk that it knows.
    private readonly SortedDictionary<DiskId, ulong> confirmedGroups = [];
    private bool hasUnsavedPositions;
    private ulong groupAtStart;
    private Instant nextReportAt;
    private Instant nextSaveAt;
    private Instant? changedAt;

    /// <summary>Whether a quorum of one of the two newest configurations has confirmed that this disk was not rolled back.</summary>
    public bool IsDiskConfirmed => IsConfirmedIn(node.Configuration) || IsConfirmedIn(node.Configurations?.Previous);

    /// <summary>
    /// Whether a joining acceptor has received the journal positions from a majority (rule K3): of the previous configuration, or of its
    /// own if it was offline until the previous one was gone.
    /// </summary>
    public bool HasHeardMajority => IsMajorityHeard(node.Configurations!.Previous!) || IsMajorityHeard(node.Configuration!);

    public ulong NewestGroup { get; private set; }

    public IReadOnlyList<JournalPosition> KnownPositions => [.. positions.Values];

    public IEnumerable<string> AwaitedConfirmations => node.Configuration!.Acceptors
        .Where(acceptor => acceptor.Disk != formation.Disk && !confirmedGroups.ContainsKey(acceptor.Disk))
        .Select(acceptor => acceptor.Name);

    /// <summary>
    /// Whether the acceptors that have confirmed this disk since startup form a quorum of the configuration together with it. Waiting for
    /// them costs no availability, because nothing can be chosen without a quorum.
    /// </summary>
    public bool IsConfirmedIn(Configuration? configuration)
    {
        if (configuration is null || !formation.IsActive || !configuration.Contains(formation.Disk))
        {
            return false;
        }

        return CountConfirmations(configuration) + 1 >= Math.Max(configuration.Phase1Quorum, configuration.Phase2Quorum);
    }

    /// <summary>Forgets the disks that are in neither configuration any more, and reports to those that have joined.</summary>
    public void OnReconfigured()
    {
        foreach (var disk in positions.Keys.Union(confirmedGroups.Keys).Where(disk => !IsOtherAcceptor(disk)).ToArray())
        {
            positions.Remove(disk);
            confirmedGroups.Remove(disk);
        }

        nextReportAt = node.Now;
    }

    public void SavePositions()
    {
        nextSaveAt = node.Now.Plus(node.Options.KnownPositionsMilliseconds);
        hasUnsavedPositions = false;
        node.Persist(new KnownPositionsRecord(KnownPositions));
    }

    public void Recover(NewestGroupRecord found) => groupAtStart = NewestGroup = found.NewestGroup;

    public void Recover(KnownPositionsRecord written)
    {
        foreach (var position in written.Positions)
        {
            positions[position.Disk] = position;
        }
    }

    public void OnGroupsDurable(GroupsDurable durable)
    {
        Invariant.Check(
            durable.NewestGroup >= NewestGroup, $"K2: the disk's newest group would fall from {NewestGroup} to {durable.NewestGroup}");
        NewestGroup = durable.NewestGroup;
    }

    /// <summary>Periodically reports this disk's position to the other acceptors, and persists their positions.</summary>
    public void Tick()
    {
        if (node.Configurations is not { } known || !known.Contains(formation.Disk))
        {
            return;
        }

        if (node.Now.HasReached(nextReportAt))
        {
            var isSettled = IsConfirmedIn(known.Newest.Contains(formation.Disk) ? known.Newest : known.Previous);
            nextReportAt = node.Now.Plus(isSettled ? node.Options.JournalPositionMilliseconds : node.Options.ResendMilliseconds);
            ReportPosition(known, isSettled);
        }

        if (hasUnsavedPositions && node.Now.HasReached(nextSaveAt) && formation.IsActive)
        {
            SavePositions();
        }
    }

    /// <summary>
    /// Records another acceptor's position and responds with all known ones. An acceptor responds even before its own disk is confirmed, or
    /// a full cluster restart would deadlock. A joining acceptor does not respond, because it may not know the earlier positions yet and
    /// could confirm a disk that was rolled back (rule K3).
    /// </summary>
    public void OnReport(NodeId from, JournalPositionReport report)
    {
        if (RecordIfOtherDisk(report.Position) && formation.IsActive)
        {
            node.SendAtOnce(from, new JournalPositionResponse(formation.Disk, report.Position.IncarnationId, KnownPositions));
        }
    }

    /// <summary>Compares what another acceptor knows of this disk with what the disk holds.</summary>
    /// <returns>Why this acceptor must never vote again; null if the disk holds everything.</returns>
    public string? OnResponse(NodeId from, JournalPositionResponse response)
    {
        if (response.IncarnationId != node.Context.IncarnationId || !IsOtherAcceptor(response.Acceptor))
        {
            return null;
        }

        var confirmedGroup = confirmedGroups.GetValueOrDefault(response.Acceptor);
        foreach (var position in response.Positions)
        {
            if (RecordIfOtherDisk(position) || position.Disk != formation.Disk)
            {
                continue;
            }

            if (FindRollback(from, position) is { } reason)
            {
                return reason;
            }

            if (position.IncarnationId == node.Context.IncarnationId)
            {
                confirmedGroup = Math.Max(confirmedGroup, position.NewestGroup);
            }
        }

        confirmedGroups[response.Acceptor] = confirmedGroup;
        return null;
    }

    private bool IsOtherAcceptor(DiskId disk) => disk != formation.Disk && node.Configurations!.Contains(disk);

    private bool IsMajorityHeard(Configuration configuration) =>
        CountConfirmations(configuration) >= Quorum.Majority(configuration.Acceptors.Count);

    // A loop instead of LINQ, because this runs for every message from the leader.
    private int CountConfirmations(Configuration configuration)
    {
        var count = 0;
        for (var index = 0; index < configuration.Acceptors.Count; index++)
        {
            count += confirmedGroups.ContainsKey(configuration.Acceptors[index].Disk) ? 1 : 0;
        }

        return count;
    }

    // Returns whether the position is that of another acceptor's disk. Within one incarnation, the higher position wins. A different
    // incarnation wins only if it started at or above the known position. If it started lower, the message is delayed or the disk was
    // rolled back, and neither may lower the known position.
    private bool RecordIfOtherDisk(JournalPosition position)
    {
        if (!IsOtherAcceptor(position.Disk))
        {
            return false;
        }

        if (!positions.TryGetValue(position.Disk, out var known)
            || (known.IncarnationId == position.IncarnationId
                ? position.NewestGroup > known.NewestGroup
                : position.GroupAtStart >= known.NewestGroup))
        {
            DelaySaveIfIdle(isSameRun: known?.IncarnationId == position.IncarnationId);
            positions[position.Disk] = position;
            hasUnsavedPositions = true;
        }

        return true;
    }

    // An idle cluster commits its keep-alives in bursts. A write at the start of each would need a second one for the rest.
    private void DelaySaveIfIdle(bool isSameRun)
    {
        var wasIdle = changedAt is { } last && node.Now.Since(last) >= IdleMilliseconds;
        var burstEnd = node.Now.Plus(node.Options.KnownPositionsMilliseconds / 10);
        if (isSameRun && !hasUnsavedPositions && wasIdle && burstEnd.HasReached(nextSaveAt))
        {
            nextSaveAt = burstEnd;
        }

        changedAt = node.Now;
    }

    // Sent to the acceptors that have not confirmed the newest group. That group is durable already, so this need not wait for the disk.
    private void ReportPosition(Configurations known, bool isSettled)
    {
        var report = new JournalPositionReport(
            new JournalPosition(formation.Disk, node.Context.IncarnationId, groupAtStart, NewestGroup));
        foreach (var acceptor in known.Acceptors.DistinctBy(acceptor => acceptor.Name).Where(acceptor => acceptor.Name != node.Id.Name))
        {
            // The previous configuration's acceptors confirm disks too, so they get reports for as long as they run.
            var isGone = isSettled && !known.Newest.Contains(acceptor.Disk)
                && node.Membership.Find(acceptor.Name) is not { State: MemberState.Alive or MemberState.Suspect };
            if (!isGone && (!confirmedGroups.TryGetValue(acceptor.Disk, out var confirmed) || confirmed < NewestGroup))
            {
                node.SendToAcceptor(acceptor, report);
            }
        }
    }

    // This incarnation must have started with everything that earlier ones reported. Its own position can be above what the disk holds only
    // if the machine's memory was restored as well. A delayed message can only report a lower position, so it causes no false alarm.
    private string? FindRollback(NodeId from, JournalPosition position)
    {
        var isThisRun = position.IncarnationId == node.Context.IncarnationId;
        if (position.NewestGroup <= (isThisRun ? NewestGroup : groupAtStart))
        {
            return null;
        }

        return $"This disk was restored to an older state: {from.Name} saw its journal at commit {position.NewestGroup}, but "
            + (isThisRun ? $"it ends at commit {NewestGroup}. " : $"it ended at commit {groupAtStart} at startup. ")
            + "The acceptor's promises and votes since that older state are lost. If its newest data folder "
            + "still exists, restore that; else move its data folder aside and start the acceptor, and it will be replaced.";
    }
}
