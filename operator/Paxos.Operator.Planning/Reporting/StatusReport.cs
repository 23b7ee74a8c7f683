using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>Builds the status of a PaxosCluster from its desired and observed state (the view) and the reconciliation plan.</summary>
public static class StatusReport
{
    private const string StalledPhase = "Stalled";

    /// <summary>The limit of the list in the schema.</summary>
    private const int RetiredClaimsMax = 32;

    public static ClusterStatus Build(ClusterView view, Plan plan)
    {
        if (RecoveryRule.IsStopping(view))
        {
            return RecoveryReport.BuildStopping(view, plan).WithPromoted(plan.Promoted);
        }

        var cluster = view.Cluster;
        var conditions = ConditionReport.Build(view, plan);
        var reports = view.Nodes.Select(node => node.Report).OfType<NodeReport>().ToList();
        return NodeAdvice.Rewrite(view, new ClusterStatus
        {
            ObservedGeneration = cluster.Metadata.Generation,
            Phase = ChoosePhase(view, plan, conditions),
            ClusterId = cluster.Status.ClusterId ?? view.ClusterId,
            Timeline = ArchiveConditions.FindTimeline(view),
            Backup = ArchiveConditions.BuildStatus(view),
            Restore = view.Restore is { } restore ? restore with { NewSecrets = CredentialRule.ListNew(view) } : null,
            Defaults = cluster.Status.Defaults,
            Security = RecordedDefaults.ToStatus(view),
            Recovery = RecoveryReport.Build(view, plan),
            Replica = ReplicaConditions.BuildStatus(view),
            Partner = PartnerRule.BuildStatus(view),
            Initialized = view.IsFormed ? true : null,
            Epoch = reports.Count == 0 ? cluster.Status.Epoch : reports.Max(report => report.Epoch),
            Leader = view.Leader is { } leader
                ? new LeaderStatus { Name = leader.Identity.Name, Ballot = leader.Report!.Proposer!.Ballot }
                : null,
            Version = BuildVersion(view, reports),
            ClusterVersion = VersionChange.Highest([cluster.Status.ClusterVersion, view.ReportedClusterVersion]),
            Acceptors = BuildAcceptors(view, plan),
            Proposers = WithCounts(new RoleStatus(), view, NodeNames.Proposer),
            Learners = BuildLearners(view),
            Clients = WithCounts(new RoleStatus(), view, NodeNames.Client),
            Members = [.. view.Nodes.Select(node => MemberReport.Build(view, plan, node))],
            Rollout = BuildRollout(view, plan),
            RequestedStep = plan.HasFailed ? null : StuckStepRule.FindStep(plan.Actions)?.Subject,
            FailingSince = plan.HasFailed ? cluster.Status.FailingSince ?? view.Now : null,
            Service = ServiceSummary.Find(view),
            Endpoints = new EndpointsStatus { Client = ObjectNames.ClientEndpoint(cluster) },
            Conditions = conditions,
        }).WithPromoted(plan.Promoted);
    }

    /// <summary>Builds the status of an invalid resource. The operator changes nothing until it is corrected.</summary>
    public static ClusterStatus BuildRejected(
        PaxosCluster cluster, IReadOnlyList<Finding> errors, DateTimeOffset now) => cluster.Status with
        {
            ObservedGeneration = cluster.Metadata.Generation,
            Phase = StalledPhase,
            RequestedStep = null,
            FailingSince = null,
            Service = null,
            Conditions = ConditionReport.BuildRejected(cluster, errors, now),
        };

    private static VersionStatus BuildVersion(ClusterView view, List<NodeReport> reports)
    {
        var versions = reports.Select(report => report.Version).Distinct(StringComparer.Ordinal).ToList();
        return new VersionStatus
        {
            Current = reports.Count == view.Nodes.Count && versions is [var only] ? only : null,
            Target = view.Cluster.Spec.Version,
        };
    }

    private static AcceptorsStatus BuildAcceptors(ClusterView view, Plan plan)
    {
        var voting = view.Acceptors.Count(node => node.IsVoting);
        return WithCounts(new AcceptorsStatus(), view, NodeNames.Acceptor) with
        {
            Voting = voting,
            Claimed = LargestClaimSize(view, NodeNames.Acceptor),
            Granted = GrantedSize(view, NodeNames.Acceptor, view.Cluster.Status.Acceptors?.Granted),
            FaultTolerance = HostTolerance.Of(view, NodeNames.Acceptor).MayFail,
            Change = BuildChange(view, plan),
            RetiredClaims = ListRetired(view, view.Membership.Objects.Claims.Select(claim => claim.Claim)),
        };
    }

    // Lists the PVCs that are labelled as no longer needed. Lists nothing while no learner is known to have a complete copy of the store,
    // because a retired disk may then hold the last copy.
    private static List<string>? ListRetired(ClusterView view, IEnumerable<V1PersistentVolumeClaim> claims)
    {
        var retired = claims.Where(claim => claim.GetLabel(ObjectMetadata.RetiredLabel) is not null).Take(RetiredClaimsMax).ToList();
        return retired.Count == 0 || StoreCopies.CountWithout(view, node: null) == 0 ? null : retired.ConvertAll(claim => claim.Name());
    }

    private static AcceptorChangeStatus? BuildChange(ClusterView view, Plan plan) =>
        view.Membership.CanChange && plan.Waits.FirstOrDefault(wait => wait.Subject == AcceptorChangeRule.Subject) is { } wait
            ? new AcceptorChangeStatus
            {
                Phase = view.Membership.Report?.IsComplete != false && AcceptorChangeRule.IsDue(view)
                    ? "Preparing"
                    : (view.Membership.Report?.Phase ?? ChangePhase.Started).ToString(),
                Target = [.. view.Membership.Layout.Wanted.Select(AcceptorNumbers.NameOf)],
                Waiting = wait.Message,
            }
            : null;

    private static LearnersStatus BuildLearners(ClusterView view)
    {
        var lags = view.OfRole(NodeNames.Learner).Where(node => node.IsReady).Select(node => MemberReport.LagOf(view, node)).ToList();
        return WithCounts(new LearnersStatus(), view, NodeNames.Learner) with
        {
            LagMax = lags.Max(),
            Claimed = LargestClaimSize(view, NodeNames.Learner),
            Granted = GrantedSize(view, NodeNames.Learner, view.Cluster.Status.Learners?.Granted),
            RetiredClaims = ListRetired(view, RetirementRule.FormerLearners(view).Select(former => former.Claim)),
            Selector = $"{ClusterLabels.Cluster}={view.Cluster.Metadata.Name},"
                + $"{ClusterLabels.Role}={NodeNames.PodRoleOf(view.Cluster.Spec, NodeNames.Learner)}",
        };
    }

    private static string? LargestClaimSize(ClusterView view, string role) => view.OfRole(role)
        .Select(node => node.Claim?.Spec?.Resources?.Requests?.TryGetValue("storage", out var size) == true ? size : null)
        .OfType<ResourceQuantity>()
        .MaxBy(size => size.ToDecimal())?.ToString();

    // The last size of the spec that all volumes have reached. They may be larger, and a claim without a volume has been granted nothing.
    private static string GrantedSize(ClusterView view, string role, string? previous)
    {
        var nodes = view.OfRole(role).Where(node => node.Claim is { } claim && Claims.CapacityOf(claim) is not null).ToList();
        if (nodes.Select(node => Claims.CapacityOf(node.Claim!)).MinBy(capacity => capacity!.ToDecimal()) is not { } smallest)
        {
            return "0";
        }

        var size = Claims.SizeOf(view.Cluster, nodes[0].Identity);
        return smallest.ToDecimal() >= size.Value ? size.Text : previous ?? smallest.ToString();
    }

    // Current includes pods that are not ready: an autoscaler multiplies it, and would otherwise request too few learners.
    private static T WithCounts<T>(T status, ClusterView view, string role)
        where T : RoleStatus
    {
        var nodes = view.OfRole(role).ToList();
        var desired = NodeNames.CountOf(view.Cluster.Spec, role);
        var ready = nodes.Count(view.CountsAsReady);
        return status with
        {
            Desired = desired,
            Current = view.Observed.PodsOf(view.Cluster, role).Count(pod => pod.Metadata.DeletionTimestamp is null),
            Ready = ready,
            Updated = nodes.Count(node => node.HasDesiredTemplate),
            Summary = $"{ready}/{desired}",
        };
    }

    private static RolloutStatus? BuildRollout(ClusterView view, Plan plan)
    {
        var outdated = view.Nodes.Where(node => node.IsOutdated).ToList();
        return outdated.Count == 0 ? null : new RolloutStatus
        {
            Updated = view.Nodes.Count - outdated.Count,
            Total = view.Nodes.Count,
            Reasons = [.. outdated.Select(PodReplacement.ReasonOf).Distinct(StringComparer.Ordinal)],
            Waiting = plan.Waits.Count == 0 ? null : plan.Waits[0].Message,
        };
    }

    /// <summary>Returns the most urgent of the phases that apply: the state in one word, for people only.</summary>
    private static string ChoosePhase(ClusterView view, Plan plan, IReadOnlyList<StatusCondition> conditions)
    {
        bool IsTrue(string type) => conditions.Any(condition => condition.Type == type && condition.Status == "True");

        var quorum = conditions.First(condition => condition.Type == ConditionReport.QuorumAvailable);
        (string Name, bool Applies)[] phases =
        [
            ("Deleting", view.Cluster.Metadata.DeletionTimestamp is not null),
            ("Paused", view.Cluster.Spec.Paused),
            (StalledPhase, IsTrue(ConditionReport.Stalled)),
            (Reasons.Recovering, view.Recovery is { IsRestored: false }),
            ("Forming", quorum.Reason == Reasons.NotFormed),
            ("QuorumLost", quorum.Reason is Reasons.QuorumLost or Reasons.OutOfMemory),
            ("NotHeard", quorum.Reason == Reasons.NodeNotHeard),
            ("Degraded", IsTrue(ConditionReport.Degraded)),
            (view.Replica.MayBeReadOnly ? "Replica" : "Ready", IsTrue(ConditionReport.Ready)),
            ("ChangingAcceptors", BuildChange(view, plan) is not null),
            ("Rolling", view.Nodes.Any(node => node.IsOutdated) || plan.Actions.OfType<DeletePod>().Any()),
        ];
        return phases.FirstOrDefault(phase => phase.Applies).Name ?? "Reconciling";
    }
}

/// <summary>Builds the entry of a node in the status.</summary>
internal static class MemberReport
{
    public static MemberStatus Build(ClusterView view, Plan plan, NodeView node) => new()
    {
        Id = node.Identity.Name,
        Role = node.Identity.Role,
        Pod = node.Identity.Pod,
        Node = node.Pod?.Spec?.NodeName,
        Claim = node.Identity.Claim,
        ClaimUid = node.Claim?.Metadata.Uid,
        DiskId = DiskIdOf(node.Report),
        State = StateOf(node),
        Reason = string.IsNullOrEmpty(node.Report?.Reason) ? null : node.Report.Reason,
        Ready = view.CountsAsReady(node),
        Updated = node.IsUpdated,
        Restarting = RollingUpdateRule.IsRestarting(view, plan, node) ? true : null,
        Version = node.Report?.Version,
        Lag = LagOf(view, node),
        SilentSince = node.Identity.IsAcceptor ? view.Membership.SilentSince(node.Identity.Number) : null,
        UnreadySince = node is { IsPodReady: true, Report: null or { Ready: false } } ? view.UnreadySinceOf(node) : null,
    };

    /// <summary>
    /// Returns how many slots a learner has not applied, up to the highest that any node knows to be chosen; null if the learner does not
    /// respond.
    /// </summary>
    public static long? LagOf(ClusterView view, NodeView node) => node.Report?.Learner is { } learner
        ? Math.Max(0, view.Nodes.Max(other => other.Report?.ChosenSlot ?? 0) - learner.AppliedTo)
        : null;

    private static string? DiskIdOf(NodeReport? report) =>
        (report?.Acceptor?.DiskId ?? report?.Learner?.DiskId) is { Length: > 0 } id ? id : null;

    private static string StateOf(NodeView node) => node switch
    {
        { Pod: null } => "Missing",
        { IsTerminating: true } => "Terminating",
        { IsRunning: false } => node.Waiting?.Reason ?? node.Pod!.Status?.Phase ?? "Pending",
        { Report: null } => "NotHeard",
        _ => node.Report!.Condition,
    };
}
