using System.Diagnostics;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Gives <see cref="RollingRules"/> the facts of a stack, for the duration of one update.</summary>
internal sealed class RollingFacts(IRollingUpdateTarget target)
{
    // A node tells how long it has run, and not how long it has been ready.
    private readonly Dictionary<string, long> lastUnready = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> lastReplaced = new(StringComparer.Ordinal);

    public void NoteReplaced(string node) => lastReplaced[node] = Stopwatch.GetTimestamp();

    public async Task<RollingRules> ReadAsync(
        StackMembers members, IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        // Such a replica may refuse the nodes' status, and this update may be what it waits for. It serves no keys yet.
        var isIncomplete = await members.ReadIncompleteReplicaAsync(cancellationToken) is not null;
        var (nodes, reports) = (new List<RollingNode>(), new List<NodeReport>());
        var isAssumed = false;
        foreach (var service in services)
        {
            var node = new RollingNode(service.Node, service.Role)
            {
                Roles = service.Roles,
                IsOutdated = !target.IsCurrent(service, services, hosts),
                Runs = Fact.Of(service.Task.Runs),
            };
            var report = isIncomplete ? null : await members.ReadStatusAsync(service.Node, cancellationToken);
            if (report is null && (isIncomplete || !members.HasWay))
            {
                // Nobody can be asked, and the update may be what opens a way. So Swarm's health check decides.
                var runsFor = isIncomplete ? TimeSpan.MaxValue : TimeSince(lastReplaced, node.Name);
                nodes.Add(node with { IsReady = node.Runs, Votes = node.Runs, ReadyFor = runsFor });
                isAssumed = true;
                continue;
            }

            reports.AddRange(report is null ? [] : [report]);
            nodes.Add(AddReport(node, report));
        }

        var leader = reports.Find(report => report.IsLeading);
        isAssumed &= leader is null;
        return new(nodes)
        {
            HasLeader = isAssumed || leader is not null ? Fact.Yes : reports.Count == nodes.Count ? Fact.No : Fact.Unknown,
            IsChangingAcceptors = isAssumed ? Fact.No : Fact.Of(leader?.Proposer!.ChangesAcceptors),
            CriticalLinks = RollingRules.ListCriticalLinks(leader),
            IsPartnerAway = reports.Exists(report => report.Replica?.State == NodeReplica.PartnerAway),
        };
    }

    private static TimeSpan TimeSince(Dictionary<string, long> moments, string node) =>
        moments.TryGetValue(node, out var moment) ? Stopwatch.GetElapsedTime(moment) : TimeSpan.MaxValue;

    private static Fact FindWhetherItVotes(NodeReport? report) => report switch
    {
        { Acceptor.DiskState: "Active", Condition: not ("Quarantined" or "Removed") } => Fact.Yes,
        { Acceptor: null or { DiskState: "Blank" } } => Fact.No,
        _ => Fact.Unknown,
    };

    private RollingNode AddReport(RollingNode node, NodeReport? report)
    {
        if (report is not { Ready: true })
        {
            lastUnready[node.Name] = Stopwatch.GetTimestamp();
        }

        var uptime = TimeSpan.FromMilliseconds(report?.UptimeMilliseconds ?? 0);
        var sinceUnready = TimeSince(lastUnready, node.Name);
        return node with
        {
            IsReady = Fact.Of(report?.Ready),
            Votes = FindWhetherItVotes(report),
            IsLeader = report is { IsLeading: true },
            ReadyFor = uptime < sinceUnready ? uptime : sinceUnready,
        };
    }
}
