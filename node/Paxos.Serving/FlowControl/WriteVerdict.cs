using Paxos.Store.Capacity;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// Whether the store has capacity for writes, and if not, why. Write errors and all status output use this one result, so that they agree
/// (rule S2 in protocol.md).
/// </summary>
/// <param name="Node">The node that has the limit, or the first of several; empty if no node has it.</param>
/// <param name="Reason">The limit and its remedy, as a sentence fragment.</param>
public sealed record WriteVerdict(LimitKind Limit, string Node, string Reason)
{
    private const string AlarmReason =
        "the store is full (alarm NOSPACE); compact old revisions or delete keys, then clear the alarm with paxosctl alarm disarm";

    /// <summary>Writes are accepted: no limit is reached.</summary>
    public static WriteVerdict Taken { get; } = new(LimitKind.None, "", "");

    /// <summary>Whether all writes that grow the store are refused.</summary>
    public bool RefusesAll => Limit is not (LimitKind.None or LimitKind.PrefixQuota);

    /// <summary>If <see cref="RefusesAll"/>, the text that follows "The cluster" in messages.</summary>
    public string Sentence => $"serves reads only: {Reason}";

    /// <summary>
    /// Evaluates the reports. Of several limits it returns the one to fix first: without acceptors, deleting keys and disarming an alarm
    /// are impossible too.
    /// </summary>
    /// <param name="acceptors">The names of the configured acceptors.</param>
    /// <param name="quorum">How many of them must vote.</param>
    public static WriteVerdict Of(IEnumerable<CapacityReport> reports, IReadOnlyList<string> acceptors, int quorum)
    {
        var sorted = reports.OrderBy(report => report.Node, StringComparer.Ordinal).ToList();
        var capacity = StoreCapacity.Of(sorted);
        var running = sorted.FindAll(report => report.AwayMilliseconds is null);
        if (CheckAcceptors(running, acceptors, quorum) is { } full)
        {
            return full;
        }

        if (running.Exists(report => report.HasAlarm))
        {
            var isMemoryFull = Find(LimitKind.Memory) is not null || running.Exists(report => report.IsBeyondMemory);
            return ((isMemoryFull ? capacity.Memory : null) ?? Find(LimitKind.Quota)) is { } cause
                ? new(cause.Kind, cause.Node, $"{AlarmReason}; {cause.Describe()}")
                : new(LimitKind.Alarm, "", AlarmReason);
        }

        // A disk needs no alarm: writes continue as soon as it has space.
        if (capacity.Disk is { } disk && (disk.Bytes == 0 || Find(LimitKind.LearnerDisk) is not null))
        {
            return new(disk.Kind, disk.Node, disk.Describe());
        }

        return Find(LimitKind.PrefixQuota) is { } prefix ? new(prefix.Kind, "", prefix.Describe()) : Taken;

        SizeLimit? Find(LimitKind kind) =>
            running.Find(report => report.Reached.Kind == kind) is { } found ? new(kind, found.Node, found.Reached.QuotaBytes) : null;
    }

    private static WriteVerdict? CheckAcceptors(List<CapacityReport> running, IReadOnlyList<string> acceptors, int quorum)
    {
        var voters = running.FindAll(report => acceptors.Contains(report.Node));
        var full = voters.Where(report => report.IsAcceptorFull).Select(report => report.Node).ToList();
        var writableCount = voters.Count - full.Count;
        if (full.Count == 0 || writableCount >= quorum)
        {
            return null;
        }

        var conjunction = quorum - writableCount < full.Count ? "or" : "and";
        var names = full.Count == 1 ? full[0] : $"{string.Join(", ", full.SkipLast(1))} {conjunction} {full[^1]}";
        return new(
            LimitKind.AcceptorDisk,
            full[0],
            $"{writableCount} of {acceptors.Count} acceptors can write, {quorum} needed; free space on the disk of {names}");
    }
}
