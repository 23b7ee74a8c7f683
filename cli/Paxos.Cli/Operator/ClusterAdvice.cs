using Paxos.Cli.Kubernetes;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Cli.Operator;

/// <summary>One piece of advice, and the code of the problem that it addresses, such as a condition's reason.</summary>
internal sealed record NextStep(string Reason, string Text);

/// <summary>
/// Builds the next steps that <c>kubectl paxos status</c> prints, the most urgent first: for an operator that is missing or lags, for the
/// PaxosCluster's conditions that need a user's action, and for a request of the operator that Kubernetes rejected.
/// </summary>
internal static class ClusterAdvice
{
    private const string Warning = "Warning";

    public static IReadOnlyList<NextStep> FromFindings(ClusterFindings findings)
    {
        var steps = new List<NextStep>();
        AddOperatorStep(steps, findings);
        foreach (var condition in findings.Problems.Where(ConditionReport.NeedsAction))
        {
            if (NextSteps.For(findings.Cluster, condition.Reason, condition.Message) is { } text && steps.All(step => step.Text != text))
            {
                steps.Add(new NextStep(condition.Reason, text));
            }
        }

        AddRejectionStep(steps, findings);
        return steps;
    }

    private static void AddOperatorStep(List<NextStep> steps, ClusterFindings findings)
    {
        var staleNote = DescribeLag(findings);
        var isOperatorRunning = findings.Operator.Runs;
        var deployments = findings.Operator.Deployments;
        if (findings.Operator is { IsLeaseRenewed: false, HasReadyPod: not false })
        {
            var lease = ManagingOperator.FromStatus(findings.Status.KeptBy)!;
            steps.Add(new NextStep("OperatorSilent", Join(
                staleNote,
                $"No operator renews the lease {lease}, so this status may be stale. Check its pods and their hosts: kubectl get pods "
                    + $"-n {lease.Split('/')[0]} -l {OperatorPresence.Selector} -o wide.")));
        }
        else if (isOperatorRunning == false && deployments is [var stopped, ..])
        {
            steps.Add(new NextStep("OperatorNotReady", Join(
                staleNote,
                $"The operator's Deployment {OperatorPresence.NameOf(stopped)} has no ready pod, so this status may be stale: kubectl "
                    + $"describe pods -n {stopped["metadata"]?["namespace"]} -l {OperatorPresence.Selector}.")));
        }
        else if (isOperatorRunning == false)
        {
            steps.Add(new NextStep("OperatorMissing", Join(
                staleNote,
                $"No Deployment labelled {OperatorPresence.Selector} manages this namespace: install the operator, for example with helm "
                    + "install paxos-operator charts/paxos-operator.")));
        }
        else if (staleNote.Length > 0)
        {
            steps.Add(new NextStep("OperatorBehind", Join(
                staleNote,
                deployments is [var running, ..]
                    ? $"If this persists, read the operator's log: kubectl logs -n {running["metadata"]?["namespace"]} "
                        + $"-l {OperatorPresence.Selector} --tail=50."
                    : "Check that the operator is running.")));
        }
    }

    private static string DescribeLag(ClusterFindings findings) => findings switch
    {
        { HasStatus: false } => "No operator has reconciled this cluster yet.",
        { IsOutdated: true } => "The operator has not seen the latest spec yet, so this status describes an older one.",
        { UnreportedPod: { } pod } => $"The pod {pod} is not ready, and the operator has not reported that.",
        _ => "",
    };

    // The operator emits an event whenever Kubernetes rejects one of its requests. Events from before the cluster became unready are
    // ignored as resolved.
    private static void AddRejectionStep(List<NextStep> steps, ClusterFindings findings)
    {
        var notReady = findings.Find(ConditionReport.Ready) is { Status: not "True" } ready ? ready : null;
        var rejection = findings.Events?.LastOrDefault(entry => entry is { Type: Warning, Reason: Reasons.ActionFailed });
        if (notReady is not null && rejection is not null && rejection.LastSeen >= notReady.LastTransitionTime
            && steps.All(step => step.Reason != rejection.Reason))
        {
            var step = NextSteps.For(findings.Cluster, rejection.Reason, rejection.Message);
            steps.Add(new NextStep(rejection.Reason, $"{rejection.Message.TrimEnd('.')}. {step}"));
        }
    }

    private static string Join(string first, string second) => first.Length == 0 ? second : $"{first} {second}";
}
