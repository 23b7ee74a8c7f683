using Paxos.Protocol.Gossip;
using Paxos.Protocol.Roles;

namespace Paxos.Protocol.Health;

/// <summary>
/// A condition that a member reports by gossip, as text, so that a new condition needs no new format: <c>NoSpace</c>, or with details
/// <c>DiskStalled 12 s</c>. A member with several roles may report several, separated by commas; member lists show only the first. Entries
/// that carry a measurement instead of a problem ("statistics") follow the conditions, as in <c>TrimBlocked, DiskFullIn 5 min</c>. Every
/// node computes the cluster's health from these texts.
/// </summary>
/// <param name="Name">A <see cref="NodeCondition"/>, or one of the constants here.</param>
/// <param name="Detail">The text after the name, such as <c>12 s</c>; may be empty.</param>
internal readonly record struct ReportedCondition(string Name, string Detail = "")
{
    /// <summary>A leader works, but cannot trim (compact) the log until learners take snapshots, so the acceptors' disks fill.</summary>
    public const string TrimBlocked = "TrimBlocked";

    /// <summary>A learner works, but its store accepts nothing that makes it larger: alarm NOSPACE.</summary>
    public const string StoreFull = "StoreFull";

    /// <summary>Follows <see cref="StoreFull"/> on a learner whose memory is used up.</summary>
    public const string BeyondMemory = "memory";

    /// <summary>A learner works, but its store refuses everything: alarm CORRUPT.</summary>
    public const string StoreCorrupt = "StoreCorrupt";

    /// <summary>A statistic: the time until an acceptor's disk is full, while trimming is blocked.</summary>
    public const string DiskFullIn = "DiskFullIn";

    /// <summary>A statistic: the cluster's mode, while a learner has not finished a restore.</summary>
    public const string Mode = "Mode";

    /// <summary>A statistic: a learner without a leader has authentication enabled. A client node that starts cannot ask it.</summary>
    public const string Users = "Users";

    /// <summary>Statistics: the member's <see cref="ReportedTimings"/>.</summary>
    public const string Timings = "Timings";

    /// <summary>A statistic: the mode and the state of replication, as a client node of a replica knows them.</summary>
    public const string Replica = "Replica";

    /// <summary>A statistic: a learner's archive is not healthy.</summary>
    public const string NoArchive = "NoArchive";

    /// <summary>A statistic: the cluster began empty beside another one's backups.</summary>
    public const string NotRestored = "NotRestored";

    /// <summary>A statistic: the member's clock is far from the others'.</summary>
    public const string WrongClock = "Clock";

    /// <summary>A statistic: the leader does not know that the newest epoch has started.</summary>
    public const string Switching = "Switching";

    /// <summary>A statistic: the leader responds slowly to this member, while a quorum of other nodes responds fast.</summary>
    public const string SlowLeader = "SlowLeader";

    /// <summary>Follows <c>Starting</c> if only the client role starts.</summary>
    public const string OfClient = "client";

    /// <summary>Follows <c>NotServing</c> if reads still work.</summary>
    public const string OfWrites = "writes";

    // Nodes display the first entry as the member's state. So a healthy member puts this placeholder before its statistics.
    private const string Alive = nameof(MemberState.Alive);
    private const string Separator = ", ";
    private static readonly int[] RoundingSteps = [1, 2, 5, 10, 20, 30, 50, 100, 1_000];

    /// <summary>
    /// Formats a duration, rounded down coarsely so that the text rarely changes: every node receives and logs each change.
    /// </summary>
    public static string FormatRoundedDown(TimeSpan time)
    {
        var (unit, count) = time switch
        {
            { TotalMinutes: < 1 } => ("s", (int)time.TotalSeconds),
            { TotalHours: < 1 } => ("min", (int)time.TotalMinutes),
            _ => ("h", (int)time.TotalHours),
        };
        return $"{RoundingSteps.LastOrDefault(step => step <= count)} {unit}";
    }

    /// <summary>Null unless the learner restores. Without a leader it has not begun, and the cluster has another problem.</summary>
    public static ReportedCondition? OfRestore(Learner learner) =>
        learner is { IsRestorePending: true, Leader.Length: > 0 } ? new(Mode, $"{learner.Mode}") : null;

    /// <summary>Parses a member's gossiped text; empty for a member that is ready.</summary>
    public static IReadOnlyList<ReportedCondition> Parse(string text) => text is "" or nameof(NodeCondition.Ready)
        ? []
        : [.. text.Split(Separator, StringSplitOptions.RemoveEmptyEntries).Select(part => part.Split(' ', 2))
            .Select(parts => new ReportedCondition(parts[0], parts.Length > 1 ? parts[1] : ""))];

    /// <summary>The detail of a condition that a member reports; null if it does not.</summary>
    public static string? Find(Member member, string name) => member.Hints.Condition.Contains(name, StringComparison.Ordinal)
        ? Parse(member.Hints.Condition).Where(condition => condition.Name == name).Select(condition => condition.Detail).FirstOrDefault()
        : null;

    /// <summary>Which calls fail through a member, by its own report.</summary>
    public static CallFailure FindFailure(Member member) => Find(member, nameof(NodeCondition.NotServing)) switch
    {
        null => CallFailure.None,
        OfWrites => CallFailure.Writes,
        _ => CallFailure.LinearizableReads,
    };

    /// <summary>Formats the conditions, followed by as many statistics (informational entries) as fit into gossip's length limit.</summary>
    public static string Format(IReadOnlyList<ReportedCondition> conditions, IReadOnlyList<ReportedCondition> statistics)
    {
        if (statistics.Count == 0)
        {
            return Format(conditions);
        }

        var tail = Separator + string.Join(Separator, statistics);
        var head = conditions.Count == 0 ? Alive : Format(conditions);
        var text = (head.Length + tail.Length <= GossipLimits.ConditionMax || conditions.Count == 0 ? head : conditions[0].Name) + tail;
        return text.Length <= GossipLimits.ConditionMax ? text : Format(conditions, [.. statistics.SkipLast(1)]);
    }

    /// <summary>
    /// Also appends the timings, but only if they fit: the other entries matter more, because cluster health is derived from them.
    /// </summary>
    public static string Format(
        IReadOnlyList<ReportedCondition> conditions, IReadOnlyList<ReportedCondition> statistics, ReportedTimings timings)
    {
        var baseText = Format(conditions, statistics);
        var text = $"{(baseText == nameof(NodeCondition.Ready) ? Alive : baseText)}{Separator}{timings.ToCondition()}";
        return text.Length <= GossipLimits.ConditionMax ? text : baseText;
    }

    /// <summary>The conditions as text; only the first name if the whole is too long for gossip.</summary>
    public static string Format(IReadOnlyList<ReportedCondition> conditions)
    {
        if (conditions.Count == 0)
        {
            return nameof(NodeCondition.Ready);
        }

        var text = string.Join(Separator, conditions.Distinct());
        return text.Length <= GossipLimits.ConditionMax ? text : conditions[0].Name;
    }

    /// <summary>Those of a member's <paramref name="roles"/> that cannot do their work in this condition.</summary>
    public RoleSet BlockedRoles(RoleSet roles) => Name switch
    {
        // A client node that waits for its session does not block the other roles of its process.
        nameof(NodeCondition.Starting) when Detail == OfClient => RoleSet.Of(Role.Client),
        nameof(NodeCondition.Starting) when roles.Has(Role.Acceptor) => RoleSet.Of(Role.Acceptor),
        nameof(NodeCondition.Starting) or nameof(NodeCondition.Forming) or nameof(NodeCondition.Stopping)
            or nameof(NodeCondition.NameConflict) => RoleSet.All,
        nameof(NodeCondition.Blank) or nameof(NodeCondition.Quarantined) or nameof(NodeCondition.NoSpace)
            or nameof(NodeCondition.DiskStalled) or nameof(NodeCondition.Removed) => RoleSet.Of(Role.Acceptor),
        nameof(NodeCondition.NotServing) => RoleSet.Of(Role.Client),
        nameof(NodeCondition.Diverged) => RoleSet.Of(Role.Learner),
        nameof(NodeCondition.CatchingUp) => RoleSet.Of(Role.Learner, Role.Client),
        _ => RoleSet.None,
    };

    public override string ToString() => Detail.Length == 0 ? Name : $"{Name} {Detail}";
}
