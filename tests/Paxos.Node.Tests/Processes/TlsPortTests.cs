using System.Net.Security;
using System.Runtime.Versioning;
using System.Security.Authentication;
using System.Security.Cryptography;
using Google.Protobuf;
using Grpc.Net.Client;
using Paxos.Deployment.Certificates;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Hosting;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Network.Tls;
using Paxos.Processes;
using static Paxos.Node.Tests.Network.Tls.TlsFiles;

namespace Paxos.Node.Tests.Processes;

/// <summary>What each port of one running node takes and refuses.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
[SupportedOSPlatform("linux")]
public sealed class TlsPortTests(TlsNode node) : IClassFixture<TlsNode>, IAsyncLifetime
{
    private const TlsCipherSuite Listed = TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384;

    public static TheoryData<string> Ports => ["client", "web", "peer"];

    public Task InitializeAsync() => node.StartAsync([.. node.Arguments, "--client-cert-auth", $"--cipher-suites={Listed}"]);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_large_value_goes_in_by_gRPC_and_comes_out_of_the_gateway()
    {
        var value = ByteString.CopyFrom(RandomNumberGenerator.GetBytes(1_000_000));
        using var http = node.Connect("client", node.Files.User("alice"));
        using var channel = GrpcChannel.ForAddress(http.BaseAddress!, new() { HttpClient = http });
        using var key = new StringContent("""{"key":"YQ=="}""");

        await new KV.KVClient(channel).PutAsync(new() { Key = ByteString.CopyFromUtf8("a"), Value = value });
        using var read = await http.PostAsync(new Uri("v3/kv/range", UriKind.Relative), key);
        var members = await new Cluster.ClusterClient(channel).MemberListAsync(new());

        Assert.Contains(value.ToBase64(), await read.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal([$"https://127.0.0.1:{node.Ports["client"]}"], members.Members.Single().ClientURLs);
    }

    [Theory]
    [MemberData(nameof(Ports))]
    public async Task A_wrong_certificate_is_refused_and_the_log_says_why(string port)
    {
        var (ca, other) = port == "peer" ? (node.Files.Nodes, node.Files.Clients) : (node.Files.Clients, node.Files.Nodes);
        CertificateProfile Named(string name) => port == "peer" ? TlsFiles.Node with { CommonName = name } : CertificateProfile.User(name);
        (CertificatePair Pair, string Reason)[] wrong =
        [
            (other.Issue(Named("other"), Valid), "not signed by a CA of"),
            (CreateAuthority(ca.Facts.Profile.CommonName).Issue(Named("namesake"), Valid), "not signed by a CA of"),
            (CertificateAuthority.SelfSign(Named("self"), Valid), "not signed by a CA of"),
            (ca.Issue(Named("old"), Days(-2, -1)), "expired at"),
            (ca.Issue(Named("early"), Days(10, 20)), "not valid before"),
            (ca.Issue(Named("server") with { Usages = CertificateUsages.Server }, Valid), "lacks the extended key usage clientAuth"),
        ];

        Assert.NotEqual("closed", await node.GetAsync(port, "readyz", ca.CreateIntermediate("team", Valid).Issue(Named("good"), Valid)));
        foreach (var (pair, reason) in wrong)
        {
            Assert.Equal("closed", await node.GetAsync(port, "readyz", pair));
            await node.WaitForLineAsync("audit", $"{port} port", pair.Facts.Subject, reason);
        }
    }

    [Theory]
    [InlineData("client")]
    [InlineData("peer")]
    public async Task A_caller_without_a_certificate_is_refused(string port)
    {
        Assert.Equal("closed", await node.GetAsync(port, "readyz"));
        await node.WaitForLineAsync($"{port} port", "presented no certificate");
    }

    [Fact]
    public async Task An_application_is_no_node_even_by_the_nodes_CA()
    {
        Assert.Equal("closed", await node.GetAsync("peer", "readyz", node.Files.Nodes.Issue(CertificateProfile.User("n1"), Valid)));
        await node.WaitForLineAsync("has no paxos:// URI");
    }

    [Theory]
    [MemberData(nameof(Ports))]
    public async Task Plaintext_gets_no_response(string port)
    {
        Assert.Empty(await node.SendAsync(port, [.. "GET /readyz HTTP/1.0\r\n\r\n"u8]));
        await node.WaitForLineAsync($"127.0.0.1 speaks plaintext to the {port} port, which accepts TLS only");
        await node.WaitForMetricAsync($"paxos_tls_refused_total{{port=\"{port}\",reason=\"plaintext\"}}");
    }

    [Theory]
    [MemberData(nameof(Ports))]
    public async Task TLS_1_1_gets_the_alert_protocol_version(string port)
    {
        // Written out, because the machine's OpenSSL may not send such a ClientHello.
        var answer = await node.SendAsync(port, [22, 3, 1, 0, 45, 1, 0, 0, 41, 3, 2, .. new byte[32], 0, 0, 2, 0xC0, 0x09, 1, 0]);

        Assert.True(answer is [21, .., 70], Convert.ToHexString(answer));
    }

    [Theory]
    [InlineData("client", Listed, true)]
    [InlineData("client", TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, false)]
    [InlineData("web", TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, false)]
    [InlineData("peer", Listed, false)]
    public async Task TLS_1_2_is_for_listed_suites_and_not_for_nodes(string port, TlsCipherSuite suite, bool isTaken)
    {
        var options = node.Options(port, port == "peer" ? node.Files.Nodes.Issue(TlsFiles.Node, Valid) : node.Files.User("alice"));
        options.EnabledSslProtocols = SslProtocols.Tls12;
        options.CipherSuitesPolicy = new CipherSuitesPolicy([suite]);
        using var http = node.Connect(port, options);

        Assert.Equal(isTaken, await TlsNode.GetAsync(http, "version") != "closed");
    }

    [Fact]
    public async Task The_page_takes_the_password_an_application_or_this_clusters_operator()
    {
        CertificatePair Operator(string cluster) => node.Files.Nodes.Issue(CertificateProfile.Operator(cluster), Valid);
        foreach (var path in new[] { "view-logs", "logs", "logs/stream", "status.json", "STATUS.json", "metrics", "healthz/more" })
        {
            Assert.Matches("^401 ", await node.GetAsync("web", path));
        }

        Assert.Equal("200 ok\n", await node.GetAsync("web", "healthz"));
        Assert.Matches("^401 ", await node.GetAsync("web", "logs", password: $"{Password}x"));
        Assert.Matches("^200 ", await node.GetAsync("web", "logs", password: Password));
        Assert.Matches("^200 ", await node.GetAsync("web", "logs", password: Password, header: "Paxos-Authorization"));
        Assert.Matches("^200 ", await node.GetAsync("web", "logs", node.Files.User("alice")));
        Assert.Matches("^200 ", await node.GetAsync("web", "logs", Operator("paxos")));
        Assert.Equal("closed", await node.GetAsync("web", "logs", Operator("other")));
        await node.WaitForLineAsync("audit", "wrong user or password");
        Assert.DoesNotContain(Password, node.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Guessing_the_password_locks_an_address_out_but_repeating_an_old_one_does_not()
    {
        using var own = new TlsNode();
        await own.StartAsync(own.Arguments);
        for (var attempt = 0; attempt < 2 * LoginCheck.FailuresMax; attempt++)
        {
            Assert.Matches("^401 ", await own.GetAsync("web", "logs", password: "former"));
        }

        Assert.Matches("^200 ", await own.GetAsync("web", "logs", password: Password));
        for (var attempt = 0; attempt < LoginCheck.FailuresMax; attempt++)
        {
            Assert.Matches("^(401|429) ", await own.GetAsync("web", "logs", password: $"guess{attempt}"));
        }

        Assert.Matches("^429 ", await own.GetAsync("web", "logs", password: Password));
        Assert.Matches("^200 ", await own.GetAsync("web", "logs", own.Files.User("alice")));
        Assert.Equal("200 ok\n", await own.GetAsync("web", "healthz"));
    }

    [Fact]
    public async Task An_operator_reads_the_audit_log_only_if_the_nodes_CA_has_issued_its_certificate()
    {
        using var guarded = new TlsNode();
        await guarded.StartAsync(guarded.Arguments);
        using var http = guarded.Connect("client", guarded.Files.User("root"));
        using var channel = GrpcChannel.ForAddress(http.BaseAddress!, new() { HttpClient = http });
        var auth = new Auth.AuthClient(channel);
        await auth.UserAddAsync(new() { Name = "billing", Password = "secret" });
        await auth.UserAddAsync(new() { Name = "root", Password = "secret" });
        await auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
        await auth.AuthEnableAsync(new());
        Task<string> ReadLogAsync(CertificatePair pair) => guarded.GetAsync("web", "logs", pair);

        // The node has served no request since authentication was enabled.
        Assert.DoesNotMatch("billing", await ReadLogAsync(guarded.Files.User("alice")));
        Assert.Matches("billing", await ReadLogAsync(guarded.Files.Nodes.Issue(CertificateProfile.Operator("paxos"), Valid)));
        Assert.DoesNotMatch("billing", await ReadLogAsync(guarded.Files.Clients.Issue(CertificateProfile.Operator("paxos"), Valid)));
        Assert.DoesNotMatch("billing", await ReadLogAsync(guarded.Files.Clients.Issue(CertificateProfile.Operator("other"), Valid)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_health_check_works_with_and_without_the_nodes_command_line(bool hasIt)
    {
        using var output = new StringWriter();
        var arguments = hasIt ? node.Arguments : [$"--web-port={node.Ports["web"]}"];

        // The first handshake compiles code on both sides, which the check's own time limit is not meant for.
        await node.GetAsync("web", "healthz");
        var code = await HealthCheck.RunAsync("/healthz", arguments, new Dictionary<string, string>(), output, output);

        Assert.Equal((0, "ok\n"), (code, output.ToString()));
    }

    [RootFact]
    public async Task The_health_check_does_not_read_the_systems_CAs()
    {
        // The machine's own file systems may not record access times.
        using var disk = MountedDisk.Tmpfs(1_024);
        var bundle = Path.Combine(disk.Path, "ca-certificates.crt");
        File.Copy($"{node.Files.Folder}/peer.crt", bundle);
        File.SetLastAccessTimeUtc(bundle, DateTime.UnixEpoch);
        await node.GetAsync("web", "healthz");

        var check = await NodeRun.ToEndAsync(
            "env", [$"SSL_CERT_FILE={bundle}", $"SSL_CERT_DIR={disk.Path}", NodeUnderTest.Path, HealthCheck.Live, .. node.Arguments]);

        Assert.Equal((0, "ok\n"), (check.ExitCode, check.Output));
        Assert.Equal(DateTime.UnixEpoch, File.GetLastAccessTimeUtc(bundle));
    }

    [Fact]
    public async Task A_node_with_a_missing_key_says_so_and_writes_nothing()
    {
        using var other = new TlsNode();
        File.Delete($"{other.Files.Folder}/peer.key");

        var run = await NodeRun.ToEndAsync(NodeUnderTest.Path, other.Arguments);

        Assert.Equal(2, run.ExitCode);
        Assert.Matches("^paxos-node: peer-key-file \".*/peer.key\" cannot be read. .*\n$", run.Error);
        Assert.False(Path.Exists($"{other.Files.Folder}/data"));
    }
}
