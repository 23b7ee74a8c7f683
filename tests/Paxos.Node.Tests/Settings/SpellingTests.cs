using System.Net;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;

namespace Paxos.Node.Tests.Settings;

/// <summary>Settings as people, templates and Kubernetes write them.</summary>
public sealed class SpellingTests : IDisposable
{
    private const string Needed = "name: c1\nrole: client\nacceptors: a1=127.0.0.1:7004\n";

    private static readonly Dictionary<string, string> ServiceLinks = new()
    {
        ["PAXOS_OPERATOR_SERVICE_HOST"] = "10.96.0.7",
        ["PAXOS_OPERATOR_SERVICE_PORT"] = "8080",
        ["PAXOS_OPERATOR_SERVICE_PORT_METRICS"] = "8080",
        ["PAXOS_PORT_6001_TCP"] = "tcp://10.96.0.8:6001",
        ["PAXOS_PORT_6001_TCP_ADDR"] = "10.96.0.8",
        ["PAXOS_PORT_6001_TCP_PORT"] = "6001",
        ["PAXOS_WEB_PORT"] = "tcp://10.96.0.9:8000",
        ["ETCD_PORT"] = "tcp://10.96.0.10:2379",
    };

    private readonly string path = Path.GetTempFileName();

    public void Dispose() => File.Delete(path);

    [Theory]
    [InlineData("False")]
    [InlineData("FALSE")]
    [InlineData("no")]
    [InlineData("Off")]
    public void Booleans_and_numbers_have_the_spellings_of_YAML(string word)
    {
        var options = Read($"{Needed}quotaCompaction: {word}\nmaxRequestBytes: 2.097152e+06\n", out _)!;

        Assert.Equal((false, 2 << 20), (options.CompactsForQuota, options.MaxRequestBytes));
    }

    [Theory]
    [InlineData("\twebPort: 1\n", "line 84, column 1: this is not YAML: found a tab")]
    [InlineData("webPort:\u00A01\n\n\npeerPort: 2\n", "line 84, column 9: this is not YAML: found a no-break space")]
    [InlineData("\u00A0webPort: 1\n", "Unknown key '<no-break space>webPort'")]
    [InlineData("name: c2\n", "line 84, column 1: 'name' must be given once")]
    [InlineData("maxTxnOps: 1.5\n", "It is \"1.5\"")]
    public void A_bad_line_is_reported_at_its_place_and_alone(string line, string mistake)
    {
        Read(Needed + string.Concat(Enumerable.Repeat("# a comment\n", 80)) + line, out var mistakes);

        Assert.Contains(mistake, Assert.Single(mistakes), StringComparison.Ordinal);
    }

    [Fact]
    public void The_variables_of_Services_are_no_settings()
    {
        File.WriteAllText(path, Needed);

        Assert.NotNull(NodeOptionsReader.Read(["--config", path], ServiceLinks, out _));
        Assert.Empty(EtcdOptionsReader.Read(new([], ServiceLinks), ServiceLinks)!.Warnings);
    }

    [Fact]
    public void Etcds_file_may_have_what_Go_takes()
    {
        File.WriteAllText(path, """
            defaults: &defaults {max-txn-ops: 7}
            <<: *defaults
            name: first
            name: last
            quota-backend-bytes: 8.589934592e+09
            grpc-keepalive-interval: 3e+10
            """);

        var options = ReadEtcd($"--config-file={path}");

        Assert.Equal(("last", 8L << 30, 7), (options.Name, options.QuotaBytes, options.MaxTxnOps));
        Assert.Equal(TimeSpan.FromSeconds(30), options.KeepAliveInterval);
    }

    [Fact]
    public void Flags_that_etcd_ignores_are_ignored()
    {
        var options = ReadEtcd("--v=2", "-vv", "--snapshot", "--force=maybe", "--name", "a");

        Assert.Equal(("a", 1), (options.Name, options.Warnings.Count));
    }

    [Theory]
    [InlineData("--feature-gates=InitialCorruptCheck=true,SetMemberLocalAddr=true", "10.0.0.1")]
    [InlineData("--experimental-set-member-localaddr", "10.0.0.1")]
    [InlineData("--feature-gates=SetMemberLocalAddr=false", null)]
    public void A_member_may_dial_from_its_advertised_address(string flag, string? address) => Assert.Equal(
        address is null ? null : IPAddress.Parse(address),
        ReadEtcd(flag, "--initial-advertise-peer-urls=http://10.0.0.1:2380").LocalAddress);

    [Fact]
    public void A_port_is_logged_with_its_scheme()
    {
        var listener = new NodeListener(new IPEndPoint(IPAddress.Loopback, 1), PortServices.Peers) { TakesTls = true };

        Assert.Equal("https://127.0.0.1:1 (peer, also plaintext)", listener.Describe());
    }

    private static NodeOptions ReadEtcd(params string[] arguments)
    {
        var flags = new GivenFlags(arguments, new Dictionary<string, string>());
        var options = EtcdOptionsReader.Read(flags, new Dictionary<string, string>());
        Assert.Empty(flags.Errors.Messages);
        return options!;
    }

    private NodeOptions? Read(string text, out IReadOnlyList<string> mistakes)
    {
        File.WriteAllText(path, text);
        return NodeOptionsReader.Read(["--config", path], new Dictionary<string, string>(), out mistakes);
    }
}
