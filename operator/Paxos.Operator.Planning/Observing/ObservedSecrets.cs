using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Access;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;

namespace Paxos.Operator.Planning.Observing;

/// <summary>A cluster's existing Secrets, read without a cache: stale data could make the operator overwrite a CA.</summary>
public sealed record ObservedSecrets(ClusterSecrets Names, IReadOnlyDictionary<string, StoredSecret> ByName)
{
    /// <summary>On the nodes' CA, which is a cluster's first Secret, until the archive has been read: the resource's uid.</summary>
    internal const string ProvisionalAnnotation = $"{ClusterLabels.Prefix}provisional";

    /// <summary>For a cluster without TLS, whose Secrets are not read.</summary>
    public static ObservedSecrets None { get; } = new(new(""), new Dictionary<string, StoredSecret>());

    /// <summary>Why the API server does not let the operator read them; null if it does.</summary>
    public string? Refusal { get; init; }

    /// <summary>Returns a Secret that a user or cert-manager provides.</summary>
    public StoredSecret? Given(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Returns a Secret that the operator manages; null if it is missing or belongs to something else.</summary>
    public StoredSecret? Own(string name) =>
        Given(name) is { } found && found.Secret.GetLabel(ClusterLabels.Cluster) == Names.Cluster ? found : null;

    /// <summary>Returns the CA certificates under a key of the cluster's trust bundle Secret.</summary>
    public IReadOnlyList<CertificateFacts> Trusted(string key) => Own(Names.Trust)?.Bundle(key) ?? [];

    /// <summary>Whether the cluster is new, and an archive may have the credentials of its applications.</summary>
    public bool AreProvisional(PaxosCluster cluster) => Own(Names.NodesAuthority) is { } first
        ? first.Secret.GetAnnotation(ProvisionalAnnotation) == cluster.Metadata.Uid
        : cluster.Spec is { Tls.IsEnabled: true } and ({ Backup: not null } or { Bootstrap: not null }) && !cluster.Status.HasServed();
}

/// <summary>What a learner has said of the CA and the passwords in the archive.</summary>
/// <param name="Found">What it has read; null if there are none, or it was asked to save them.</param>
/// <param name="Failure">Why the call failed, as a sentence. Nothing is known then.</param>
public sealed record CredentialsReport(ClusterCredentials? Found = null, string? Failure = null)
{
    /// <summary>Keeps keys and passwords out of logs.</summary>
    public override string ToString() => Failure ?? nameof(CredentialsReport);
}

/// <summary>The users and roles, as reported by a client node.</summary>
/// <param name="State">Null if the request failed.</param>
/// <param name="Failure">Why the request failed.</param>
public sealed record AccessReport(string Pod, AccessState? State, string Failure = "");
