using Grpc.Net.Client;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Deployment.Certificates;
using Paxos.Processes;

namespace Paxos.Node.Tests.Network.Peers;

/// <summary>A node of each role, with TLS on every port.</summary>
public sealed class TlsNodes : IAsyncLifetime
{
    internal ProcessCluster Cluster { get; } =
        new(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), hasTls: true, "journalSegmentMebibytes: 4", "clientCertAuth: true");

    internal TlsFolder Files => Cluster.Tls!.Files;

    public Task InitializeAsync()
    {
        Cluster.StartMissing();
        return Cluster.UntilReadyAsync();
    }

    public Task DisposeAsync() => Cluster.DisposeAsync().AsTask();

    /// <summary>A channel that shows a new certificate, of the nodes' CA unless another is given.</summary>
    internal GrpcChannel Connect(string address, CertificateProfile profile, AuthorityFiles? issuer = null)
    {
        issuer ??= Files.NodesAuthority;
        var pair = issuer.Open(issuer.SignerFile).Issue(profile, Validity.From(DateTimeOffset.UtcNow, TimeSpan.FromDays(1)));
        var tls = new ClientTls(null, new("the certificate", pair.Certificate), new("the key", pair.Key)) { SkipsVerification = true };
        return GrpcChannel.ForAddress($"http://{address}", new() { HttpHandler = TestHandler.Create(tls), DisposeHttpClient = true });
    }
}
