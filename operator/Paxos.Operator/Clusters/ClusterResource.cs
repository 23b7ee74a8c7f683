using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Clusters;

/// <summary>A PaxosCluster as the API server returns it.</summary>
[KubernetesEntity(
    Group = PaxosCluster.Group, ApiVersion = PaxosCluster.Version, Kind = PaxosCluster.KindName, PluralName = "paxosclusters")]
internal sealed class ClusterResource : IKubernetesObject<V1ObjectMeta>
{
    private (PaxosCluster Cluster, ClusterReadResult Result)? parsed;

    public string ApiVersion { get; set; } = PaxosCluster.GroupVersion;

    public string Kind { get; set; } = PaxosCluster.KindName;

    public V1ObjectMeta Metadata { get; set; } = new();

    public JsonObject? Spec { get; set; }

    public JsonObject? Status { get; set; }

    /// <summary>
    /// Parses and validates the resource. The result is computed once: this object stays in the cache until the resource changes, and
    /// nobody changes objects in the cache.
    /// </summary>
    public (PaxosCluster Cluster, ClusterReadResult Result) Read() =>
        parsed ??= ApiReader.Read(JsonNode.Parse(KubernetesJson.Serialize(this))!.AsObject());
}
