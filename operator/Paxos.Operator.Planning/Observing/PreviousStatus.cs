using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Reads facts from the status that the previous reconciliation wrote.</summary>
public static class PreviousStatus
{
    public static StatusCondition? Find(this ClusterStatus status, string type) =>
        status.Conditions.FirstOrDefault(condition => condition.Type == type);

    /// <summary>Returns when the cluster stopped being ready; null if it was ready.</summary>
    public static DateTimeOffset? FindUnreadySince(this ClusterStatus status) =>
        status.Find("Ready") is { Status: not "True" } ready ? ready.LastTransitionTime : null;

    /// <summary>
    /// Whether the cluster has ever been available. False while the first pods start, also after the resource is recreated.
    /// </summary>
    public static bool HasServed(this ClusterStatus status) =>
        status.Find("QuorumAvailable") is { } quorum ? quorum.Reason != "NotFormed" : status.Initialized == true;
}
