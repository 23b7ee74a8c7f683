using System.Diagnostics;
using System.Text;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;
using Paxos.Cli.Tls;
using Paxos.Operator.Api.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Waits until every node of a deployed stack is ready, and prints them.</summary>
internal sealed class StackReadiness(CommandContext context, DockerCli docker, string stack, StackAccess access)
{
    private const string LogLines = "20";
    private const int ReasonsMax = 5;
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>A probe with its connection and TLS takes up to four round trips, which is 2.4 s to a distant region.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(4);

    /// <summary>How long a missing image is waited for, because hosts retry a registry that was briefly unreachable.</summary>
    private static readonly TimeSpan ImageTimeout = TimeSpan.FromSeconds(30);

    /// <param name="admit">Updates the membership. Called once, when the only unready nodes are running acceptors.</param>
    /// <exception cref="CommandFailure">Nodes are not ready in time; the message has their tasks' errors and logs.</exception>
    public async Task<IReadOnlyList<StackService>> WaitAsync(
        SwarmHosts hosts, TimeSpan timeout, Func<Task>? admit, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        var progress = new ProgressLine(context.Environment);
        var shown = new HashSet<string>(StringComparer.Ordinal);
        while (true)
        {
            var services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);
            var reasons = new List<(StackService Service, string Reason)>();
            foreach (var service in services)
            {
                if (await ReadNotReadyReasonAsync(service, hosts, cancellationToken) is { } reason)
                {
                    reasons.Add((service, reason));
                }
            }

            if (admit is not null && reasons.All(reason => reason.Service is { Role: NodeNames.Acceptor, Task.Runs: true }))
            {
                progress.End();
                await admit();
                admit = null;
                clock.Restart();
                continue;
            }

            // A restore that waits for its owner should not look like a slow start until the timeout.
            var learner = reasons.Find(it => it.Service.Task.Runs && it.Service.Roles.Contains(NodeNames.Learner));
            if (clock.Elapsed > StartTime && learner.Service is not null && shown.Count < ReasonsMax && shown.Add(learner.Reason))
            {
                progress.End();
                context.WriteWarning($"{learner.Service.Node} is not ready: {PrintableText.FromText(learner.Reason)}");
            }

            progress.Show($"{services.Count - reasons.Count} of {services.Count} nodes are ready.");
            if (reasons.Count == 0)
            {
                progress.End();
                return services;
            }

            if (clock.Elapsed > timeout || (clock.Elapsed > ImageTimeout && reasons.Any(reason => reason.Service.Task.LacksImage)))
            {
                progress.End();
                throw CommandFailure.Unreachable(
                    $"Not ready after {clock.Elapsed.TotalSeconds:0} s:{await DescribeAsync(reasons, cancellationToken)}");
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    public async Task PrintAsync(IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        await new StackStatus(context, docker, stack, access).PrintReadyAsync(services, hosts, cancellationToken);
        if (services.FirstOrDefault(service => service.Ports.ContainsKey(NodeImage.ClientPort)) is { } client)
        {
            context.Printer.PrintMessage(
                $"""
                {FormatUsageHints(client, hosts)}
                  {ShellCommands.Program} swarm status --stack {stack}
                  docker stack rm {stack}            # the data stays in volumes
                """);
        }
    }

    private string FormatUsageHints(StackService client, SwarmHosts hosts)
    {
        var port = client.Ports[NodeImage.ClientPort];
        if (client.Tls == TlsStage.Off)
        {
            return ShellCommands.FirstSteps(port);
        }

        var folder = access.OpenFolder(client);
        var root = folder.User(TlsFolder.RootUser);
        return $"""
            The web UI asks for the user paxos and the password in {Quote(folder.WebPasswordFile)}.
            Try:
              {ShellCommands.Program} --endpoints {new Endpoint(hosts.AddressOf(client.Task.Host), port)} put colour blue \
                --cacert {Quote(folder.ClientsAuthority.TrustFile)} --cert {Quote(root.CertificateFile)} --key {Quote(root.KeyFile)}
            """;

        static string Quote(string path) => ShellWord.Quote(new[] { path, Path.GetRelativePath(".", path) }.MinBy(one => one.Length)!);
    }

    // A node that publishes no web port counts as ready when its container is healthy.
    private async Task<string?> ReadNotReadyReasonAsync(StackService service, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        if (!service.Task.Runs)
        {
            return service.Task.Error.Length > 0 ? service.Task.Error : $"its task is {service.Task.State}";
        }

        using var probe = new ReadinessProbe(ProbeTimeout, access.TlsFor(service));
        var host = hosts.AddressOf(service.Task.Host);
        return service.Ports.TryGetValue(NodeImage.WebPort, out var port)
            && await probe.ReadNotReadyReasonAsync(host, port, cancellationToken) is { } reason
                ? $"{reason} ({service.Scheme}://{host}:{port}/readyz)"
                : null;
    }

    private async Task<string> DescribeAsync(
        IReadOnlyList<(StackService Service, string Reason)> unready, CancellationToken cancellationToken)
    {
        var text = new StringBuilder();
        foreach (var (service, reason) in unready)
        {
            text.Append($"\n{service.Name}: {reason}. Task: {service.Task.State} {service.Task.Error}");
            var log = await docker.ReadLinesAsync(cancellationToken, "service", "logs", "--raw", "--tail", LogLines, service.Name);
            text.Append(string.Concat(log.Select(line => $"\n    {line}")));
        }

        return text.ToString();
    }
}
