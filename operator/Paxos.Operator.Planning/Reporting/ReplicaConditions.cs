using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>Builds <c>status.replica</c> and the condition of a cluster that replicates another, its source.</summary>
public static class ReplicaConditions
{
    /// <summary>The replica follows its source. Unknown during the initial copy. A primary has it only while it is false.</summary>
    public const string Healthy = "ReplicaHealthy";

    /// <summary>Revisions and lag change all the time, and would otherwise cause a status write at every reconciliation.</summary>
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(1);

    /// <summary>Longer than a restart of the source, or a change of the node that reads from it.</summary>
    private static readonly TimeSpan FailureGrace = TimeSpan.FromMinutes(2);

    internal static ReplicationStatus? BuildStatus(ClusterView view)
    {
        var previous = view.Cluster.Status.Replica;
        if (view.Replica.Report is not { } report)
        {
            return view.Replica.MayBeReadOnly ? previous : null;
        }

        var message = NodeReplica.ToSentence(report.Sentence);
        var status = new ReplicationStatus { State = report.State, Message = message, Source = report.Source };
        if (!view.Replica.IsReplica)
        {
            return status;
        }

        var isFresh = previous is not null && view.Now < previous.ObservedAt + RefreshInterval
            && (previous.State, previous.Source) == (report.State, report.Source)
            && previous.LastComparison.HasValue == report.ComparedAt.HasValue;
        return isFresh ? previous : status with
        {
            ReadOnly = true,
            Revision = report.Revision,
            SourceRevision = report.SourceRevision,
            LagMilliseconds = report.LagMilliseconds,
            LastComparison = report.ComparedAt,
            ObservedAt = view.Now,
        };
    }

    internal static void AddTo(ConditionList conditions, ClusterView view)
    {
        if (FindProblem(view) is { } problem)
        {
            conditions.Add(Healthy, false, problem.Reason, problem.Message);
        }
        else if (view.Replica.Report is { ReadOnly: true } report)
        {
            conditions.Add(Healthy, report.State == NodeReplica.Copying ? "Unknown" : "True", report.State, BuildStatus(view)!.Message);
        }
        else if (view.Replica.MayBeReadOnly)
        {
            conditions.Add(Healthy, "Unknown", "ReplicaNotReported", "No ready client node reports the state of replication.");
        }
    }

    /// <summary>Returns why a replica does not follow its source; null if it does, or has only just stopped.</summary>
    internal static PlannedAdvice? FindFailure(ClusterView view) =>
        view.Replica.MayBeReadOnly && view.Cluster.Status.Find(Healthy) is { Status: "False" } previous
        && view.Now >= previous.LastTransitionTime + FailureGrace && FindProblem(view) is { } problem
            ? problem with { Reason = Reasons.ReplicationFailing }
            : null;

    /// <summary>Why the cluster is neither a primary nor follows one, although its nodes are well; null if it does.</summary>
    internal static string? FindLackOfPrimary(ClusterView view) => view.Replica.Report is { Healthy: false } report
        && (view.Observed.AwaitsData.IsYes || report.State is "SourceUnreachable" or "SourceReplaced" or "SourceRefuses" or "Superseded"
            or NodeReplica.AwaitingPartner)
            ? NodeReplica.ToSentence(report.Sentence)
            : null;

    /// <summary>A cluster that accepts writes needs the Secrets only after a switchover, so a missing one is just a warning.</summary>
    internal static IEnumerable<PlannedAdvice> Advise(ClusterView view) => view.Replica.MayBeReadOnly ? [] : MissingSecrets(view).Take(1);

    private static PlannedAdvice? FindProblem(ClusterView view)
    {
        if (view.Replica.MayBeReadOnly && MissingSecrets(view).FirstOrDefault() is { } missing)
        {
            return missing;
        }

        return view.Replica.Report is { Healthy: false } report ? new(report.State, BuildStatus(view)!.Message) : null;
    }

    private static IEnumerable<PlannedAdvice> MissingSecrets(ClusterView view) => view.Observed.SourceSecrets is not { } secrets ? [] :
        from needed in NodeReplica.SecretsOf(view.Cluster.Spec)
        let secret = secrets.Given(needed.Name)
        where secret?.Text(needed.Entry!) is null
        select new PlannedAdvice(Reasons.SecretUnusable, $"spec.replicaOf needs the key {needed.Entry} of Secret/{needed.Name}. "
            + (secret is null ? "That Secret does not exist: create it." : "That key is missing or has no text: set it."));
}
