using Paxos.Api.Status;
using Paxos.Deployment.Nodes;

namespace Paxos.Deployment.Changing;

/// <summary>
/// Decides which node of a cluster may be stopped for an update, on any platform. Nodes that do not run are replaced at once. The others go
/// one at a time: learners, acceptors, standby proposers, the leader after a transfer of its leadership, client nodes. The rules have no
/// state, so an update that was interrupted continues where it stopped.
/// </summary>
public sealed record RollingRules(IReadOnlyList<RollingNode> Nodes)
{
    /// <summary>How long a node must have been ready before the update continues, in case it fails right after starting.</summary>
    public static readonly TimeSpan ReadyTimeMin = TimeSpan.FromSeconds(10);

    private static readonly string[] RoleOrder = [NodeNames.Learner, NodeNames.Acceptor, NodeNames.Proposer, NodeNames.Client];

    /// <summary>Before the cluster has formed, no acceptor has votes to lose.</summary>
    public Fact IsFormed { get; init; }

    public Fact HasLeader { get; init; }

    /// <summary>Whether the cluster is between two sets of acceptors, and needs a quorum of both.</summary>
    public Fact IsChangingAcceptors { get; init; }

    /// <summary>Whether more acceptors are about to join.</summary>
    public bool WillGrow { get; init; }

    /// <summary>The two ends of each link that is down, if the cluster has no spare because of them.</summary>
    public IReadOnlyList<string[]> CriticalLinks { get; init; } = [];

    /// <summary>Whether the cluster is a primary that does not hear its standby.</summary>
    public bool IsPartnerAway { get; init; }

    /// <summary>The members that the update waits for.</summary>
    public IEnumerable<RollingNode> Awaited => Nodes.Where(node => node is { IsMember: true, IsReady.IsYes: false, IsExcused: false });

    /// <summary>The outdated nodes that do no work. They need not wait for others: two of them would wait for each other.</summary>
    public IEnumerable<RollingNode> Stopped => InOrder(Nodes).Where(node => node is { IsOutdated: true, Runs.IsNo: true });

    /// <summary>The outdated members, in the order of the update.</summary>
    public IEnumerable<RollingNode> Outdated => InOrder(Nodes).Where(node => node is { IsOutdated: true, IsMember: true });

    /// <summary>The proposer that takes over from the leader, and need not restart itself; null if there is none.</summary>
    public RollingNode? NextLeader => Nodes.FirstOrDefault(node => node.Roles.Contains(NodeNames.Proposer)
        && node is { IsLeader: false, IsOutdated: false, IsReady.IsYes: true });

    /// <summary>Returns a node's place in the order of the update.</summary>
    public static (int Role, bool IsLeader) RankOf(string role, bool isLeader) => (Array.IndexOf(RoleOrder, role), isLeader);

    /// <summary>Returns <see cref="CriticalLinks"/> from the leader's status.</summary>
    public static IReadOnlyList<string[]> ListCriticalLinks(NodeReport? leader) =>
        leader is { Service.MayFail: 0, Health.BrokenLinks: var links } ? links : [];

    /// <summary>Returns why no node that works may be stopped now; null if the update goes on.</summary>
    public RollingPause? FindPause()
    {
        if (Awaited.FirstOrDefault() is { } awaited)
        {
            return new(PauseCause.NotReady, awaited);
        }

        if (!HasLeader.IsYes)
        {
            return new(PauseCause.NoLeader);
        }

        if (!IsChangingAcceptors.IsNo)
        {
            return new(PauseCause.AcceptorsChanging);
        }

        return Nodes.FirstOrDefault(node => !node.IsReady.IsNo && node.ReadyFor < ReadyTimeMin) is { } fresh
            ? new(PauseCause.Settling, fresh)
            : null;
    }

    /// <summary>Returns why the cluster cannot do without a node that runs; null if it can.</summary>
    public StopObstacle? FindObstacle(RollingNode node)
    {
        // The two ends of a broken link may depend on this node, although all three are ready.
        if (!node.IsReady.IsNo && CriticalLinks.FirstOrDefault(ends => !ends.Contains(node.Name)) is [var one, var other])
        {
            return new(StopCause.LinkDown,
                $"The link between {one} and {other} is down. {node.Name} is replaced when it works again.");
        }

        // Any other node that runs tells the new one that the cluster was not down.
        if (!node.IsReady.IsNo && IsPartnerAway && Nodes is [_])
        {
            return new(StopCause.PartnerAway,
                $"{node.Name} is the only node, and would refuse writes after a restart until it hears its partner.");
        }

        if (node.Roles.All(role => role == NodeNames.Acceptor ? HasQuorumWithout(node) : HasAnother(node, role)))
        {
            return null;
        }

        return node.IsAcceptor
            ? new(StopCause.NoQuorum, $"{node.Name} cannot be replaced yet: the other voting acceptors would not be a quorum.")
            : new(StopCause.NoOtherReady, $"{node.Name} cannot be replaced yet: no other {node.Role} is ready.");
    }

    private static IEnumerable<RollingNode> InOrder(IEnumerable<RollingNode> nodes) =>
        nodes.OrderBy(node => RankOf(node.Role, node.IsLeader));

    private List<RollingNode> ListOthers(RollingNode node, string role) =>
        [.. Nodes.Where(other => other.Name != node.Name && other.IsMember && other.Roles.Contains(role))];

    private bool HasAnother(RollingNode node, string role) =>
        node.IsReady.IsNo || ListOthers(node, role) is var others && (others is [] || others.Exists(other => other.IsReady.IsYes));

    private bool HasQuorumWithout(RollingNode node)
    {
        // Without a leader nobody tells whether a change is under way, and the restart may be what brings a leader back.
        if (IsChangingAcceptors.IsYes || (IsChangingAcceptors.IsUnknown && HasLeader.IsYes))
        {
            return false;
        }

        if (node.Votes.IsNo || IsFormed.IsNo)
        {
            return true;
        }

        var others = ListOthers(node, NodeNames.Acceptor);
        var members = others.Count + (node.IsMember ? 1 : 0);

        // With one or two acceptors any restart loses the quorum. Whoever starts the update accepts that, unless more are about to join.
        if (others.Count <= 1)
        {
            return others.TrueForAll(other => other.Votes.IsYes) && (node.IsReady.IsNo || !WillGrow);
        }

        // Two are never stopped at once, even if the quorum allows it.
        return others.TrueForAll(other => other.Votes.IsYes || other.HasFailed)
            && others.Count(other => other.Votes.IsYes) >= Quorums.Majority(members);
    }
}

/// <param name="Node">The node that is waited for; null if the cause is the whole cluster's.</param>
public sealed record RollingPause(PauseCause Cause, RollingNode? Node = null);

public enum PauseCause
{
    NotReady,
    NoLeader,
    AcceptorsChanging,

    /// <summary>A node has been ready for less than <see cref="RollingRules.ReadyTimeMin"/>.</summary>
    Settling,
}

/// <param name="Message">The cause in sentences.</param>
public sealed record StopObstacle(StopCause Cause, string Message);

public enum StopCause
{
    LinkDown,
    PartnerAway,
    NoQuorum,
    NoOtherReady,
}
