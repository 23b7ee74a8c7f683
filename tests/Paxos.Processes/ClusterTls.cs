using Paxos.Administration.Security;
using Paxos.Administration.Tls;

namespace Paxos.Processes;

/// <summary>The certificates of a <see cref="ProcessCluster"/>, in a folder as <c>paxosctl tls create</c> makes it.</summary>
internal sealed class ClusterTls(string folder)
{
    public const string ClusterName = "orders";

    public TlsFolder Files { get; } = new(folder, TimeProvider.System);

    /// <summary>For client ports, without a certificate.</summary>
    public ClientTls Anonymous => new(SecretFile.Read("the CA", Files.ClientsAuthority.TrustFile));

    /// <summary>For client and web ports, with a certificate of that common name.</summary>
    public ClientTls As(string user)
    {
        Files.Ensure(new TlsRequest(ClusterName, [], [], [user]));
        return Files.ConnectAs(user);
    }

    public void Issue(IReadOnlyList<NodePlace> places) => Files.Ensure(new TlsRequest(
        ClusterName,
        [.. places.Select(place => (place.Layout.Name, place.Layout.Roles.Split(',')))],
        [.. places.SelectMany(place => new[] { place.Host, place.AdvertisedHost ?? place.Host }).Distinct()],
        []));

    public IReadOnlyList<string> SettingsOf(string node) =>
    [
        $"certFile: {Files.Server.CertificateFile}",
        $"keyFile: {Files.Server.KeyFile}",
        $"trustedCaFile: {Files.ClientsAuthority.TrustFile}",
        .. PeerSettingsOf(node),
    ];

    public IReadOnlyList<string> PeerSettingsOf(string node) =>
    [
        $"clusterName: {ClusterName}",
        $"peerCertFile: {Files.Node(node).CertificateFile}",
        $"peerKeyFile: {Files.Node(node).KeyFile}",
        $"peerTrustedCaFile: {Files.NodesAuthority.TrustFile}",
    ];
}
