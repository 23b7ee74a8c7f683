using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Teams;

/// <summary>
/// Lists the Secrets that a cluster keeps for users, so that they are found when the spec names them no more. The operator may not list
/// Secrets, and no owner reference leads into another namespace.
/// </summary>
/// <remarks>
/// The list is an annotation of a ServiceAccount without rights, because the operator watches that kind anyway. It has no owner, so even
/// an operator that was away when the cluster was deleted finds it. A finalizer would block the deletion meanwhile.
/// </remarks>
public static class SecretIndex
{
    private const string Annotation = $"{ClusterLabels.Prefix}secrets";

    public static string NameOf(string cluster) => $"{cluster}-secret-index";

    public static IReadOnlyList<KeptSecret> Read(V1ServiceAccount? index) =>
    [
        .. (index?.GetAnnotation(Annotation) ?? "").Split('\n').Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words.Length == 3).Select(words => new KeptSecret(words[0], words[1], words[2])),
    ];

    public static V1ServiceAccount Build(PaxosCluster cluster, IEnumerable<KeptSecret> entries)
    {
        var metadata = ObjectMetadata.Unowned(cluster, NameOf(cluster.Metadata.Name));
        var lines = entries.Select(entry => $"{entry.Namespace} {entry.Name} {entry.User}").Order(StringComparer.Ordinal);
        metadata.Annotations[Annotation] = string.Join('\n', lines);
        return new() { ApiVersion = "v1", Kind = "ServiceAccount", Metadata = metadata, AutomountServiceAccountToken = false };
    }
}

/// <summary>A Secret that the operator keeps for a user.</summary>
public sealed record KeptSecret(string Namespace, string Name, string User)
{
    public override string ToString() => $"Secret/{Name} in {Namespace}";
}
