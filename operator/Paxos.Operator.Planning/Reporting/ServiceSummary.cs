using Paxos.Api.Status;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>
/// Builds the availability summary for the status: the sentence that the nodes report, corrected for shared hosts and pod readiness, which
/// only the operator knows. "Serves, and 1 may fail" means that the cluster is available and tolerates one failure.
/// </summary>
internal static class ServiceSummary
{
    private const string OpenClause = "; it is open to anybody on its network";

    /// <summary>Returns the sentence, such as <c>serves, and 1 may fail</c>; null if no node reports one.</summary>
    public static string? Find(ClusterView view)
    {
        // A partitioned node reports a wrong summary. Prefer a report of rejected writes, then the leader's, then the most frequent.
        var reported = (ServiceRule.FindRefusal(view) ?? view.Leader?.Report)?.Service ?? view.Nodes
            .Select(node => node.Report?.Service)
            .OfType<ServiceStatus>()
            .GroupBy(service => service)
            .MaxBy(identical => identical.Count())?.Key;
        if (reported is not { State: "Serves" or "ServesWithoutSpare" })
        {
            return reported?.Sentence;
        }

        if (Availability.Of(view).AcceptsWrites == false)
        {
            return "does not serve";
        }

        var hostTolerance = HostTolerance.Of(view);
        if (hostTolerance.MayFail >= reported.MayFail)
        {
            return reported.Sentence;
        }

        var verdict = hostTolerance.MayFail == 0 ? "serves, none may fail" : $"serves, and {hostTolerance.MayFail} may fail";
        var cause = hostTolerance.Sharing ?? "not all nodes are known to be ready";

        // Replace the first clause of the reported sentence, and keep the rest.
        return string.Join(';', reported.Sentence.Split(';').Skip(1).Prepend($"{verdict}: {cause}"));
    }

    /// <summary>Returns the sentence followed by a message. That a cluster is open is said once, and not in every condition.</summary>
    public static string PrependTo(ClusterView view, string message) => Find(view) is { } sentence
        ? $"The cluster {sentence.Replace(OpenClause, "", StringComparison.Ordinal).TrimEnd('.')}. {message}"
        : message;
}
