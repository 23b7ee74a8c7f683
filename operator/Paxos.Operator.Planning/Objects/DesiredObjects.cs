using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Yaml;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Builds the objects that Kubernetes should have for a cluster. There is no ConfigMap, because running pods would see its changes at
/// different times and without a rolling update. Settings in the pod template change with it.
/// </summary>
public static class DesiredObjects
{
    /// <summary>Returns the objects in the order in which they are applied. An object comes after those that it refers to.</summary>
    /// <param name="cluster">A valid resource.</param>
    /// <param name="clusterId">The cluster's id; null before the cluster is formed.</param>
    public static IReadOnlyList<IKubernetesObject<V1ObjectMeta>> Build(PaxosCluster cluster, string? clusterId = null) =>
        Build(cluster, clusterId, learners: null, layout: null, security: null, operatorNamespace: null);

    /// <summary>Returns the objects as YAML documents in one text.</summary>
    public static string ToYaml(IEnumerable<IKubernetesObject<V1ObjectMeta>> objects) =>
        string.Join("---\n", objects.Select(target => YamlWriter.Write(ObjectJson.Serialize(target))));

    /// <summary>Returns the objects as a List, like <c>kubectl get -o json</c>.</summary>
    public static JsonObject ToList(IEnumerable<IKubernetesObject<V1ObjectMeta>> objects) => new()
    {
        ["apiVersion"] = "v1",
        ["kind"] = "List",
        ["items"] = new JsonArray([.. objects.Select(ObjectJson.Serialize)]),
    };

    /// <param name="learners">The number of learners to run now; null to use the spec.</param>
    /// <param name="layout">The acceptors to run now; null for a new cluster.</param>
    /// <param name="security">Null for a new cluster.</param>
    /// <param name="operatorNamespace">Where network policies admit the operator from; null for the cluster's own namespace.</param>
    internal static IReadOnlyList<IKubernetesObject<V1ObjectMeta>> Build(
        PaxosCluster cluster, string? clusterId, int? learners, AcceptorLayout? layout, PodSecurity? security, string? operatorNamespace)
    {
        cluster = EffectiveSpec.Apply(cluster);
        layout ??= AcceptorLayout.ForNew(cluster);
        var pods = security ?? PodSecurity.Of(cluster.Spec);
        var objects = new List<IKubernetesObject<V1ObjectMeta>>(ServiceAccounts.Build(cluster));

        // Each acceptor has its own StatefulSet. The nodes of every other role share one ("Shared" below).
        var otherRoles = NodeNames.Roles(cluster).Where(nodes => nodes.Role != NodeNames.Acceptor).ToList();
        objects.AddRange(layout.All
            .Concat(otherRoles.SelectMany(nodes => PodIdentity.ForRole(cluster, nodes.Role, nodes.Replicas, layout.FirstLearner)))
            .Where(identity => identity.HasDisk)
            .Select(identity => Claims.Build(cluster, identity, clusterId, layout)));
        objects.Add(Services.Peers(cluster));
        objects.Add(Services.Client(cluster));
        objects.AddRange(Services.ForNodes(cluster, layout));
        if (cluster.Spec.NetworkPolicy.Enabled)
        {
            objects.Add(NetworkPolicies.Nodes(cluster, operatorNamespace));
            objects.Add(NetworkPolicies.Clients(cluster, operatorNamespace));
        }

        if (DisruptionBudgets.Acceptors(cluster, layout.All.Count) is { } budget)
        {
            objects.Add(budget);
        }

        objects.AddRange(otherRoles.Select(nodes => DisruptionBudgets.Shared(cluster, nodes.Role, layout)));
        objects.AddRange(layout.All.Select(identity => Workloads.Acceptor(cluster, identity, layout, pods)));
        foreach (var (role, replicas) in otherRoles)
        {
            objects.Add(Workloads.Shared(cluster, role, role == NodeNames.Learner ? learners ?? replicas : replicas, layout, pods));
        }

        return objects.ConvertAll(ObjectJson.WithHash);
    }
}
