using Paxos.Consensus.Reports;
using Paxos.Consensus.Starting;
using Paxos.Replication;

namespace Paxos.Serving.Health;

/// <summary>Something that needs a person although the cluster may serve. Its beginning and its end are events.</summary>
/// <param name="Text">A short clause that is the same on every node, and for as long as the problem lasts.</param>
/// <param name="End">The clause for its end.</param>
/// <param name="Hint">What the summary adds to the text; null if the summary has other words for the problem.</param>
public sealed record Problem(string Text, string End, string? Hint = "")
{
    private const int NamesMax = 3;

    /// <summary>The problems that members report.</summary>
    internal static IEnumerable<Problem> FindAll(ClusterFacts facts)
    {
        foreach (var link in FindLinks(facts))
        {
            yield return link;
        }

        if (facts.Replication is { } state && !new ReplicaHealth(state.Condition, "").IsHealthy)
        {
            yield return new($"replication is in the state {state.Condition}", "replication has no problem any more", Hint: null);
        }

        if (ListReporters(facts, health => health.IsArchiveUnhealthy) is { } learners)
        {
            yield return new("the archive is not healthy", "no learner reports an unhealthy archive any more", $", see {learners}");
        }

        if (ListReporters(facts, health => health.HasUnrestoredBackups) is not null)
        {
            yield return new(
                "the archive has backups of another cluster, which were not restored", "no learner reports unrestored backups any more");
        }

        if (facts.HasLeader && ListReporters(facts, health => health.StartWait == StartDecision.WaitForRescue) is { } acceptors)
        {
            yield return new(
                "a learner has the data of another cluster",
                "no learner of another cluster calls any more",
                $", see the log of {acceptors}");
        }

        if (ListReporters(facts, health => health.HasWrongClock) is { } nodes)
        {
            yield return new($"the clock is wrong on {nodes}", "the clocks agree again");
        }
    }

    internal static IEnumerable<Problem> FindLinks(ClusterFacts facts) => LinkFaults.Find(facts)
        .Select(link => $"the link between {link.One.Name} and {link.Other.Name}")
        .Order(StringComparer.Ordinal)
        .Take(NamesMax)
        .Select(link => new Problem($"{link} is down", $"{link} is no longer reported down"));

    private static string? ListReporters(ClusterFacts facts, Func<HealthReport, bool> says) =>
        facts.FindReporters(says).Select(member => member.Name).Take(NamesMax).ToList() is [_, ..] names
            ? string.Join(", ", names)
            : null;
}
