using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Gives <see cref="RollingRules"/> the facts of a cluster on Kubernetes. The rules that replace outdated pods use it.</summary>
internal static class NodeDisruption
{
    public static RollingRules RulesFor(ClusterView view) => new([.. view.Nodes.Select(node => Describe(view, node))])
    {
        IsFormed = view.IsFormed ? Fact.Yes : view.MayBeFormed ? Fact.Unknown : Fact.No,
        HasLeader = view.Leader is not null ? Fact.Yes
            : view.OfRole(NodeNames.Proposer).Any(node => node is { IsRunning: true, IsResponding: false }) ? Fact.Unknown
            : Fact.No,
        IsChangingAcceptors = view.Membership.IsChanging,
        WillGrow = view.Membership.Layout.Wanted.Count > view.Membership.Layout.Members.Count,
        CriticalLinks = RollingRules.ListCriticalLinks(view.Leader?.Report),
        IsPartnerAway = view.Replica.Report?.State == NodeReplica.PartnerAway,
    };

    public static NodeView NodeOf(this ClusterView view, RollingNode node) => view.Nodes.First(it => it.Identity.Name == node.Name);

    /// <summary>Whether an update has stopped the node while it was serving, according to the status.</summary>
    public static bool WasStopped(ClusterView view, NodeView node) =>
        view.Cluster.Status.Members.Any(member => member.Id == node.Identity.Name && member.Restarting == true);

    private static RollingNode Describe(ClusterView view, NodeView node) => new(node.Identity.Name, node.Identity.Role)
    {
        Roles = node.Identity.Roles,
        IsMember = node.IsMember,
        IsOutdated = node.IsOutdated,
        Runs = node.Runs,

        // Kubernetes calls the pods of a dead host Ready for most of a minute.
        IsReady = !node.IsReady ? Fact.No : node.IsResponding ? Fact.Yes : Fact.Unknown,
        Votes = node.Votes,
        IsLeader = node == view.Leader,
        ReadyFor = view.Now - (node.LastTransition ?? view.Now),
        HasFailed = HasFailed(view, node),
        IsExcused = HasFailed(view, node) && !MayHaveBadTemplate(view, node),
    };

    // Its disk is lost, or it was not ready for longer than a start may take. A missing pod does not count, because its StatefulSet will
    // create it.
    private static bool HasFailed(ClusterView view, NodeView node) =>
        (!node.IsReady || !node.IsResponding)
        && ((node.Identity.IsAcceptor && node.HasLostDisk)
            || (node.Pod is not null && view.Now >= view.UnreadySinceOf(node) + PlannedWait.ProgressDeadline));

    // The new template is not the cause if the node does not run it, has lost its disk, or was already down when it was replaced.
    private static bool MayHaveBadTemplate(ClusterView view, NodeView node) =>
        node is { HasDesiredTemplate: true, IsPodReady: false } && !(node.Identity.IsAcceptor && node.HasLostDisk)
        && (WasStopped(view, node) || !WasReplacedOutOfTurn(view, node));

    private static bool WasReplacedOutOfTurn(ClusterView view, NodeView node) => view.Nodes
        .Where(other => other.IsMember)
        .OrderBy(other => RollingRules.RankOf(other.Identity.Role, other == view.Leader))
        .TakeWhile(other => other != node)
        .Any(other => other.IsOutdated || other.CreatedAt > node.CreatedAt);
}
