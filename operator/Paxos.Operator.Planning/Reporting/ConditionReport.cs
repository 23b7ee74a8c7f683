using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>
/// Builds the conditions of the status. Ready, QuorumAvailable and Degraded always exist, and CertificatesValid with TLS; Reconciling,
/// Stalled, Paused and Advice only while they are true. A wait is something that the plan is waiting for, with a deadline.
/// </summary>
public static class ConditionReport
{
    /// <summary>The cluster is as the spec says.</summary>
    public const string Ready = "Ready";

    /// <summary>A change is in progress.</summary>
    public const string Reconciling = "Reconciling";

    /// <summary>A person has to act.</summary>
    public const string Stalled = "Stalled";

    /// <summary>The cluster accepts writes. Unknown while too few of the nodes that are ready respond to the operator.</summary>
    public const string QuorumAvailable = "QuorumAvailable";

    /// <summary>Something is broken, though the cluster may still work.</summary>
    public const string Degraded = "Degraded";

    /// <summary>Every node has certificates that are not close to expiry. During a renewal, the reason names its step.</summary>
    public const string CertificatesValid = "CertificatesValid";

    /// <summary>The operator makes no changes.</summary>
    public const string Paused = "Paused";

    /// <summary>The spec has warnings, or somebody else reverts a field. Nothing is broken.</summary>
    public const string Advice = "Advice";

    private const string Unknown = "Unknown";

    /// <summary>Keeps the message of a condition to a few sentences.</summary>
    private const int WaitsShownMax = 3;

    /// <summary>Whether a condition reports neither a problem nor a change. Advice is neither.</summary>
    public static bool IsAsExpected(StatusCondition condition) => condition.Type switch
    {
        Advice => true,
        PromotedCondition.Type => !PromotedCondition.IsOpen(condition) && condition.Reason != PromotedCondition.Failed,
        ArchiveConditions.Healthy or ArchiveConditions.Verified or ReplicaConditions.Healthy => condition.Status != "False",
        Ready or QuorumAvailable or CertificatesValid => condition.Status == "True",
        _ => condition.Status == "False",
    };

    /// <summary>Whether a condition needs a person. A change in progress does not.</summary>
    public static bool NeedsAction(StatusCondition condition) => condition.Type == PromotedCondition.Type
        ? condition.Reason is PromotedCondition.Failed or PromotedCondition.StopEtcd
        : !IsAsExpected(condition) && condition is not { Type: CertificatesValid, Reason: Reasons.CertificatesPending }
        && condition.Type is Stalled or Degraded or QuorumAvailable or Paused or CertificatesValid
            or ArchiveConditions.Healthy or ArchiveConditions.Verified or ArchiveConditions.BootstrapIgnored or ReplicaConditions.Healthy;

    /// <summary>The conditions without one that only repeats Promoted for programs.</summary>
    public static IEnumerable<StatusCondition> ListForPeople(ClusterStatus status) => status.Conditions
        .Where(it => it.Type is not (Reconciling or Stalled) || it.Reason != status.Find(PromotedCondition.Type)?.Reason);

    internal static IReadOnlyList<StatusCondition> Build(ClusterView view, Plan plan)
    {
        var conditions = new ConditionList(view.Cluster.Status.Conditions, view.Cluster.Metadata.Generation, view.Now);
        var overdue = plan.Waits.Where(wait => wait.IsOverdue(view.Now)).ToList();
        var availability = Availability.Of(view);
        AddReady(conditions, view, plan, availability);
        conditions.Add(
            QuorumAvailable,
            availability.AcceptsWrites?.ToString() ?? Unknown,
            availability.Reason,
            availability.AcceptsWrites is null ? availability.Message : ServiceSummary.PrependTo(view, availability.Message));
        AddDegraded(conditions, view, plan, availability);
        if (plan.Certificates is { } certificates)
        {
            conditions.Add(CertificatesValid, certificates.IsValid, certificates.Reason, certificates.Message);
        }

        ArchiveConditions.AddTo(conditions, view);
        ReplicaConditions.AddTo(conditions, view);
        if (overdue.Count > 0)
        {
            conditions.Add(Stalled, true, overdue[0].Reason, Summarize(overdue, ""));
        }
        else if (plan.Promoted is { Reason: PromotedCondition.Failed } failed)
        {
            // Flux and Helm read no condition of our own, and would count the switchover as done.
            conditions.Add(Stalled, true, failed.Reason, failed.Message);
        }
        else if (plan.Promoted is { } open && PromotedCondition.IsOpen(open))
        {
            conditions.Add(Reconciling, true, open.Reason, open.Message);
        }
        else if (!plan.IsSettled && !view.Cluster.Spec.Paused)
        {
            // Events are deduplicated by reason. Use a generic reason here, so that this event does not overwrite the action's own.
            var reason = plan.Actions switch
            {
                [AcceptorAction, ..] => Reasons.AcceptorsChanging,
                [ChangeAccess or ChangeQuotas or WriteSecret, ..] => Reasons.ChangesPending,
                [var next, ..] => next.Reason,
                _ => plan.Waits[0].Reason,
            };
            conditions.Add(Reconciling, true, reason, DescribeProgress(plan));
        }

        if (view.Cluster.Spec.Paused)
        {
            conditions.Add(Paused, true, Reasons.SpecPaused,
                $"spec.paused is true, so nothing is changed. {plan.Withheld.Count} changes are pending.");
        }

        AddAdvice(conditions, view, plan);
        return conditions.All;
    }

    internal static IReadOnlyList<StatusCondition> BuildRejected(PaxosCluster cluster, IReadOnlyList<Finding> errors, DateTimeOffset now)
    {
        var conditions = new ConditionList(cluster.Status.Conditions, cluster.Metadata.Generation, now);
        var text = string.Join(" ", errors.Take(WaitsShownMax).Select(error => error.Text));
        conditions.Add(Ready, false, Reasons.SpecRefused, text);

        // The nodes are not queried meanwhile, so what was last seen may have become wrong.
        foreach (var previousCondition in cluster.Status.Conditions.Where(condition =>
            condition.Type is QuorumAvailable or Degraded or ArchiveConditions.Healthy or ArchiveConditions.Verified
                or ReplicaConditions.Healthy))
        {
            var reason = previousCondition.Reason == Reasons.NotFormed ? previousCondition.Reason : Reasons.SpecRefused;
            conditions.Add(previousCondition.Type, Unknown, reason, "The operator does not query the nodes until the spec is corrected.");
        }

        conditions.Add(Stalled, true, Reasons.SpecRefused, $"Nothing is changed until the spec is corrected: {text}");

        // Without the record of the last switchover, correcting the spec would start another.
        return [.. conditions.All, .. cluster.Status.Conditions.Where(condition => condition.Type == PromotedCondition.Type)];
    }

    private static void AddReady(ConditionList conditions, ClusterView view, Plan plan, Availability availability)
    {
        var unready = view.Nodes.Count(node => !view.CountsAsReady(node));
        var unresponsive = view.Nodes.Count(node => !node.IsResponding);
        var isReady = unready + unresponsive == 0 && availability.AcceptsWrites == true && plan.IsSettled && plan.Withheld.Count == 0
            && !view.Nodes.Any(node => node.IsOutdated);
        if (isReady && ReplicaConditions.FindLackOfPrimary(view) is { } lack)
        {
            conditions.Add(Ready, false, Reasons.NoPrimary, lack);
        }
        else if (isReady)
        {
            conditions.Add(Ready, true, Reasons.AllNodesReady, ServiceSummary.PrependTo(view,
                $"All {view.Nodes.Count} nodes are ready, and {view.Leader!.Identity.Name} leads."));
        }
        else if (unready > 0)
        {
            conditions.Add(Ready, false, Reasons.NodesNotReady, ServiceSummary.PrependTo(view, Summarize(plan.Waits,
                $"{unready} of {view.Nodes.Count} nodes are not ready.")));
        }
        else if (unresponsive > 0)
        {
            conditions.Add(Ready, Unknown, Reasons.NodeNotHeard, ServiceSummary.PrependTo(view,
                $"All pods are Ready, but {unresponsive} of {view.Nodes.Count} do not respond to the operator. "
                    + Availability.NetworkAdvice));
        }
        else if (ServiceRule.FindReason(view) is { } reason)
        {
            conditions.Add(Ready, false, reason, ServiceSummary.PrependTo(view, $"All {view.Nodes.Count} nodes are running."));
        }
        else
        {
            conditions.Add(Ready, false, Reasons.ChangesPending, ServiceSummary.PrependTo(view, DescribeProgress(plan)));
        }
    }

    private static void AddDegraded(ConditionList conditions, ClusterView view, Plan plan, Availability availability)
    {
        var degraded = plan.Waits.Where(wait => wait.IsDegraded || wait.IsOverdue(view.Now)).OrderBy(wait => !wait.IsDegraded).ToList();
        if (availability is { AcceptsWrites: false, Reason: not Reasons.NotFormed })
        {
            AddOutage(conditions, view, plan, availability);
        }
        else if (degraded is [var worst, ..])
        {
            conditions.Add(Degraded, true, worst.Reason, Summarize(degraded, ""));
        }
        else if (view.Recovery is { IsRestored: false })
        {
            conditions.Add(Degraded, true, Reasons.Recovering, RecoveryReport.Build(view, plan)!.Message);
        }
        else if (availability.AcceptsWrites is null)
        {
            conditions.Add(Degraded, Unknown, availability.Reason, availability.Message);
        }
        else if (ServiceRule.FindBrokenLink(view) is { } link)
        {
            conditions.Add(Degraded, true, Reasons.LinkDown, link);
        }
        else if ((ReplicaConditions.FindFailure(view) ?? ArchiveConditions.FindFailure(view)) is { } failure)
        {
            conditions.Add(Degraded, true, failure.Reason, failure.Message);
        }
        else
        {
            var message = availability.AcceptsWrites == true ? "No problems were found." : "The cluster is starting.";
            conditions.Add(Degraded, false, Reasons.AllNodesWell, message);
        }
    }

    // In an outage every node becomes unready, so report only the waits of the nodes that caused it.
    private static void AddOutage(ConditionList conditions, ClusterView view, Plan plan, Availability outage)
    {
        var causes = plan.Waits.Where(wait => outage.Missing.Any(node => node.Identity.Name == wait.Subject))
            .OrderBy(wait => wait.Reason != outage.Reason)
            .ThenBy(wait => !wait.IsDegraded)
            .ToList();
        if (outage.Reason is Reasons.QuorumLost or Reasons.OutOfMemory)
        {
            // The disk of a node that ran out of memory is intact.
            var rescue = outage.Reason == Reasons.QuorumLost ? RecoveryReport.Advise(view) : "";
            conditions.Add(Degraded, true, outage.Reason,
                $"The quorum is lost: writes fail until enough acceptors are back. {Summarize(causes, outage.Message)}{rescue}");
            return;
        }

        var reason = causes is [{ IsDegraded: true } failure, ..] ? failure.Reason : outage.Reason;
        conditions.Add(Degraded, true, reason, ServiceSummary.PrependTo(view, Summarize(causes, outage.Message)));
    }

    private static IEnumerable<PlannedAdvice> AdviseOnHosts(ClusterView view)
    {
        var hint = view.Cluster.Spec.Backup?.Destination.Volume is { } volume
            ? $" The claim {volume.ClaimName} forces all learners onto one host unless it is ReadWriteMany."
            : "";
        return NodeNames.AllRoles.Where(NodeNames.HasDisk)
            .Select(role => HostTolerance.Of(view, role))
            .Where(hosts => hosts is { MayFail: 0, Sharing: not null })
            .Take(1)
            .Select(hosts => new PlannedAdvice(Reasons.HostShared, $"{hosts.Sharing}, so losing that host stops the cluster.{hint}"));
    }

    // The warnings of the spec come last, because they were known when it was applied.
    private static void AddAdvice(ConditionList conditions, ClusterView view, Plan plan)
    {
        var cluster = view.Cluster;
        var observed = plan.Advice.Take(WaitsShownMax).Concat(AdviseOnHosts(view)).Concat(ReplicaConditions.Advise(view)).ToList();
        var advice = observed.ConvertAll(item => item.Message);
        advice.AddRange(ClusterRules.Check(cluster)
            .Where(finding => finding.Severity == Severity.Warning)
            .Select(finding => finding.Text));
        var proposers = view.OfRole(NodeNames.Proposer).Select(node => node.Identity.Name).ToList();
        advice.AddRange(cluster.Spec.PreferredLeaders
            .Where(name => !NodeSettings.WithSuccessors(cluster.Spec, [name]).Intersect(proposers).Any())
            .Select(name => $"spec.preferredLeaders lists {name}, which was removed without a successor."));
        advice.AddRange(cluster.Security!.Kept.Select(section =>
            $"{section} is left out, so what it last had applies, as status.security.record shows. Put it back to change that."));
        if (cluster.Spec is { Insecure: true, IsOpen: false })
        {
            advice.Add("spec.insecure has no effect while the cluster has users. Remove it, or set spec.auth.enabled: false.");
        }

        if (cluster.Spec.Tls.ValidityDays > CertificateTimes.DaysMax)
        {
            advice.Add($"spec.tls.validityDays counts as {CertificateTimes.DaysMax} on Kubernetes, where certificates are renewed.");
        }

        if (cluster.Spec.Publish.WebFrom is not null || cluster.Spec.Publish.ClientFrom is not null)
        {
            advice.Add("spec.publish has no effect on Kubernetes. Use spec.clients.service to expose the cluster.");
        }

        if (advice.Count > 0)
        {
            conditions.Add(Advice, true, observed is [var first, ..] ? first.Reason : Reasons.SpecAdvice, string.Join(" ", advice));
        }
    }

    private static string DescribeProgress(Plan plan)
    {
        var texts = plan.Actions.Take(WaitsShownMax).Select(action => $"{action.Reason}: {action.Subject}.").ToList();
        return texts.Count > 0 && !plan.HasFailed ? string.Join(" ", texts) : Summarize(plan.Waits, "Changes are pending.");
    }

    private static string Summarize(IReadOnlyList<PlannedWait> waits, string fallback)
    {
        var shown = string.Join(" ", waits.Take(WaitsShownMax).Select(wait => wait.Message));
        var more = waits.Count > WaitsShownMax
            ? $" And {waits.Count - WaitsShownMax} more."
            : "";
        return waits.Count == 0 ? fallback : shown + more;
    }
}

/// <summary>Collects conditions. A condition with an unchanged status keeps its transition time.</summary>
internal sealed class ConditionList(IReadOnlyList<StatusCondition> previous, long generation, DateTimeOffset now)
{
    private readonly List<StatusCondition> all = [];

    public IReadOnlyList<StatusCondition> All => all;

    public void Add(string type, bool isTrue, string reason, string message) => Add(type, isTrue ? "True" : "False", reason, message);

    public void Add(string type, string status, string reason, string message)
    {
        var before = previous.FirstOrDefault(condition => condition.Type == type);
        all.Add(new StatusCondition
        {
            Type = type,
            Status = status,
            Reason = reason,
            Message = message,
            ObservedGeneration = generation,
            LastTransitionTime = before?.Status == status ? before.LastTransitionTime : now,
        });
    }
}
