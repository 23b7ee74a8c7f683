using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Kubernetes;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Cli.Operator;

/// <summary><c>operator dashboard NAME</c> runs kubectl port-forward to the web UI, and reconnects to another node if that fails.</summary>
internal static partial class DashboardCommand
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    public static Command Create(CommandBinder binder)
    {
        var arguments = new ClusterArguments();
        var port = TypedOptions.OptionalNumber("--port", "The port on this machine. [default: a free one]", 1, ushort.MaxValue);
        var command = arguments.CreateCommand("dashboard", "Forwards a port to the cluster's web UI until Ctrl-C. Requires kubectl.", port);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            using var api = new ClusterApi(arguments.Target(parsed, context.Environment), context.Timeout);
            var cluster = ApiReader.ReadEffective(await ClusterFinder.FindAsync(api, arguments.Name(parsed), cancellationToken));
            var kubectl = arguments.KubectlWords(parsed, api.Target);
            await context.FollowAsync(
                token => KeepForwardingAsync(cluster, kubectl, parsed.GetValue(port), context, token), cancellationToken);
        });
    }

    private static async Task KeepForwardingAsync(
        PaxosCluster cluster, string[] kubectl, int? port, CommandContext context, CancellationToken cancellationToken)
    {
        var hasForwarded = false;
        var lastFailure = (string?)null;
        while (true)
        {
            string[] argv = [.. kubectl, "port-forward", $"service/{ObjectNames.PeerService(cluster)}", $"{port}:{NodeImage.WebPort}"];
            var failure = await ForwardAsync(argv, OnForwarding, cancellationToken);
            if (!hasForwarded)
            {
                throw CommandFailure.Rejected($"kubectl port-forward failed: {failure}");
            }

            if (failure != lastFailure)
            {
                context.WriteWarning($"The connection was lost; reconnecting: {lastFailure = failure}");
            }

            await Task.Delay(RetryDelay, cancellationToken);
        }

        void OnForwarding(int localPort)
        {
            if (!hasForwarded)
            {
                hasForwarded = true;
                port = localPort;
                Print(cluster, localPort, kubectl, context.Printer);
            }
        }
    }

    /// <returns>kubectl's last message before it exited.</returns>
    private static async Task<string> ForwardAsync(string[] argv, Action<int> onForwarding, CancellationToken cancellationToken)
    {
        using var process = Start(argv);
        var lastError = "no reason was given";
        process.ErrorDataReceived += (_, line) => lastError = line.Data is { Length: > 0 } text ? text : lastError;
        process.BeginErrorReadLine();
        await using var killOnCancel = cancellationToken.Register(() => process.Kill(entireProcessTree: true));
        while (await process.StandardOutput.ReadLineAsync(CancellationToken.None) is { } line)
        {
            if (ForwardingPattern().Match(line) is { Success: true } match)
            {
                onForwarding(int.Parse(match.Groups[1].ValueSpan, provider: null));
            }
        }

        await process.WaitForExitAsync(CancellationToken.None);
        cancellationToken.ThrowIfCancellationRequested();
        return PrintableText.FromText(lastError);
    }

    private static Process Start(string[] argv)
    {
        try
        {
            var start = new ProcessStartInfo(argv[0], argv[1..]) { RedirectStandardOutput = true, RedirectStandardError = true };
            return Process.Start(start)!;
        }
        catch (Win32Exception)
        {
            throw CommandFailure.Rejected("kubectl is not on the PATH. Install it, because it forwards the port.");
        }
    }

    private static void Print(PaxosCluster cluster, int port, string[] kubectl, Printer printer)
    {
        var hasTls = cluster.Spec.Tls.IsEnabled;
        var secrets = new ClusterSecrets(cluster.Metadata.Name);
        var url = $"{(hasTls ? "https" : "http")}://localhost:{port}/";
        printer.PrintItem(new JsonObject { ["url"] = url }, url);
        if (hasTls)
        {
            printer.PrintMessage(
                $"The browser will not trust the cluster's CA. The user is {ClusterSecrets.WebUser}, and this prints the password:\n  "
                + $"{string.Join(' ', kubectl.Select(ShellWord.Quote))} get secret {secrets.Web} -o "
                + $"go-template='{{{{.data.{ClusterSecrets.PasswordKey} | base64decode}}}}'");
        }
    }

    [GeneratedRegex("^Forwarding from .*:([0-9]{1,5}) ->")]
    private static partial Regex ForwardingPattern();
}
