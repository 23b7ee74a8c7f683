using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Deployment.Certificates;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Network.Tls;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Tests of TLS that need a node of their own, or its real time limits.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class TlsChangeTests : IDisposable
{
    private static readonly ByteString Key = ByteString.CopyFromUtf8("a");

    private readonly TlsNode node = new();

    public void Dispose() => node.Dispose();

    [Fact]
    public async Task A_port_that_allows_plaintext_takes_both_and_keeps_its_pages_guarded()
    {
        await node.StartAsync([.. node.Arguments, "--allow-plain=client", "--client-cert-auth", "--client-cert-optional"]);
        using var plain = node.Connect("client", scheme: "http");
        using var plainChannel = ToChannel(plain);
        using var secured = ToChannel(node.Connect("client"));

        await PutAsync(plainChannel);
        await PutAsync(secured);

        await node.WaitForMetricAsync("paxos_connections{port=\"client\",tls=\"no\"} 1\npaxos_connections{port=\"client\",tls=\"yes\"} 1");
        Assert.Matches("^200 ", await TlsNode.GetAsync(plain, "version"));
        Assert.Matches("^401 ", await TlsNode.GetAsync(plain, "metrics"));
        Assert.Matches("^401 ", await TlsNode.GetAsync(plain, "debug/vars"));
        Assert.Empty(await node.SendAsync("web", [.. "GET /readyz HTTP/1.0\r\n\r\n"u8]));
    }

    [LongFact]
    public async Task A_probe_gives_an_anonymous_caller_one_word()
    {
        // The second acceptor never comes.
        using var absent = new TlsNode();
        await node.StartAsync(
            [.. node.Arguments, $"--acceptors=n2=127.0.0.1:{absent.Ports["peer"]}"], until: "formation is waiting for n2");

        Assert.Matches(@"^503 \w+\n$", await node.GetAsync("web", "readyz"));
        Assert.Matches(@"^503 \w+: \w", await node.GetAsync("web", "readyz", password: TlsFiles.Password));
    }

    [LongFact]
    public async Task Files_change_without_a_restart_and_a_dropped_CA_ends_its_watches_and_sessions()
    {
        var files = node.Files;
        var next = TlsFiles.CreateAuthority("next");
        files.Write("clients.crt", files.Clients.Certificate + next.Certificate);
        await node.StartAsync([.. node.Arguments, "--client-cert-auth"]);

        // The runtime resumes sessions only with a host name.
        var http = node.Connect("client", files.User("old"));
        http.DefaultRequestHeaders.Host = "localhost";
        using var old = ToChannel(http);
        using var kept = ToChannel(node.Connect("client", next.Issue(CertificateProfile.User("kept"), TlsFiles.Valid)));
        using var oldWatch = await WatchAsync(old);
        using var keptWatch = await WatchAsync(kept);
        var renewed = files.Clients.Issue(TlsFiles.Server, TlsFiles.Valid);

        files.Write("server", renewed);
        files.Write("clients.crt", next.Certificate);

        Assert.Equal(StatusCode.Unavailable, (await Assert.ThrowsAsync<RpcException>(oldWatch.ResponseStream.MoveNext)).StatusCode);
        await Assert.ThrowsAsync<RpcException>(() => PutAsync(old));
        await PutAsync(kept);
        Assert.True(await keptWatch.ResponseStream.MoveNext());
        await node.WaitForLineAsync("taken", renewed.Facts.Serial);
        var pinned = node.Options("web", pair: null);
        pinned.RemoteCertificateValidationCallback = (_, shown, _, _) => shown!.GetSerialNumberString() == renewed.Facts.Serial;
        using var web = node.Connect("web", pinned);
        Assert.Equal("200 ok\n", await TlsNode.GetAsync(web, "healthz"));
    }

    [LongFact]
    public async Task Handshakes_that_never_end_are_closed_and_shut_nobody_out()
    {
        await node.StartAsync(node.Arguments);
        using var early = ToChannel(node.Connect("client"));
        using var late = ToChannel(node.Connect("client"));
        await PutAsync(early);

        var stalled = Task.WhenAll(Enumerable.Range(0, 301).Select(index => node.SendAsync("client", index == 0 ? [] : [22, 3, 1])));
        await PutAsync(early);
        await PutAsync(late);

        Assert.All(await stalled, Assert.Empty);
        await node.WaitForMetricAsync("paxos_tls_refused_total{port=\"client\",reason=\"timeout\"} 301");
    }

    [LongFact]
    public Task Members_with_certificates_like_kubeadms_form_a_cluster()
    {
        var profile = new CertificateProfile("member", CertificateUsages.Both) { Hosts = ["localhost", "127.0.0.1"] };
        node.Files.Write("peer", node.Files.Nodes.Issue(profile, TlsFiles.Valid));
        return CheckMembersAsync([.. node.Files.Flags, "--peer-client-cert-auth"], "checked by etcd's rules", "server.crt", "^closed");
    }

    [LongFact]
    public Task Members_with_auto_tls_form_a_cluster() =>
        CheckMembersAsync(["--auto-tls", "--peer-auto-tls"], "does not authenticate", "data/fixtures/client/cert.pem", "^200 ");

    private static GrpcChannel ToChannel(HttpClient http) =>
        GrpcChannel.ForAddress(http.BaseAddress!, new() { HttpClient = http, DisposeHttpClient = true });

    private static async Task PutAsync(GrpcChannel channel) => await new KV.KVClient(channel).PutAsync(new() { Key = Key });

    private static async Task<AsyncDuplexStreamingCall<WatchRequest, WatchResponse>> WatchAsync(GrpcChannel channel)
    {
        var call = new Watch.WatchClient(channel).Watch(deadline: DateTime.UtcNow + ProcessCluster.Timeout);
        await call.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = Key } });
        Assert.True(await call.ResponseStream.MoveNext());
        return call;
    }

    private async Task CheckMembersAsync(string[] flags, string warning, string serverFile, string answerWithoutCertificate)
    {
        using var other = new TlsNode();
        static string Url(TlsNode member, string port) => $"https://127.0.0.1:{member.Ports[port]}";
        Task StartAsync(TlsNode member, string name) => member.StartAsync(
        [
            "etcd", $"--name={name}", $"--data-dir={member.Files.Folder}/data", "--log-format=console",
            $"--listen-peer-urls={Url(member, "peer")}", $"--initial-cluster=a={Url(node, "peer")},b={Url(other, "peer")}",
            $"--listen-client-urls={Url(member, "client")}", $"--listen-metrics-urls=http://127.0.0.1:{member.Ports["web"]}", .. flags,
        ]);
        await Task.WhenAll(StartAsync(node, "a"), StartAsync(other, "b"));
        var serial = CertificateFacts.Read(await File.ReadAllTextAsync($"{node.Files.Folder}/{serverFile}")).Serial;
        HttpClient Connect(CertificatePair? pair)
        {
            var options = node.Options("client", pair);
            options.RemoteCertificateValidationCallback = (_, shown, _, _) => shown!.GetSerialNumberString() == serial;
            return node.Connect("client", options);
        }

        using var channel = ToChannel(Connect(node.Files.User("apiserver")));
        using var anonymous = Connect(pair: null);
        using var metrics = node.Connect("web", scheme: "http");
        await PutAsync(channel);
        var members = (await new Cluster.ClusterClient(channel).MemberListAsync(new())).Members;

        Assert.Matches(answerWithoutCertificate, await TlsNode.GetAsync(anonymous, "version"));
        Assert.Contains("{port=\"peer\",tls=\"no\"} 0", await TlsNode.GetAsync(metrics, "metrics"), StringComparison.Ordinal);
        Assert.Contains(warning, node.Log, StringComparison.Ordinal);
        Assert.Equal([Url(node, "client"), Url(other, "client")], members.SelectMany(member => member.ClientURLs));
        Assert.Equal([Url(node, "peer"), Url(other, "peer")], members.SelectMany(member => member.PeerURLs));
    }
}
