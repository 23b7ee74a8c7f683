using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Grpc.Net.Client;
using k8s.Models;
using Paxos.Api.Certificates;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Clusters;

/// <summary>
/// A connection to a pod's port by IP address, independent of DNS. Connections are not pooled: requests are rare, and the address may soon
/// belong to another pod. The pod's label decides whether TLS is used, so an attacker cannot force plaintext.
/// </summary>
internal sealed class NodeConnection : IDisposable
{
    /// <summary>
    /// A request with its connection and TLS takes up to four round trips, which is 2.4 s to a distant region. All nodes of a cluster are
    /// queried at once, so unresponsive nodes delay a reconciliation by one timeout at most.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan CertificateLifetime = TimeSpan.FromHours(1);

    private readonly X509Certificate2? clientCertificate;
    private GrpcChannel? channel;

    /// <param name="showsCertificate">
    /// Whether the operator presents a client certificate: root's on the client port, and its own on the others.
    /// </param>
    public NodeConnection(V1Pod pod, int port, ObservedSecrets secrets, bool showsCertificate = true)
    {
        IsTls = PodTls.StageOf(pod) != TlsStage.None;
        Address = new Uri($"{(IsTls ? "https" : "http")}://{HostOf(pod)}:{port}");
        if (!IsTls)
        {
            return;
        }

        var (authority, profile) = port == NodeImage.ClientPort
            ? (secrets.Names.ClientsAuthority, CertificateProfile.User(AuthSpec.Root))
            : (secrets.Names.NodesAuthority, CertificateProfile.Operator(secrets.Names.Cluster));

        // Issue a short-lived client certificate from the CA in the operator's own Secret.
        if (showsCertificate && secrets.Own(authority)?.Pair() is { Facts.IsAuthority: true } signer)
        {
            clientCertificate = new CertificateAuthority(signer.Pair)
                .Issue(profile, Validity.From(DateTimeOffset.UtcNow, CertificateLifetime)).Load();
            Handler.SslOptions.ClientCertificateContext = SslStreamCertificateContext.Create(clientCertificate, null, offline: true);
        }

        ConfigureVerification(Handler.SslOptions, pod, port == NodeImage.PeerPort, secrets);
    }

    public bool IsTls { get; }

    public Uri Address { get; }

    public SocketsHttpHandler Handler { get; } = new() { UseProxy = false, AllowAutoRedirect = false, ConnectTimeout = Timeout };

    public GrpcChannel Channel => channel ??= GrpcChannel.ForAddress(Address, new GrpcChannelOptions { HttpHandler = Handler });

    /// <summary>Returns the node in a pod. Pods of a shared StatefulSet have no label for it: orders-proposer-2 runs proposer2.</summary>
    public static string NodeOf(V1Pod pod) => pod.GetLabel(ClusterLabels.Node) ?? string.Concat(pod.Metadata.Name.Split('-').TakeLast(2));

    public void Dispose()
    {
        channel?.Dispose();
        Handler.Dispose();
        clientCertificate?.Dispose();
    }

    // Ignore validity periods: the operator must reach nodes whose certificates expired while it was down.
    private static void ConfigureVerification(SslClientAuthenticationOptions options, V1Pod pod, bool isPeer, ObservedSecrets secrets)
    {
        var authorities = secrets.Trusted(isPeer ? ClusterSecrets.NodesTrustKey : ClusterSecrets.ClientsTrustKey).ToBundle();
        var pinned = isPeer ? [] : secrets.Trusted(ClusterSecrets.ServersKey);
        var role = pod.GetLabel(ClusterLabels.Role);
        var acceptedUris = new[] { NodeOf(pod), "*" }.Select(name => CertificateProfile.UriOf(secrets.Names.Cluster, role, name));
        options.AllowTlsResume = false;
        options.CertificateChainPolicy = CertificateChain.CreatePolicy();
        options.RemoteCertificateValidationCallback = (_, presented, chain, _) =>
        {
            if (presented is not X509Certificate2 certificate)
            {
                return false;
            }

            var facts = new CertificateFacts(certificate);
            var intermediates = chain?.ChainPolicy.ExtraStore.ExportCertificatePems() ?? "";
            return pinned.Has(facts) || (facts.Profile.Usages.HasFlag(CertificateUsages.Server)
                && (!isPeer || acceptedUris.Any(facts.Profile.Uris.Contains)) && facts.IsIssuedBy(authorities, intermediates));
        };
    }

    private static string HostOf(V1Pod pod) =>
        IPAddress.TryParse(pod.Status.PodIP, out var address) && address.AddressFamily == AddressFamily.InterNetworkV6
            ? $"[{address}]"
            : pod.Status.PodIP;
}
