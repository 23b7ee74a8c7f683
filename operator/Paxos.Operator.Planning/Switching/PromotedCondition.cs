using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Switching;

/// <summary>
/// The outcome of <c>spec.replicaOf.promote</c>. It is also the operator's only record of an attempt: while it exists, the field has not
/// changed, and while it is Unknown, an attempt runs.
/// </summary>
public static class PromotedCondition
{
    public const string Type = "Promoted";

    public const string NotAttempted = "SwitchoverNotAttempted";
    public const string Pending = "SwitchoverPending";
    public const string Starting = "SwitchoverStarting";
    public const string Running = "SwitchoverRunning";
    public const string StopEtcd = "StopEtcd";
    public const string Complete = "SwitchoverComplete";
    public const string Failed = "SwitchoverFailed";
    public const string Demoted = "Demoted";

    /// <summary>Whether an attempt has yet to be decided, started or finished.</summary>
    public static bool IsOpen(PaxosCluster cluster) =>
        cluster.Status.Find(Type) is { } condition ? IsOpen(condition) : cluster.Spec.ReplicaOf?.Promote == true;

    public static bool IsOpen(StatusCondition? condition) => condition is { Status: "Unknown" } or { Reason: Pending };

    public static string StatusOf(string reason) => reason switch
    {
        Starting or Running or StopEtcd => "Unknown",
        Complete => "True",
        _ => "False",
    };

    public static ClusterStatus WithPromoted(this ClusterStatus status, StatusCondition? condition) => status with
    {
        Conditions = [.. status.Conditions.Where(other => other.Type != Type).Append(condition).OfType<StatusCondition>()],
    };
}
