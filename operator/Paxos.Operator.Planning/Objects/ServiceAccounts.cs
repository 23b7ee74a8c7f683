using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds the nodes' service accounts. Learners may have a separate account, so that only they can access backups.</summary>
internal static class ServiceAccounts
{
    private const string HashAnnotation = $"{ClusterLabels.Prefix}account-hash";

    public static string NameOf(PaxosCluster cluster, string role) =>
        IsLearner(cluster, role) && cluster.Spec.Learners.ServiceAccount is { } accountSpec
            ? accountSpec.Name ?? $"{cluster.Metadata.Name}-{NodeNames.Learner}"
            : ObjectNames.ServiceAccount(cluster);

    public static IEnumerable<V1ServiceAccount> Build(PaxosCluster cluster)
    {
        yield return Create(cluster, ObjectNames.ServiceAccount(cluster));
        if (cluster.Spec.Learners.ServiceAccount is { Name: null } accountSpec)
        {
            var account = Create(cluster, NameOf(cluster, NodeNames.Learner));
            account.Metadata.Annotations = SortedAnnotations(accountSpec);
            yield return account;
        }
    }

    /// <summary>
    /// Adds a hash of the account's annotations to the pod template, so that changing them replaces the pods. Cloud identity providers read
    /// them only when a pod is created.
    /// </summary>
    public static void AddTo(V1PodTemplateSpec template, PaxosCluster cluster, string role)
    {
        if (IsLearner(cluster, role) && cluster.Spec.Learners.ServiceAccount is { Annotations.Count: > 0 } accountSpec)
        {
            var annotated = new V1ServiceAccount { Metadata = new() { Annotations = SortedAnnotations(accountSpec) } };
            template.Metadata.Annotations[HashAnnotation] = ObjectJson.Hash(ObjectJson.Serialize(annotated));
        }
    }

    private static bool IsLearner(PaxosCluster cluster, string role) =>
        NodeNames.RolesOf(cluster.Spec.Layout, role).Contains(NodeNames.Learner);

    private static Dictionary<string, string> SortedAnnotations(ServiceAccountSpec account) =>
        account.Annotations.OrderBy(pair => pair.Key, StringComparer.Ordinal).ToDictionary();

    private static V1ServiceAccount Create(PaxosCluster cluster, string name) => new()
    {
        ApiVersion = "v1",
        Kind = "ServiceAccount",
        Metadata = ObjectMetadata.Owned(cluster, name),

        // Nodes send no requests to Kubernetes.
        AutomountServiceAccountToken = false,
    };
}
