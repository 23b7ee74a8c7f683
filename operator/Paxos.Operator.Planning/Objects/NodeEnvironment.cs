using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>Builds a pod's environment variables with the node's settings.</summary>
internal static class NodeEnvironment
{
    /// <summary>Both IPv4 and IPv6, because some Kubernetes clusters only have IPv6.</summary>
    private const string AnyAddress = "::";

    // These have no PAXOS_ prefix, because the node rejects settings that it does not know.
    private const string PodName = "POD_NAME";
    private const string PodNamespace = "POD_NAMESPACE";
    private const string PodNumber = "POD_NUMBER";

    /// <summary>
    /// Returns the node's name for the command line. Pods of a shared StatefulSet get their number from a label that Kubernetes sets.
    /// </summary>
    public static string NameOf(PodIdentity identity) => identity.IsAcceptor ? identity.Name : $"{identity.Role}$({PodNumber})";

    public static bool HasMetricsPort(PaxosCluster cluster) => NodeVersion.IsAtLeast(cluster, NodeVersion.ClosedClusters);

    /// <summary>Returns the variables. Those that others refer to come first, as Kubernetes requires.</summary>
    /// <param name="isForHash">
    /// Whether to omit variables that only new pods need, so that changing them does not restart running pods.
    /// </param>
    public static List<V1EnvVar> Build(PaxosCluster cluster, PodIdentity identity, AcceptorLayout layout, bool isOpen, bool isForHash)
    {
        var variables = new List<V1EnvVar> { FromPodField(PodName, "metadata.name") };
        if (!identity.IsAcceptor)
        {
            variables.Add(FromPodField(PodNumber, "metadata.labels['apps.kubernetes.io/pod-index']"));
        }

        // The names are relative, because the cluster's domain need not be cluster.local.
        var domain = ObjectNames.PeerService(cluster);
        var host = $"$({PodName}).{domain}";
        if (identity.Has(NodeNames.Client) && !isForHash)
        {
            // Applications in any namespace get this name from etcd's member list, and the server's certificate covers it.
            variables.Add(FromPodField(PodNamespace, "metadata.namespace"));
            host += $".$({PodNamespace}).svc";
        }

        // Seeds are the acceptors that a node contacts first. Founders is the acceptor count at bootstrap, which never changes.
        var seeds = isForHash ? AcceptorNumbers.First(layout.Founders) : layout.SeedsOf(identity);
        var acceptors = seeds.Select(number => new PodIdentity(cluster.Metadata.Name, NodeNames.Acceptor, number))
            .Select(acceptor => (acceptor.Name, $"{acceptor.Pod}.{domain}"));

        // Successors are listed in advance, so that a move restarts no other node.
        var spec = cluster.Spec with { PreferredLeaders = NodeSettings.WithSuccessors(cluster.Spec, cluster.Spec.PreferredLeaders) };
        var settings = NodeSettings.Variables(cluster with { Spec = spec }, identity.Role, AnyAddress, host, acceptors, isOpen);
        if (HasMetricsPort(cluster))
        {
            settings = settings.Append(KeyValuePair.Create(NodeImage.VariableOf("metrics-port"), $"{NodeImage.MetricsPort}"));
        }

        variables.AddRange(settings.Select(setting => new V1EnvVar { Name = setting.Key, Value = setting.Value }));

        // A join-only acceptor with an empty disk waits to be added, and never bootstraps a new cluster.
        if (identity.IsAcceptor && !isForHash)
        {
            var name = NodeImage.VariableOf("join-only");
            variables.Add(layout.IsJoinOnly
                ? new V1EnvVar { Name = name, Value = "true" }
                : FromPodField(name, $"metadata.annotations['{ObjectMetadata.JoinOnlyAnnotation}']"));
        }

        return variables;
    }

    private static V1EnvVar FromPodField(string name, string path) => new()
    {
        Name = name,
        ValueFrom = new V1EnvVarSource { FieldRef = new V1ObjectFieldSelector { ApiVersion = "v1", FieldPath = path } },
    };
}
