using System.Security.Cryptography;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Faults;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The ways in which the operator's program reaches an API server, each with TLS: a pod's own account, and kubeconfigs.</summary>
public sealed class ConnectionTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-connection-").FullName;

    // A control plane of their own, which has no cluster and lists nothing for a caller without credentials.
    private LocalKubernetes kubernetes = null!;

    // The command also asks an operator for /readyz. The API server's own page serves as that.
    private FaultProxy ready = null!;

    public async Task InitializeAsync()
    {
        kubernetes = await SharedKubernetes.GetAsync();
        ready = await FaultProxy.StartAsync(kubernetes);
    }

    public async Task DisposeAsync()
    {
        // Also called when the start has failed.
        await using var proxy = ready;
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_program_that_a_kubeconfig_names_gives_the_token()
    {
        await WriteAsync("credentials", """
            # It is told whether somebody could be asked for a password.
            case $KUBERNETES_EXEC_INFO in *interactive*) ;; *) exit 1 ;; esac
            echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "'$1$REST'"} }'
            """);
        var token = kubernetes.Credentials.Token;

        var said = await CheckAsync($$"""
            exec:
                  apiVersion: client.authentication.k8s.io/v1
                  command: sh
                  args: ["{{folder}}/credentials", "{{token[..8]}}"]
                  env: [{name: REST, value: "{{token[8..]}}"} ]
            """);

        AssertServed(said);
    }

    [Fact]
    public async Task A_certificate_of_a_kubeconfig_is_shown()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await WriteAsync("client.crt", kubernetes.Credentials.Issue("CN=somebody, O=system:masters", key));
        await WriteAsync("client.key", key.ExportPkcs8PrivateKeyPem());

        AssertServed(await CheckAsync("client-certificate: client.crt\n    client-key: client.key"));
    }

    [Fact]
    public async Task A_pod_uses_its_own_account()
    {
        if (await Networks.ObstacleAsync() is not null)
        {
            return;
        }

        // Where every pod has its account, for this process alone.
        await WriteAsync("token", $"{kubernetes.Credentials.Token}\n");
        await WriteAsync("ca.crt", kubernetes.Credentials.Certificate.ExportCertificatePem());
        const string Account = "/var/run/secrets/kubernetes.io/serviceaccount";
        var script = $"mount -t tmpfs none /run && mkdir -p {Account} && cp {folder}/* {Account} && exec env -u KUBECONFIG HOME={folder}"
            + $" KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT={kubernetes.Address.Port}"
            + $" {await Programs.OperatorAsync()} check {ready.Address}";

        AssertServed(await Shell.TryAsync("unshare", "--mount", "--propagation", "private", "sh", "-c", script));
    }

    private static void AssertServed((int ExitCode, string Output) said)
    {
        Assert.Contains("Number of PaxosClusters in all namespaces: 0.", said.Output, StringComparison.Ordinal);
        Assert.Equal(0, said.ExitCode);
    }

    private Task WriteAsync(string name, string text) => File.WriteAllTextAsync(Path.Combine(folder, name), text);

    private async Task<(int ExitCode, string Output)> CheckAsync(string user)
    {
        await WriteAsync("kubeconfig", $$"""
            current-context: here
            contexts: [{name: here, context: {cluster: near, user: me} }]
            clusters:
            - name: near
              cluster: {server: "{{kubernetes.Address}}", certificate-authority-data: {{kubernetes.Credentials.AuthorityData}} }
            users:
            - name: me
              user:
                {{user}}
            """);
        return await Shell.TryAsync(
            await Programs.OperatorAsync(), "check", "--kubeconfig", Path.Combine(folder, "kubeconfig"), $"{ready.Address}");
    }
}
