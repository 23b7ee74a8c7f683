using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Validation;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>
/// Builds the conditions of the status. Ready, QuorumAvailable and Degraded always exist, and CertificatesValid with TLS; Reconciling,
/// Stalled, Paused and Advice only while they are true.
/// </summary>
public static class ConditionReport
{
    /// <summary>The cluster is as the spec says.</summary>
    public const string Ready = "Ready";

    /// <summary>A change is under way.</summary>
    public const string Reconciling = "Reconciling";

    /// <summary>A person has to act.</summary>
    public const string Stalled = "Stalled";

    /// <summary>The cluster accepts writes. Unknown while too few of the nodes that are ready respond to the operator.</summary>
    public const string QuorumAvailable = "QuorumAvailable";

    /// <summary>Something is broken, though the cluster may still work.</summary>
    public const string Degraded = "Degraded";

    /// <summary>Every node has certificates that are not near their end. The reason is the step of a renewal.</summary>
    public const string CertificatesValid = "CertificatesValid";

    /// <summary>The operator makes no changes.</summary>
    public const string Paused = "Paused";

    /// <summary>The spec has warnings, or somebody else reverts a field. Nothing is broken.</summary>
    public const string Advice = "Advice";

    private const string Unknown = "Unknown";

    private const string NetworkAdvice =
        "Let the operator's pods connect to port 8000 of the cluster's pods: check network policies, the service mesh's "
        + "strict mTLS and firewalls. No running pod is replaced until then.";

    /// <summary>The message of a condition has room for a few sentences.</summary>
    private const int WaitsShownMax = 3;

    /// <summary>Whether a condition reports neither a problem nor a change. Advice is neither.</summary>
    public static bool IsAsExpected(StatusCondition condition) =>
        condition.Type is ArchiveConditions.Healthy or ArchiveConditions.Verified ? condition.Status != "False"
        : condition.Type == Advice
            || condition.Status == (condition.Type is Ready or QuorumAvailable or CertificatesValid ? "True" : "False");

    /// <summary>Whether a condition needs a person. A change in progress does not.</summary>
    public static bool NeedsAction(StatusCondition condition) =>
        !IsAsExpected(condition) && condition is not { Type: CertificatesValid, Reason: Reasons.CertificatesPending }
        && condition.Type is Stalled or Degraded or QuorumAvailable or Paused or CertificatesValid
            or ArchiveConditions.Healthy or ArchiveConditions.Verified;

    internal static IReadOnlyList<StatusCondition> Build(ClusterView view, Plan plan)
    {
        var found = new ConditionList(view.Cluster, view.Now);
        var overdue = plan.Waits.Where(wait => wait.IsOverdue(view.Now)).ToList();
        var degraded = plan.Waits.Where(wait => wait.IsDegraded || wait.IsOverdue(view.Now)).ToList();
        AddReady(found, view, plan);
        AddQuorum(found, view);
        AddDegraded(found, view, degraded);
        if (plan.Certificates is { } certificates)
        {
            found.Add(CertificatesValid, certificates.IsValid, certificates.Reason, certificates.Message);
        }

        ArchiveConditions.AddTo(found, view);
        if (overdue.Count > 0)
        {
            found.Add(Stalled, true, overdue[0].Reason, Summarize(overdue, ""));
        }
        else if (!plan.IsSettled && !view.Cluster.Spec.Paused)
        {
            // There is one event for each reason, and that of the condition must not overwrite what a step says.
            var reason = plan.Actions switch
            {
                [AcceptorAction, ..] => Reasons.AcceptorsChanging,
                [ChangeAccess or ChangeQuotas or WriteSecret, ..] => Reasons.ChangesPending,
                [var next, ..] => next.Reason,
                _ => plan.Waits[0].Reason,
            };
            found.Add(Reconciling, true, reason, Progress(plan));
        }

        if (view.Cluster.Spec.Paused)
        {
            found.Add(Paused, true, Reasons.SpecPaused,
                $"spec.paused is true, so nothing is changed. {plan.Withheld.Count} changes are pending.");
        }

        AddAdvice(found, view.Cluster, plan);
        return found.All;
    }

    internal static IReadOnlyList<StatusCondition> BuildRejected(PaxosCluster cluster, IReadOnlyList<Finding> errors, DateTimeOffset now)
    {
        var found = new ConditionList(cluster, now);
        var text = string.Join(" ", errors.Take(WaitsShownMax).Select(error => error.Text));
        found.Add(Ready, false, Reasons.SpecRefused, text);
        string[] types = [QuorumAvailable, Degraded, ArchiveConditions.Healthy, ArchiveConditions.Verified, ArchiveConditions.NotRestored];
        foreach (var kept in types)
        {
            if (cluster.Status.Conditions.FirstOrDefault(condition => condition.Type == kept) is { } known)
            {
                found.Add(kept, known.Status, known.Reason, known.Message);
            }
        }

        found.Add(Stalled, true, Reasons.SpecRefused, $"Nothing is changed until the spec is corrected: {text}");
        return found.All;
    }

    private static void AddReady(ConditionList found, ClusterView view, Plan plan)
    {
        var missing = view.Nodes.Count(node => !node.IsReady);
        var unresponsive = view.Nodes.Count(node => !node.IsResponding);
        var isReady = missing + unresponsive == 0 && view.Leader is not null && plan.IsSettled && plan.Withheld.Count == 0
            && !view.Nodes.Any(node => node.IsOutdated);
        if (isReady)
        {
            found.Add(Ready, true, Reasons.AllNodesReady, ServiceSummary.PrependTo(view,
                $"All {view.Nodes.Count} nodes are ready, and {view.Leader!.Identity.Name} leads."));
        }
        else if (missing > 0)
        {
            found.Add(Ready, false, Reasons.NodesNotReady, ServiceSummary.PrependTo(view, Summarize(plan.Waits,
                $"{missing} of {view.Nodes.Count} nodes are not ready.")));
        }
        else if (unresponsive > 0)
        {
            found.Add(Ready, Unknown, Reasons.NodeNotHeard, ServiceSummary.PrependTo(view,
                $"Kubernetes calls all nodes ready, but {unresponsive} of {view.Nodes.Count} do not respond to the operator. "
                    + NetworkAdvice));
        }
        else if (ServiceRule.FindReason(view) is { } reason)
        {
            found.Add(Ready, false, reason, ServiceSummary.PrependTo(view, $"All {view.Nodes.Count} nodes run."));
        }
        else
        {
            found.Add(Ready, false, Reasons.ChangesPending, ServiceSummary.PrependTo(view, Progress(plan)));
        }
    }

    private static void AddQuorum(ConditionList found, ClusterView view)
    {
        var voting = view.Acceptors.Count(node => node.IsVoting);
        var counts = $"{voting} of {view.Acceptors.Count()} acceptors vote; {view.Majority} are needed";
        if (voting >= view.Majority && view.Leader is not null)
        {
            var refusal = ServiceRule.FindReason(view);
            var reason = refusal is null ? Reasons.QuorumHealthy
                : refusal == Reasons.NotServing && !HadQuorum(view) ? Reasons.NotFormed
                : refusal;
            found.Add(QuorumAvailable, refusal is null, reason, ServiceSummary.PrependTo(view, $"{counts}."));
        }
        else if (voting + CountUnresponsive(view, NodeNames.Acceptor) >= view.Majority
            && (voting < view.Majority || CountUnresponsive(view, NodeNames.Proposer) > 0))
        {
            found.Add(QuorumAvailable, Unknown, Reasons.NodeNotHeard,
                $"{voting} of {view.Acceptors.Count()} acceptors report to the operator that they vote, and "
                    + $"{(view.Leader is null ? "no" : "one")} proposer that it leads. Kubernetes calls the nodes ready that do not "
                    + $"respond. {NetworkAdvice}");
        }
        else
        {
            var isEnough = voting >= view.Majority;
            var reason = !HadQuorum(view) ? Reasons.NotFormed
                : isEnough ? Reasons.NoLeader
                : FindOutOfMemory(view) is null ? Reasons.QuorumLost
                : Reasons.OutOfMemory;
            found.Add(
                QuorumAvailable, false, reason, ServiceSummary.PrependTo(view, $"{counts}{(isEnough ? ", and no proposer leads" : "")}."));
        }
    }

    // Its disk is whole, so nothing needs a rescue.
    private static NodeView? FindOutOfMemory(ClusterView view) =>
        view.Acceptors.FirstOrDefault(node => CapacityRule.IsOutOfMemory(view, node));

    private static int CountUnresponsive(ClusterView view, string role) =>
        view.OfRole(role).Count(node => node is { IsMember: true, IsPodReady: true, IsResponding: false });

    // False while the first pods start, also if the resource was deleted and created again.
    private static bool HadQuorum(ClusterView view) =>
        view.Cluster.Status.Conditions.FirstOrDefault(condition => condition.Type == QuorumAvailable) is { } known
            ? known.Reason != Reasons.NotFormed
            : view.Cluster.Status.Initialized == true;

    private static void AddDegraded(ConditionList found, ClusterView view, List<PlannedWait> degraded)
    {
        var votesMax = view.Acceptors.Count(node => node.IsVoting) + CountUnresponsive(view, NodeNames.Acceptor);
        var isQuorumLost = HadQuorum(view) && votesMax < view.Majority;
        if (isQuorumLost && FindOutOfMemory(view) is { } ended)
        {
            found.Add(Degraded, true, Reasons.OutOfMemory,
                $"Too few acceptors vote: nothing can be written until some come back. {CapacityRule.DescribeEnd(view, ended)}");
        }
        else if (isQuorumLost)
        {
            found.Add(Degraded, true, Reasons.QuorumLost, "Too few acceptors vote: nothing can be written until some come back. If a "
                + "majority of their disks is lost for good, paxosctl rescue plan shows what can be saved; the operator never runs it.");
        }
        else if (degraded.Count == 0 && HadQuorum(view) && ServiceRule.FindReason(view) is { } reason)
        {
            found.Add(Degraded, true, reason, ServiceSummary.PrependTo(view, "").TrimEnd());
        }
        else
        {
            found.Add(Degraded, degraded.Count > 0, degraded is [var worst, ..] ? worst.Reason : Reasons.AllNodesWell,
                Summarize(degraded, "Nothing is broken."));
        }
    }

    // Reverted fields come first, because the warnings of the spec were known when it was applied.
    private static void AddAdvice(ConditionList found, PaxosCluster cluster, Plan plan)
    {
        var advice = plan.Advice.Take(WaitsShownMax).Select(item => item.Message).ToList();
        advice.AddRange(ClusterRules.Check(cluster)
            .Where(finding => finding.Severity == Severity.Warning)
            .Select(finding => finding.Text));
        if (cluster.Spec.Publish.WebFrom is not null || cluster.Spec.Publish.ClientFrom is not null)
        {
            advice.Add("spec.publish is not used by Kubernetes; spec.clients.service says how applications come in.");
        }

        if (advice.Count > 0)
        {
            found.Add(Advice, true, plan.Advice is [var first, ..] ? first.Reason : Reasons.SpecAdvice, string.Join(" ", advice));
        }
    }

    private static string Progress(Plan plan)
    {
        var texts = plan.Actions.Take(WaitsShownMax).Select(action => $"{action.Reason}: {action.Subject}.").ToList();
        return texts.Count > 0 ? string.Join(" ", texts) : Summarize(plan.Waits, "Changes are pending.");
    }

    private static string Summarize(IReadOnlyList<PlannedWait> waits, string nothing)
    {
        var shown = string.Join(" ", waits.Take(WaitsShownMax).Select(wait => wait.Message));
        var more = waits.Count > WaitsShownMax
            ? $" And {waits.Count - WaitsShownMax} more."
            : "";
        return waits.Count == 0 ? nothing : shown + more;
    }
}

/// <summary>Collects conditions. A condition with an unchanged status keeps its transition time.</summary>
internal sealed class ConditionList(PaxosCluster cluster, DateTimeOffset now)
{
    private readonly List<StatusCondition> all = [];

    public IReadOnlyList<StatusCondition> All => all;

    public void Add(string type, bool isTrue, string reason, string message) => Add(type, isTrue ? "True" : "False", reason, message);

    public void Add(string type, string status, string reason, string message)
    {
        var before = cluster.Status.Conditions.FirstOrDefault(condition => condition.Type == type);
        all.Add(new StatusCondition
        {
            Type = type,
            Status = status,
            Reason = reason,
            Message = message,
            ObservedGeneration = cluster.Metadata.Generation,
            LastTransitionTime = before?.Status == status ? before.LastTransitionTime : now,
        });
    }
}

/// <summary>Whether the cluster serves requests, in a sentence that the nodes report.</summary>
internal static class ServiceSummary
{
    /// <summary>Returns the sentence, such as <c>serves, and 1 may fail</c>; null if no node reports one.</summary>
    public static string? Find(ClusterView view) =>

        // A node without a connection to the others reports a wrong sentence. The leader has one; without a leader the most frequent
        // sentence counts.
        view.Leader?.Report?.Service?.Sentence ?? view.Nodes
            .Select(node => node.Report?.Service?.Sentence)
            .OfType<string>()
            .GroupBy(sentence => sentence)
            .MaxBy(same => same.Count())?.Key;

    /// <summary>Returns the sentence followed by a message.</summary>
    public static string PrependTo(ClusterView view, string message) =>
        Find(view) is { } sentence ? $"The cluster {sentence.TrimEnd('.')}. {message}" : message;
}
