using Paxos.Deployment;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The annotation by which <c>kubectl paxos recover</c> requests a recovery. It names one outage of one cluster, so an annotation that is
/// left behind, or copied into Git, never starts another.
/// </summary>
/// <param name="Attempt">Any text. Another one repeats a request that has failed.</param>
public sealed record RecoveryRequest(string Outage, string Source, string Attempt)
{
    public const string Annotation = $"{ClusterLabels.Prefix}recover";

    public static RecoveryRequest? Find(PaxosCluster cluster, string? outage) =>
        cluster.Metadata.Annotations.GetValueOrDefault(Annotation)?.Split(',') is [var named, var source, var attempt] && named == outage
            ? new(named, source, attempt)
            : null;

    public override string ToString() => $"{Outage},{Source},{Attempt}";
}
