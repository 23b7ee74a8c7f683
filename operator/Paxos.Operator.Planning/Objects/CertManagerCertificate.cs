using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Resource;
using static Paxos.Deployment.JsonNodes;

namespace Paxos.Operator.Planning.Objects;

/// <summary>cert-manager's Certificate resource. The certificate is issued into a Secret of the same name.</summary>
[KubernetesEntity(Group = "cert-manager.io", ApiVersion = "v1", Kind = "Certificate", PluralName = "certificates")]
public sealed class CertManagerCertificate : IKubernetesObject<V1ObjectMeta>
{
    public string ApiVersion { get; set; } = "cert-manager.io/v1";

    public string Kind { get; set; } = "Certificate";

    public V1ObjectMeta Metadata { get; set; } = new();

    public JsonObject? Spec { get; set; }

    internal static CertManagerCertificate Build(PaxosCluster cluster, string name, CertificateProfile profile)
    {
        var issuer = cluster.Spec.Tls.IssuerRef!;
        var hours = CertificateTimes.LifetimeOf(cluster).TotalHours;
        var hosts = profile.Hosts.ToLookup(CertificateHosts.IsAddress);
        string[] usages = profile.Usages == CertificateUsages.Both ? ["server auth", "client auth"] : ["server auth"];
        var renewal = profile.Usages == CertificateUsages.Both ? CertificateTimes.Renewal : CertificateTimes.EarlyRenewal;
        return ObjectJson.WithHash(new CertManagerCertificate
        {
            Metadata = ObjectMetadata.Owned(cluster, name),
            Spec = Fields(
                ("secretName", name),
                ("issuerRef", Fields(("name", issuer.Name), ("kind", issuer.Kind), ("group", issuer.Group))),
                ("commonName", profile.CommonName),
                ("uris", profile.Uris.ToJsonArray().NullIfEmpty()),
                ("dnsNames", hosts[false].ToJsonArray().NullIfEmpty()),
                ("ipAddresses", hosts[true].ToJsonArray().NullIfEmpty()),
                ("usages", usages.Prepend("digital signature").ToJsonArray()),
                // Use Go's duration format, so that cert-manager's normalization does not look like drift.
                ("duration", $"{hours:0}h0m0s"),
                ("renewBefore", $"{hours * (1 - renewal):0}h0m0s"),
                ("privateKey", Fields(("algorithm", "ECDSA"), ("size", 256), ("rotationPolicy", "Always")))),
        });
    }
}
