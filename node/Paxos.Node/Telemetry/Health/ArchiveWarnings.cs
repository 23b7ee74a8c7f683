namespace Paxos.Node.Telemetry.Health;

/// <summary>Adds warnings about the archive and about clock skew to the health summary. Members report them by gossip.</summary>
internal static class ArchiveWarnings
{
    /// <summary>The maximum tolerated offset of a node's clock from the median of all nodes' clocks.</summary>
    public const long ClockOffsetMillisecondsMax = 1_000;

    private const string Unhealthy = "NoArchive";
    private const string NotRestored = "NotRestored";
    private const string WrongClock = "Clock";
    private const int NamesMax = 3;

    /// <summary>The conditions that this node reports by gossip.</summary>
    public static IEnumerable<ReportedCondition> Report(NodeStatus? status)
    {
        if (status?.Archive is { NeedsAttention: true })
        {
            yield return new ReportedCondition(Unhealthy);
        }

        if (status?.Archive is { OtherClusters: not "" })
        {
            yield return new ReportedCondition(NotRestored);
        }

        if (status is not null && Math.Abs(status.ClockOffsetMilliseconds) > ClockOffsetMillisecondsMax)
        {
            yield return new ReportedCondition(WrongClock);
        }
    }

    /// <summary>Appends the warnings that members report to the health summary.</summary>
    public static ClusterHealth AddTo(ClusterHealth health, ClusterFacts facts)
    {
        string?[] parts =
        [
            health.Sentence,
            ListReporters(Unhealthy) is { } learners ? $"the archive is not healthy, see {learners}" : null,
            ListReporters(NotRestored) is not null ? "the archive has backups of another cluster, which were not restored" : null,
            ListReporters(WrongClock) is { } nodes ? $"the clock is wrong on {nodes}" : null,
        ];
        return health with { Sentence = string.Join("; ", parts.OfType<string>()) };

        // The names of the first few running members that report the condition; null if no member does.
        string? ListReporters(string condition) => facts.Members
            .Where(member => ClusterFacts.IsRunning(member) && ReportedCondition.Find(member, condition) is not null)
            .Select(member => member.Name).Take(NamesMax).ToList() is [_, ..] names ? string.Join(", ", names) : null;
    }
}
