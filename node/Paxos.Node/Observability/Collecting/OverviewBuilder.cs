using Paxos.Api.Status;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Observability.Narrating;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;
using static Paxos.Node.Protos.Overview.Types;

namespace Paxos.Node.Observability.Collecting;

/// <summary>A member of the cluster, and its activity report.</summary>
/// <param name="Report">Null if it has not responded.</param>
internal sealed record MemberActivity(ClusterMember Member, NodeActivity? Report);

/// <summary>
/// Merges the activity reports of all nodes into the cluster overview: recent events, and traffic per five-second sampling period. The web
/// UI and paxosctl show the result. It remembers each member's periods, so that a graph keeps its past when a member is away or has
/// restarted. Thread-safe.
/// </summary>
internal sealed class OverviewBuilder
{
    private const int Unknown = -1;

    private readonly Lock gate = new();
    private Dictionary<(string Node, long Number), Period> known = [];

    public Overview Build(IReadOnlyList<MemberActivity> members, DateTimeOffset now)
    {
        var reports = members.Select(member => member.Report).OfType<NodeActivity>().ToList();
        var roles = members.SelectMany(it => it.Member.Roles, (it, role) => (it.Member.Name, role)).ToLookup(it => it.Name, it => it.role);
        var overview = new Overview
        {
            Events = { Timeline.Tell(reports.SelectMany(report => report.Events), roles).Reverse().Take(EventHistory.EventsMax) },
            StoreLimitBytes = reports.Select(report => report.StoreLimitBytes).Where(bytes => bytes > 0).DefaultIfEmpty().Min(),
            BackupTime = reports.Select(report => report.BackupTime).DefaultIfEmpty().Max(),
            HasArchive = reports.Any(report => report.HasArchive),
            Replica = reports.Select(report => report.Replica).OfType<ReplicaSummary>().MinBy(replica => replica.LagMilliseconds),
            RecoveryWindow = InWholeSeconds(reports.Select(report => report.RecoveryWindow).OfType<RecoveryWindow>().MaxBy(it => it.To)),
            FullestQuota = reports.Select(report => report.FullestQuota).DefaultIfEmpty().Max(),
            Missing = { members.Where(member => member.Report is null).Select(member => member.Member.Name) },
            LacksLearners = !members.Any(member => member.Report is not null && member.Member.Roles.Contains("learner")),
        };
        var periods = Remember(members, now);
        var byNumber = periods.Values.ToLookup(period => period.Number);
        var clients = members.Select(member => member.Member).Where(member => member.Roles.Contains("client")).ToList();
        foreach (var number in NumbersBefore(now))
        {
            AddPoint(overview, [.. byNumber[number]]);

            // Gossip knows since when a member is gone, and such a member serves nobody.
            var uncounted = clients.Where(client => !periods.ContainsKey((client.Name, number))).ToList();
            var isComplete = uncounted.TrueForAll(
                client => MemberCalls.IsAway(client) && number >= PeriodHistory.NumberAt(now.AddMilliseconds(-client.AwayMilliseconds)));
            overview.Coverage.Add(
                uncounted.Count == clients.Count ? Coverage.NoClientNode : isComplete ? Coverage.AllClientNodes : Coverage.SomeClientNodes);
        }

        return overview;
    }

    private static IEnumerable<long> NumbersBefore(DateTimeOffset now) =>
        Enumerable.Range(-PeriodHistory.Count, PeriodHistory.Count).Select(offset => PeriodHistory.NumberAt(now) + offset);

    // People read and type whole seconds, and both must lie inside the window.
    private static RecoveryWindow? InWholeSeconds(RecoveryWindow? window)
    {
        if (window is null)
        {
            return null;
        }

        var from = (window.From + 999) / 1_000 * 1_000;
        return new() { From = from, To = Math.Max(from, window.To / 1_000 * 1_000), Healthy = window.Healthy };
    }

    private static void AddPoint(Overview overview, IReadOnlyList<Period> samples)
    {
        overview.WritesPerSecond.Add(samples.Sum(sample => (float)sample.Writes) / PeriodHistory.PeriodSeconds);
        overview.ReadsPerSecond.Add(samples.Sum(sample => (float)sample.Reads) / PeriodHistory.PeriodSeconds);
        overview.WriteP99Milliseconds.Add((float)Math.Round(FindP99(samples), 1));
        overview.StoredBytes.Add(samples.Where(it => it.HasStoredBytes).Select(it => it.StoredBytes).DefaultIfEmpty(Unknown).Max());
        if (overview.Replica is not null)
        {
            // The node that reads from the source knows best, and the others can only overestimate.
            var lags = samples.Where(sample => sample.HasReplicaLagMilliseconds).Select(sample => sample.ReplicaLagMilliseconds);
            overview.ReplicaLagMilliseconds.Add(lags.DefaultIfEmpty(Unknown).Min());
        }
    }

    // The 99th percentile of write latency in milliseconds, from all nodes' histograms, interpolated within its bucket.
    private static double FindP99(IEnumerable<Period> samples)
    {
        var remainingRank = 0.99 * samples.Sum(sample => sample.WriteDurations.Sum(count => (long)count));
        for (var bucket = 0; remainingRank > 0; bucket++)
        {
            var count = samples.Sum(sample => bucket < sample.WriteDurations.Count ? (long)sample.WriteDurations[bucket] : 0);
            if (count >= remainingRank)
            {
                return PeriodHistory.MillisecondsOf(bucket - 1 + (remainingRank / count));
            }

            remainingRank -= count;
        }

        return 0;
    }

    // A node reports no period in which nothing happened, so each one since its start counts as known.
    private Dictionary<(string Node, long Number), Period> Remember(IReadOnlyList<MemberActivity> members, DateTimeOffset now)
    {
        lock (gate)
        {
            var oldest = NumbersBefore(now).First();
            var next = known.Where(entry => entry.Key.Number >= oldest).ToDictionary();
            foreach (var (member, report) in members.Where(member => member.Report is not null))
            {
                var first = PeriodHistory.NumberAt(now.AddMilliseconds(-member.AgeMilliseconds));
                foreach (var number in NumbersBefore(now).Where(number => number >= first))
                {
                    next.TryAdd((member.Name, number), new Period { Number = number });
                }

                foreach (var period in report!.Periods.Where(period => period.Number <= PeriodHistory.NumberAt(now)))
                {
                    next[(member.Name, period.Number)] = period;
                }
            }

            return known = next;
        }
    }
}
