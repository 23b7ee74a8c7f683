using Paxos.Node.Settings;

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
    public void An_error_is_named_with_its_rule(string start, string expected)
    {
        NodeOptionsReader.Read(
            $"--name=c --role=client --acceptors=a=a:1 {start}".Split(' '), new Dictionary<string, string>(), out var mistakes);

        Assert.Contains(expected, Assert.Single(mistakes), StringComparison.Ordinal);
    }
}
