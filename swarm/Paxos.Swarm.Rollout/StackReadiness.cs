using System.Diagnostics;
using System.Text;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>Waits until the store serves and every node is ready.</summary>
internal sealed class StackReadiness(RolloutContext context, DockerCli docker, string stack, StackAccess access)
{
    private const int LogLines = 20;
    private const int ReasonsMax = 5;
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>A probe with its connection and TLS takes up to four round trips, which is 2.4 s to a distant region.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(4);

    /// <summary>How long a missing image is waited for, because hosts retry a registry that was briefly unreachable.</summary>
    private static readonly TimeSpan ImageTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Also returns while the store serves and only nodes without a host are missing, so that users can be set.</summary>
    /// <param name="admit">Updates the membership. Called once, when the only unready nodes are running acceptors.</param>
    /// <exception cref="CommandFailure">Nodes are not ready in time; the message has their tasks' errors and logs.</exception>
    public async Task<IReadOnlyList<StackService>> WaitAsync(
        SwarmHosts hosts, TimeSpan timeout, Func<Task>? admit, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        var progress = context.Reporter.StartProgress();
        var shown = new HashSet<string>(StringComparer.Ordinal);
        while (true)
        {
            var services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);

            // Each node's own stamp is wanted, so the others get the time to say theirs.
            if (services.All(service => !service.HasDisk || service.Task.Runs || service.Task.Error.Length > 0)
                && (await RetiredVolumes.FindSuccessorsAsync(docker, services, hosts, cancellationToken)).Count > 0)
            {
                progress.End();
                throw new RetiredVolumesException();
            }

            var (health, reasons) = await FindUnreadyAsync(services, hosts, cancellationToken);
            if (admit is not null && reasons.All(reason => reason.Service is { Role: NodeNames.Acceptor, Task.Runs: true }))
            {
                progress.End();
                await admit();
                admit = null;
                clock.Restart();
                continue;
            }

            if (!health.Serves.IsYes)
            {
                await CheckRefusalAsync(services, hosts, progress, cancellationToken);
            }

            // A restore that waits for its owner should not look like a slow start until the timeout.
            var learner = reasons.Find(it => it.Service.Task.Runs && it.Service.Roles.Contains(NodeNames.Learner));
            if (clock.Elapsed > StartTime && learner.Service is not null && shown.Count < ReasonsMax && shown.Add(learner.Reason))
            {
                progress.End();
                context.Reporter.Warn($"{learner.Service.Node} is not ready: {PrintableText.FromText(learner.Reason)}");
            }

            var state = health.CannotAsk && !services.All(HasWebPort) ? "containers run" : "nodes are ready";
            progress.Show($"{services.Count - reasons.Count} of {services.Count} {state}.");
            if ((reasons.Count == 0 && !health.Serves.IsNo)
                || (health.Serves.IsYes && await AreStrandedAsync([.. reasons.Select(it => it.Service)], cancellationToken)))
            {
                progress.End();
                return services;
            }

            if (clock.Elapsed > timeout || (clock.Elapsed > ImageTimeout && reasons.Any(reason => reason.Service.Task.LacksImage)))
            {
                progress.End();
                var summary = health.Serves.IsNo ? $" {health.Reason}." : "";
                throw CommandFailure.Unreachable(
                    $"Not ready after {clock.Elapsed.TotalSeconds:0} s:{summary}{await DescribeAsync(reasons, cancellationToken)}");
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    private static bool HasWebPort(StackService service) => service.Ports.ContainsKey(NodeImage.WebPort);

    // Time does not change a learner's refusal.
    private async Task CheckRefusalAsync(
        IReadOnlyList<StackService> services, SwarmHosts hosts, IProgressLine progress, CancellationToken cancellationToken)
    {
        if (await new LearnerPorts(docker, access, hosts, services).FindRefusalAsync(cancellationToken) is var (learner, reason))
        {
            progress.End();
            throw CommandFailure.Rejected($"The stack runs, but serves nothing. {learner.Node} is not ready: "
                + SettingFields.Translate(PrintableText.FromText(reason), new()));
        }
    }

    private async Task<(ClusterHealth Health, List<(StackService Service, string Reason)> Reasons)> FindUnreadyAsync(
        IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, services, hosts, access);

        // Such a replica refuses other calls, and the table that follows says what it waits for.
        var health = !services.Any(service => service.Task.Runs && service.Roles.Contains(NodeNames.Client))
            ? ClusterHealth.Silent("no client node runs")
            : await members.ReadIncompleteReplicaAsync(cancellationToken) is null ? await members.ReadHealthAsync(cancellationToken)
            : ClusterHealth.Unasked("the replica has no copy yet");
        var reasons = new List<(StackService Service, string Reason)>();
        foreach (var service in services)
        {
            var reason = health switch
            {
                _ when !service.Task.Runs => service.Task.Error.Length > 0 ? service.Task.Error : $"its task is {service.Task.State}",
                _ when HasWebPort(service) =>
                    await ProbeAsync(service, hosts, cancellationToken) is { } failure && !await IsReadyAsync(service) ? failure : null,
                { CannotAsk: true } => null,
                { Serves.IsUnknown: true } => health.Reason,
                _ => await members.ReadNodeAsync(service, cancellationToken) is { IsReady: not true } node ? node.Reason : null,
            };
            reasons.AddRange(reason is null ? [] : [(service, reason)]);
        }

        return (health, reasons);

        // This machine may have no way to a published port.
        async Task<bool> IsReadyAsync(StackService service) =>
            health.Serves.IsYes && await members.ReadNodeAsync(service, cancellationToken) is { IsReady: true };
    }

    // Swarm finds no host for a moment during each restart too, while the former container has the ports.
    private async Task<bool> AreStrandedAsync(IReadOnlyList<StackService> unready, CancellationToken cancellationToken) =>
        unready.All(service => service.Task.FindsNoHost) && await SwarmHosts.ReadAsync(docker, cancellationToken) is var hosts
        && unready.All(service => hosts.AvailableFor(service.Constraints).Count == 0);

    private async Task<string?> ProbeAsync(StackService service, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        using var probe = new ReadinessProbe(ProbeTimeout, access.TlsFor(service));
        var (host, port) = (hosts.AddressOf(service.Task.Host), service.Ports[NodeImage.WebPort]);
        return await probe.ReadNotReadyReasonAsync(host, port, cancellationToken) is { } reason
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

            // Docker waits for ever for the log of a host that is down.
            var log = service.Task.FindsNoHost ? [] : await docker.ReadLogAsync(service.Name, LogLines, cancellationToken);
            text.Append(string.Concat(log.Select(line => $"\n    {line}")));
        }

        return text.ToString();
    }
}
