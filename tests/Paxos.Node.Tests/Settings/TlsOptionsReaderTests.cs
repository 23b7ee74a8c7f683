using Paxos.Administration.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Settings;

public sealed class TlsOptionsReaderTests
{
    [Theory]
    [InlineData("--key-file=k", "cert-file is missing: key-file needs it, and is \"k\" (command line)")]
    [InlineData("--cert-file=c --key-file=k --client-cert-auth", "trusted-ca-file is missing")]
    [InlineData("--peer-cert-file=c --peer-key-file=k", "peer-trusted-ca-file is missing")]
    [InlineData("--client-cert-optional", "client-cert-auth is missing")]
    [InlineData("--tls-min-version=TLS1.1", "TLS1.2 or TLS1.3")]
    [InlineData("--tls-min-version=TLS1.3 --tls-max-version=TLS1.2", "must not be above")]
    [InlineData("--tls-min-version=TLS1.3 --cipher-suites=TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305", "suites of TLS 1.2")]
    [InlineData("--cipher-suites=TLS_RSA_WITH_NULL_SHA", "the IANA name")]
    [InlineData("--allow-plain=all", "client, peer or web")]
    [InlineData("--peer-auto-tls", "paxosctl tls create")]
    [InlineData("--peer-client-cert-auth=false", "always require")]
    [InlineData("--peer-cert-allowed-cn a", "paxos://CLUSTER/ROLE/NODE")]
    [InlineData("--cors=https://app.example.com/", "a site without a path")]
    [InlineData("--allowed-hosts=store.example.com:80", "a host without a port")]
    [InlineData("--metrics-port=8000", "web-port and metrics-port must differ")]
    public void An_error_is_named_with_its_rule(string start, string expected)
    {
        Read(start.Split(' '), out var mistakes);

        Assert.Contains(expected, Assert.Single(mistakes), StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_stands_for_the_files_that_paxosctl_makes_unless_they_are_set()
    {
        using var scratch = new ScratchFolder();
        var folder = new TlsFolder(scratch.Path, TimeProvider.System);
        folder.Ensure(new(TlsFolder.DefaultCluster, [("c", ["client"])], [], []));

        var tls = Read([$"--tls-folder={folder.Root}/", "--web-password-file=own"], out _)!.Tls;

        Assert.Equal(
            [folder.Server.KeyFile, folder.ClientsAuthority.TrustFile, folder.Node("c").KeyFile, folder.NodesAuthority.TrustFile, "own"],
            [tls.Server!.Key.Path, tls.Server.CaFile!.Path, tls.Peer!.Key.Path, tls.Peer.CaFile!.Path, tls.WebPasswordFile!]);
        Assert.True(tls.Server.RequiresCertificate);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("--listen-address=::1", null)]
    [InlineData("--listen-address=10.0.0.1", "peer port")]
    [InlineData("--listen-address=10.0.0.1 --insecure", null)]
    [InlineData("--listen-address=10.0.0.1 --join-only true", null)]
    [InlineData("--listen-address=10.0.0.1 --initial-root-password-file=p", "peer port")]
    [InlineData("--listen-address=10.0.0.1 --tls-folder=t", null)]
    [InlineData("--listen-address=10.0.0.1 --tls-folder=t --allow-plain=peer", "peer port")]
    [InlineData("--listen-address=10.0.0.1 --tls-folder=t --allow-plain=client", "client port")]
    [InlineData("--listen-address=10.0.0.1 --tls-folder=t --client-cert-optional", "client port")]
    [InlineData("--listen-address=10.0.0.1 --tls-folder=t --allow-plain=client --initial-root-password-file=p", null)]
    public void A_node_founds_no_cluster_that_a_stranger_could_use(string start, string? gap)
    {
        var options = NodeOptionsReader.Read(
            $"--name=a --role=acceptor,client --data=d --acceptors=a=a:1 {start}".Trim().Split(' '),
            new Dictionary<string, string>(),
            out _)!;

        Assert.Equal(gap, options.Protocol.FoundingObstacle?["its ".Length..].Split(" admits")[0]);
        Assert.True(gap is null || options.Protocol.JoinOnly);
    }

    private static NodeOptions? Read(string[] start, out IReadOnlyList<string> mistakes) => NodeOptionsReader.Read(
        ["--name=c", "--role=client", "--acceptors=a=a:1", .. start], new Dictionary<string, string>(), out mistakes);
}
