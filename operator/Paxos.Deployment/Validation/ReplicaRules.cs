using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Validates <c>spec.replicaOf</c>.</summary>
public static class ReplicaRules
{
    public const string Endpoints = "spec.replicaOf.endpoints";
    public const string SelfRule = $"{Endpoints} must name another cluster: a cluster cannot replicate itself.";

    internal const string EndpointsRule = $"{Endpoints} must have one or more valid URLs, such as https://etcd1:2379.";

    internal const string UserRule =
        "spec.replicaOf.user needs spec.replicaOf.passwordSecret. To log in by certificate, omit the user.";

    internal const string InheritanceRule = "spec.inheritFrom must name other clusters.";

    internal static void Check(PaxosCluster cluster, FindingList findings)
    {
        if (cluster.Spec.InheritFrom.Contains(cluster.Metadata.Name))
        {
            findings.AddError("inherit-self", "spec.inheritFrom", $"{InheritanceRule} It has '{cluster.Metadata.Name}'.");
        }

        if (cluster.Spec.ReplicaOf is not { } source)
        {
            return;
        }

        if (source is { User: { } user, PasswordSecret: null })
        {
            findings.AddError("replica-user", "spec.replicaOf.user", $"{UserRule} It is '{user}'.");
        }

        if (source.Endpoints.Count == 0)
        {
            findings.AddError("replica-endpoints", Endpoints, $"{EndpointsRule} It is empty.");
        }

        foreach (var endpoint in source.Endpoints)
        {
            if (!Uri.TryCreate(endpoint, UriKind.Absolute, out var url))
            {
                findings.AddError("replica-endpoints", Endpoints, $"{EndpointsRule} It has '{endpoint}'.");
            }
            else if (IsOwn(url, cluster.Metadata))
            {
                findings.AddError("replica-self", Endpoints, $"{SelfRule} It has '{endpoint}'.");
            }
        }

        if (NodeReplica.SecretsOf(cluster.Spec).Count > 0
            && source.Endpoints.FirstOrDefault(url => url.StartsWith("http://", StringComparison.Ordinal)) is { } plaintext)
        {
            findings.AddWarning("replica-plaintext", Endpoints,
                $"{Endpoints} has '{plaintext}', where certificates are not used and a password is not encrypted. Use https://.");
        }
    }

    // Other domains, such as clusterset.local, may lead to a cluster of the same name elsewhere. The nodes detect the remaining cases.
    private static bool IsOwn(Uri url, ClusterMetadata metadata)
    {
        var host = url.Host.TrimEnd('.');
        string[] domains = metadata.Namespace is { } name ? ["", $".{name}", $".{name}.svc", $".{name}.svc.cluster.local"] : [""];
        return url.Port == NodeImage.ClientPort && (url.IsLoopback || domains.Any(domain =>
            host == $"{metadata.Name}-client{domain}" || host.EndsWith($".{metadata.Name}-peers{domain}", StringComparison.Ordinal)));
    }
}
