using System.ComponentModel;
using System.Diagnostics;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Authentication;
using k8s.Exceptions;
using k8s.KubeConfigModels;

namespace Paxos.Kubernetes.Connection;

/// <summary>
/// Gets credentials from a program, such as that of a cloud provider (<c>exec</c> in a kubeconfig). The KubernetesClient package's own
/// implementation joins the arguments with spaces, and needs reflection, which a program compiled ahead of time does not support.
/// </summary>
/// <param name="cluster">The cluster that the credentials are for. Some programs request it.</param>
internal sealed class ExecCredentialProvider(ExternalExecution execution, ClusterEndpoint cluster) : ITokenProvider
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    // The same margin that the client package uses to renew tokens.
    private static readonly TimeSpan RenewBefore = TimeSpan.FromSeconds(30);

    private string token = "";
    private DateTimeOffset expiresAt = DateTimeOffset.MaxValue;

    private bool IsInteractive => !Console.IsInputRedirected && (execution as KubeconfigExecution)?.InteractiveMode != "Never";

    /// <summary>Runs the program and adds its credentials to a connection.</summary>
    /// <exception cref="KubeConfigException">It cannot be run, or returns no credentials.</exception>
    public void ApplyTo(KubernetesClientConfiguration connection)
    {
        var status = Run();
        ReadToken(status);
        connection.TokenProvider = token.Length > 0 ? this : null;
        connection.ClientCertificateData = ToBase64(status, "clientCertificateData") ?? connection.ClientCertificateData;
        connection.ClientCertificateKeyData = ToBase64(status, "clientKeyData") ?? connection.ClientCertificateKeyData;
        if (token.Length == 0 && connection.ClientCertificateData is null)
        {
            throw Failure("returned neither a token nor a certificate");
        }
    }

    public async Task<AuthenticationHeaderValue> GetAuthenticationHeaderAsync(CancellationToken cancellationToken)
    {
        if (DateTimeOffset.UtcNow + RenewBefore > expiresAt)
        {
            ReadToken(await Task.Run(Run, cancellationToken));
        }

        return new AuthenticationHeaderValue("Bearer", token);
    }

    private void ReadToken(JsonObject status)
    {
        token = (string?)status["token"] ?? "";
        expiresAt = status["expirationTimestamp"]?.GetValue<DateTimeOffset>() ?? DateTimeOffset.MaxValue;
    }

    private JsonObject Run()
    {
        var startInfo = new ProcessStartInfo(execution.Command ?? throw Failure("has no command"), execution.Arguments ?? [])
        {
            RedirectStandardOutput = true,
            RedirectStandardInput = !IsInteractive,
        };
        foreach (var variable in execution.EnvironmentVariables ?? [])
        {
            startInfo.Environment[variable.GetValueOrDefault("name") ?? throw Failure("has a variable without a name")] =
                variable.GetValueOrDefault("value");
        }

        startInfo.Environment["KUBERNETES_EXEC_INFO"] = BuildExecInfo().ToJsonString();
        try
        {
            using var process = Process.Start(startInfo)!;
            return ParseStatus(ReadOutput(process));
        }
        catch (Win32Exception failure)
        {
            throw Failure($"cannot be run: {failure.Message}. {execution.InstallHint}".TrimEnd());
        }
    }

    private string ReadOutput(Process process)
    {
        if (process.StartInfo.RedirectStandardInput)
        {
            process.StandardInput.Close();
        }

        var output = process.StandardOutput.ReadToEndAsync();
        if (!process.WaitForExit(Timeout))
        {
            process.Kill(entireProcessTree: true);
            throw Failure($"returned nothing within {Timeout.TotalSeconds} s");
        }

        return process.ExitCode == 0 ? output.GetAwaiter().GetResult() : throw Failure($"exited with code {process.ExitCode}");
    }

    private JsonObject ParseStatus(string output)
    {
        try
        {
            var response = JsonNode.Parse(output) as JsonObject;
            return (string?)response?["apiVersion"] == execution.ApiVersion && response?["status"] is JsonObject status
                ? status
                : throw Failure($"must print an ExecCredential of {execution.ApiVersion} that has a status");
        }
        catch (Exception failure) when (failure is JsonException or FormatException or InvalidOperationException)
        {
            throw Failure($"did not print JSON: {failure.Message}");
        }
    }

    private JsonObject BuildExecInfo()
    {
        var specification = new JsonObject { ["interactive"] = IsInteractive };
        if (execution.ProvideClusterInfo)
        {
            specification["cluster"] = new JsonObject
            {
                ["server"] = cluster.Server,
                ["tls-server-name"] = cluster.TlsServerName,
                ["insecure-skip-tls-verify"] = cluster.SkipTlsVerify,
                ["certificate-authority-data"] = cluster.CertificateAuthorityData
                    ?? (cluster.CertificateAuthority is { Length: > 0 } file ? Convert.ToBase64String(File.ReadAllBytes(file)) : null),
                ["proxy-url"] = (cluster as KubeconfigCluster)?.ProxyUrl,
            };
        }

        return new JsonObject { ["apiVersion"] = execution.ApiVersion, ["kind"] = "ExecCredential", ["spec"] = specification };
    }

    private static string? ToBase64(JsonObject status, string name) =>
        (string?)status[name] is { Length: > 0 } text ? Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) : null;

    private KubeConfigException Failure(string problem) =>
        new($"The kubeconfig's credential plugin '{execution.Command}' (exec) {problem}.");
}
