using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The ways in which the operator's program reaches an API server, each with TLS: a pod's own account, and kubeconfigs.</summary>
public sealed class ConnectionTests : IAsyncLifetime
{
    private const string EmptyList = """
        {"apiVersion": "paxos.dev/v1alpha1", "kind": "PaxosClusterList", "metadata": {"resourceVersion": "1"}, "items": []}
        """;

    private readonly string folder = Directory.CreateTempSubdirectory("paxos-connection-").FullName;
    private readonly List<string> callers = [];
    private X509Certificate2 certificate = null!;
    private WebApplication server = null!;

    private int EncryptedPort => new Uri(server.Urls.First(url => url.StartsWith("https:", StringComparison.Ordinal))).Port;

    private string PlainAddress => server.Urls.First(url => url.StartsWith("http:", StringComparison.Ordinal));

    private string Authority => Convert.ToBase64String(System.Text.Encoding.ASCII.GetBytes(certificate.ExportCertificatePem()));

    public async Task InitializeAsync()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=loopback", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));

        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(options =>
        {
            options.Listen(IPAddress.Loopback, 0);
            options.Listen(IPAddress.Loopback, 0, port => port.UseHttps(certificate, https =>
            {
                https.ClientCertificateMode = ClientCertificateMode.AllowCertificate;
                https.AllowAnyClientCertificate();
            }));
        });
        server = builder.Build();
        server.Run(AnswerAsync);
        await server.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await server.DisposeAsync();
        certificate.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_program_that_a_kubeconfig_names_gives_the_token()
    {
        await WriteAsync("credentials", """
            # It is told whether somebody could be asked for a password.
            case $KUBERNETES_EXEC_INFO in *interactive*) ;; *) exit 1 ;; esac
            echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "'$1-$REGION'"} }'
            """);

        var said = await CheckAsync($$"""
            exec:
                  apiVersion: client.authentication.k8s.io/v1
                  command: sh
                  args: ["{{folder}}/credentials", near]
                  env: [{name: REGION, value: south} ]
            """);

        AssertServed("Bearer near-south", said);
    }

    [Fact]
    public async Task A_certificate_of_a_kubeconfig_is_shown()
    {
        await WriteAsync("client.crt", certificate.ExportCertificatePem());
        await WriteAsync("client.key", certificate.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem());

        AssertServed(certificate.Thumbprint, await CheckAsync("client-certificate: client.crt\n    client-key: client.key"));
    }

    [Fact]
    public async Task A_pod_uses_its_own_account()
    {
        if (await Networks.ObstacleAsync() is not null)
        {
            return;
        }

        // Where every pod has its account, for this process alone.
        await WriteAsync("token", "of-the-account\n");
        await WriteAsync("ca.crt", certificate.ExportCertificatePem());
        const string Account = "/var/run/secrets/kubernetes.io/serviceaccount";
        var script = $"mount -t tmpfs none /run && mkdir -p {Account} && cp {folder}/* {Account} && exec env -u KUBECONFIG HOME={folder}"
            + $" KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT={EncryptedPort}"
            + $" {await Programs.OperatorAsync()} check {PlainAddress}";

        AssertServed("Bearer of-the-account", await Shell.TryAsync("unshare", "--mount", "--propagation", "private", "sh", "-c", script));
    }

    private void AssertServed(string caller, (int ExitCode, string Output) said)
    {
        Assert.Contains("Number of PaxosClusters in all namespaces: 0.", said.Output, StringComparison.Ordinal);
        Assert.Equal(0, said.ExitCode);
        Assert.Equal(caller, Assert.Single(callers));
    }

    private Task WriteAsync(string name, string text) => File.WriteAllTextAsync(Path.Combine(folder, name), text);

    private async Task<(int ExitCode, string Output)> CheckAsync(string user)
    {
        await WriteAsync("kubeconfig", $$"""
            current-context: here
            contexts: [{name: here, context: {cluster: near, user: me} }]
            clusters:
            - name: near
              cluster: {server: "https://127.0.0.1:{{EncryptedPort}}", certificate-authority-data: {{Authority}} }
            users:
            - name: me
              user:
                {{user}}
            """);
        return await Shell.TryAsync(
            await Programs.OperatorAsync(), "check", "--kubeconfig", Path.Combine(folder, "kubeconfig"), PlainAddress);
    }

    private async Task AnswerAsync(HttpContext context)
    {
        if (context.Request.Path == "/readyz")
        {
            await context.Response.WriteAsync("ok");
            return;
        }

        callers.Add(context.Connection.ClientCertificate?.Thumbprint ?? context.Request.Headers.Authorization.ToString());
        await context.Response.WriteAsync(EmptyList);
    }
}
