using System.Net.Security;
using System.Text;
using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Clusters;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>Which certificates the operator accepts from a node's peer port.</summary>
public sealed class NodeConnectionTests
{
    [Theory]
    [InlineData("orders", "proposer", "proposer1", true)]
    [InlineData("orders", "proposer", "*", true)]
    [InlineData("orders", "proposer", "proposer2", false)]
    [InlineData("orders", "learner", "*", false)]
    [InlineData("billing", "proposer", "*", false)]
    public void A_certificate_names_the_node_or_its_whole_role(string cluster, string role, string node, bool isAccepted)
    {
        var validity = Validity.From(DateTimeOffset.UtcNow, TimeSpan.FromHours(1));
        var authority = CertificateAuthority.Create("nodes", validity);
        var labels = new Dictionary<string, string>
        {
            [ClusterLabels.Cluster] = "orders",
            [ClusterLabels.Role] = "proposer",
            [ClusterLabels.Tls] = "enabled",
        };
        var pod = new V1Pod { Metadata = new() { Name = "orders-proposer-1", Labels = labels }, Status = new() { PodIP = "127.0.0.1" } };
        var trust = new V1Secret
        {
            Metadata = new() { Labels = labels },
            Data = new Dictionary<string, byte[]> { [ClusterSecrets.NodesTrustKey] = Encoding.UTF8.GetBytes(authority.Certificate) },
        };
        var secrets = new ObservedSecrets(new("orders"), new Dictionary<string, StoredSecret> { ["orders-trust"] = new(trust) });
        using var connection = new NodeConnection(pod, NodeImage.PeerPort, secrets);
        using var presented = authority.Issue(CertificateProfile.Node(cluster, node, role), validity).Load();

        var validate = connection.Handler.SslOptions.RemoteCertificateValidationCallback!;

        Assert.Equal(isAccepted, validate(this, presented, null, SslPolicyErrors.None));
    }
}
