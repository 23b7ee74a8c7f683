using System.Runtime.Versioning;
using System.Text;
using k8s;
using k8s.Exceptions;
using Microsoft.Extensions.Time.Testing;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Starting;
using Paxos.Kubernetes;
using Paxos.Kubernetes.Connection;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>Connections by kubectl's rules, as far as the client package has others.</summary>
[SupportedOSPlatform("linux")]
public sealed class KubeconfigConnectionTests : IDisposable
{
    private static readonly Uri Server = new("https://10.0.0.1:6443");

    private readonly string folder = Directory.CreateTempSubdirectory("paxos-kubeconfig-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("true", true)]
    [InlineData("True", true)]
    [InlineData("yes", true)]
    [InlineData("ON", true)]
    [InlineData("\"true\"", true)]
    [InlineData("False", false)]
    [InlineData("off", false)]
    [InlineData("", false)]
    public void Yes_and_no_are_read_in_each_spelling_of_YAML(string text, bool expected) =>
        Assert.Equal(expected, Connect($"insecure-skip-tls-verify: {text}", "token: a").SkipTlsVerify);

    [Theory]
    [InlineData("insecure-skip-tls-verify: maybe", "token: a", "insecure-skip-tls-verify must be true or false, and is 'maybe' (line ")]
    [InlineData("proxy-url: somewhere", "token: a", "proxy-url must be an address with http, https or socks5. It is 'somewhere'.")]
    [InlineData("certificate-authority-data: \"-\"", "token: a", "The context 'here' cannot be used: ")]
    [InlineData("certificate-authority-data: bm8=", "token: a", "must contain a PEM certificate. None was found.")]
    [InlineData("certificate-authority: none.crt", "token: a", "none.crt")]
    [InlineData("proxy-url: null", "tokenFile: none", "/none'")]
    [InlineData("proxy-url: null", "tokenFile: kubeconfig-empty", "/kubeconfig-empty' must hold a token, and is empty.")]
    [InlineData("proxy-url: null", "token: a\n    as: somebody", "The user 'me' impersonates 'somebody' (field 'as'), which is not supported.")]
    [InlineData("proxy-url: null", "client-certificate: a.crt", "but no client-key or client-key-data.")]
    [InlineData("proxy-url: null", "auth-provider: {name: gcp}", "The auth-provider 'gcp' of the user 'me' is no longer supported")]
    [InlineData("proxy-url: null", "exec: {apiVersion: v1, command: ./none, installHint: Get it.}", "/none' (exec) cannot be run: ")]
    public void An_unsupported_kubeconfig_is_rejected(string cluster, string user, string expected)
    {
        File.WriteAllText(Path.Combine(folder, "kubeconfig-empty"), "\n");

        var failure = Assert.Throws<KubeConfigException>(() => Connect(cluster, user));

        Assert.Contains(expected, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("token: secret")]
    [InlineData("{username: me, password: secret}")]
    [InlineData("{client-certificate: a.crt, client-key: a.key}")]
    [InlineData("exec: {apiVersion: v1, command: /none}")]
    public void Nothing_secret_goes_to_an_http_address(string user)
    {
        var connection = Connect("proxy-url: null", user, new Uri("http://10.0.0.1:8080"));

        Assert.Null(k8s.Kubernetes.CreateCredentials(connection));
        Assert.Null(connection.ClientCertificateFilePath);
    }

    [Fact]
    public void A_proxy_is_that_of_the_cluster()
    {
        using var handler = new SocketsHttpHandler();

        Connect("proxy-url: socks5://127.0.0.1:1080", "token: a").FirstMessageHandlerSetup(handler);

        Assert.Equal(new Uri("socks5://127.0.0.1:1080"), handler.Proxy!.GetProxy(Server));
    }

    [Fact]
    public async Task A_token_file_is_read_again_and_the_last_token_counts_while_it_is_away()
    {
        var time = new FakeTimeProvider();
        var path = Path.Combine(folder, "token");
        File.WriteAllText(path, "first\n");
        var token = new TokenFile(path, time);

        async Task<string?> NextAsync()
        {
            time.Advance(TimeSpan.FromMinutes(1));
            return (await token.GetAuthenticationHeaderAsync(CancellationToken.None)).Parameter;
        }

        Assert.Equal("first", (await token.GetAuthenticationHeaderAsync(CancellationToken.None)).Parameter);
        File.WriteAllText(path, "second\n");
        Assert.Equal("second", await NextAsync());
        File.Delete(path);
        Assert.Equal("second", await NextAsync());
    }

    [Fact]
    public async Task A_program_gives_credentials_and_gets_its_arguments_and_the_cluster()
    {
        var program = Path.Combine(folder, "give");
        Executable.Write(program, """
            #!/bin/sh
            printf '%s' "$KUBERNETES_EXEC_INFO" > "$(dirname "$0")/information"
            printf '{"apiVersion": "client.authentication.k8s.io/v1", "status": {"token": "%s|%s|%s"}}' "$1" "$2" "$REGION"
            """);

        var connection = Connect("tls-server-name: near", """
            exec:
                  apiVersion: client.authentication.k8s.io/v1
                  command: ./give
                  args: [two words, "a'b"]
                  env: [{name: REGION, value: south}]
                  provideClusterInfo: true
                  interactiveMode: Never
            """);

        var header = await connection.TokenProvider.GetAuthenticationHeaderAsync(CancellationToken.None);
        Assert.Equal("two words|a'b|south", header.Parameter);
        var information = File.ReadAllText(Path.Combine(folder, "information"));
        Assert.StartsWith(
            """{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","spec":{"interactive":false,"cluster":""",
            information,
            StringComparison.Ordinal);
        Assert.Contains("\"tls-server-name\":\"near\"", information, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Area", "kubernetes")]
    public async Task A_server_is_trusted_by_its_authority_and_its_name()
    {
        var kubernetes = await SharedKubernetes.GetAsync();
        File.WriteAllText(Path.Combine(folder, "token"), $"{kubernetes.Credentials.Token}\n");
        var lines = string.Concat(kubernetes.Credentials.AuthorityData.Chunk(64).Select(line => $"\n      {new string(line)}"));
        var authority = $"certificate-authority-data: |{lines}";

        // None of its certificates has this name.
        var server = new UriBuilder(kubernetes.Address) { Host = "localhost" }.Uri;

        await SendAsync(Connect($"{authority}\n    tls-server-name: {Credentials.ServerName}", "tokenFile: token", server));
        var failure = await Assert.ThrowsAsync<ApiServerException>(() => SendAsync(Connect(authority, "tokenFile: token", server)));

        Assert.Contains("RemoteCertificateNameMismatch", failure.Message, StringComparison.Ordinal);
    }

    // The server refuses this request without a token.
    private static async Task SendAsync(KubernetesClientConfiguration connection)
    {
        using var client = new k8s.Kubernetes(connection);
        var api = new KubernetesApi(client, TimeProvider.System)
        {
            UserAgent = "test",
            Timeout = TimeLimits.Kubernetes,
            ServerName = connection.TlsServerName,
        };
        await api.SendAsync(new ApiRequest(HttpMethod.Get, new EntityType("", "v1", "Pod", "pods"), "api/v1"), CancellationToken.None);
    }

    // Lines of a cluster and of a user, in a kubeconfig with Windows' line ends and mark.
    private KubernetesClientConfiguration Connect(string cluster, string user, Uri? server = null)
    {
        var path = Path.Combine(folder, "kubeconfig");
        var text = $$"""
            apiVersion: v1
            kind: Config
            current-context: here
            contexts:
            - {name: Here, context: {cluster: other, user: other} }
            - {name: here, context: {cluster: near, user: me} }
            clusters:
            - name: near
              cluster:
                server: {{server ?? Server}}
                {{cluster}}
            users:
            - name: me
              user:
                {{user}}
            preferences: {}

            """;
        File.WriteAllText(path, text.ReplaceLineEndings("\r\n"), Encoding.UTF8);
        return KubeconfigConnection.Create(Kubeconfig.Read([new FileInfo(path)]), null);
    }
}
