using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Status;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Swarm;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Cli.Swarm;

/// <summary>Prints every node of a stack as the cluster and as Swarm see it.</summary>
internal sealed class StackStatus(CommandContext context, DockerCli docker, string stack, StackAccess access)
{
    private const string Alive = "Alive";

    // A node's new state reaches all others within a few rounds of gossip, of half a second each.
    private static readonly TimeSpan GossipInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan GossipTimeout = TimeSpan.FromSeconds(5);

    private static readonly string[] Titles =
        [.. NodesTable.Titles, "SERVICE", "TASK", "HOST", "IMAGE", "RESTARTS", "PAGE"];

    /// <exception cref="CommandFailure">After printing: the store does not serve, or no node says that it does.</exception>
    public async Task PrintAsync(CancellationToken cancellationToken)
    {
        await docker.CheckManagerAsync(cancellationToken);
        var services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);
        var hosts = await SwarmHosts.ReadAsync(docker, cancellationToken);
        var members = await ReadMembersAsync(services, hosts, cancellationToken);
        await PrintAsync(services, members, hosts, cancellationToken);
        if (members.Nodes.Count == 0 || members.Service?.State == ServiceStatus.DoesNotServe)
        {
            var verdict = members.Nodes.Count == 0 ? "is not known to serve" : "does not serve";
            throw CommandFailure.Unreachable($"The store of '{stack}' {verdict}.");
        }
    }

    /// <summary>Prints a stack that has just become ready, after waiting for gossip to update the responding client node.</summary>
    public async Task PrintReadyAsync(IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        var members = await ReadMembersAsync(services, hosts, cancellationToken);
        while (members.Nodes.Any(node => node.Status != Alive && services.Any(it => it.Node == node.Name)) && clock.Elapsed < GossipTimeout)
        {
            await Task.Delay(GossipInterval, cancellationToken);
            members = await ReadMembersAsync(services, hosts, cancellationToken);
        }

        await PrintAsync(services, members, hosts, cancellationToken);
    }

    private async Task PrintAsync(
        IReadOnlyList<StackService> services, NodesResponse members, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        var replica = await ReadReplicaAsync(services, hosts, hasMembers: members.Nodes.Count > 0, cancellationToken);
        StackRow[] rows =
        [
            .. services.Select(service => new StackRow(
                service,
                members.Nodes.FirstOrDefault(node => node.Name == service.Node),
                hosts.NameOf(service.Task.Host),
                service.Ports.TryGetValue(NodeImage.WebPort, out var port) && service.Task.Host.Length > 0
                    ? $"{service.Scheme}://{hosts.AddressOf(service.Task.Host)}:{port}"
                    : "")),
        ];

        // The certificates that expire first.
        var earliest = services.Select(CertificateLabels.Of).MinBy(certificates => certificates?.End);
        var stage = services.Min(service => service.Tls) switch
        {
            TlsStage.Required => "required",
            TlsStage.Optional => "optional",
            _ => "moving",
        };
        var tls = earliest is null
            ? null
            : new JsonObject { ["state"] = stage, ["notAfter"] = $"{earliest.End:s}Z", ["folder"] = earliest.Folder };
        string[] critical = [.. HostFailures.ListCritical(services, hosts).Select(hosts.NameOf)];
        context.Printer.Print(
            JsonNodes.Fields(
                ("nodes", new JsonArray([.. rows.Select(ToJson)])),
                ("service", ServiceHealthOutput.ToJson(members.Service)),
                ("criticalHosts", critical.ToJsonArray()),
                ("tls", tls),
                ("replica", replica?.ToJson())),
            output =>
            {
                Table.Write(output, Titles, rows.Select(Row));
                ServiceHealthOutput.Write(output, members.Service);
            });

        if (critical.Length > 0)
        {
            context.Printer.PrintMessage($"The store stops if the host {string.Join(" or ", critical)} fails.");
        }

        // Later nodes say so in their summary, and know of users that were switched on by hand.
        if (services.All(service => service.IsOpen)
            && (members.Service is null || !services.Any(it => VersionSettings.HasClosedClusters(it.LabelOf(ClusterLabels.Version) ?? ""))))
        {
            context.Printer.PrintMessage("The stack is open: its resource gives it no users.");
        }

        if (replica is not null)
        {
            context.Printer.PrintMessage(ReplicaDescription.Describe(replica));
        }

        if (earliest is not null)
        {
            context.Printer.PrintMessage($"TLS: {stage}. The certificates are valid until {earliest.End:u}.");
            if (earliest.Due < DateTimeOffset.UtcNow)
            {
                var advice = earliest.EndWithAuthorities
                    ? $"They end with their CAs. For the steps that replace those: paxosctl tls show {ShellWord.Quote(earliest.Folder)}"
                    : "Renew them: paxosctl swarm renew -f FILE";
                context.WriteWarning($"the certificates have been due for renewal since {earliest.Due:u}. {advice}");
            }
        }
    }

    // A replica that waits lists no members, but says why it waits.
    private async Task<ReplicaStatus?> ReadReplicaAsync(
        IReadOnlyList<StackService> services, SwarmHosts hosts, bool hasMembers, CancellationToken cancellationToken)
    {
        try
        {
            using var nodes = new StackMembers(context.ForRollout(), services, hosts, access);
            return await StackReplica.ReadAsync(nodes, hasMembers ? services : [], cancellationToken);
        }
        catch (CommandFailure) when (!hasMembers)
        {
            return null;
        }
    }

    // Swarm's view is printed even when no client node responds: it is needed most then.
    private async Task<NodesResponse> ReadMembersAsync(
        IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        try
        {
            using var members = new StackMembers(context.ForRollout(), services, hosts, access);
            return await members.ReadAllAsync(cancellationToken);
        }
        catch (CommandFailure failure)
        {
            context.WriteWarning($"no client node reports the members: {failure.Message}");
            return new();
        }
    }

    private static JsonObject ToJson(StackRow row) => new()
    {
        ["name"] = row.Service.Node,
        ["role"] = row.Service.Role,
        ["status"] = row.Member?.Status,
        ["leader"] = row.Member?.Leader ?? false,
        ["applied"] = row.Member?.Applied,
        ["ageMs"] = row.Member?.AgeMilliseconds,
        ["peerAddress"] = row.Member?.PeerAddress,
        ["service"] = row.Service.Name,
        ["task"] = row.Service.Task.State,
        ["error"] = row.Service.Task.Error,
        ["host"] = row.Host,
        ["image"] = row.Image,
        ["restarts"] = row.Service.Task.Restarts,
        ["page"] = row.Page,
    };

    private static string[] Row(StackRow row) =>
    [
        .. row.Member is null ? NodesTable.UnknownRow(row.Service.Node, row.Service.Role) : NodesTable.Row(row.Member),
        row.Service.Name,
        row.Service.Task.State,
        row.Host,
        ImageName.WithoutDigest(row.Image),
        row.Service.Task.Restarts.ToString(CultureInfo.InvariantCulture),
        row.Page,
    ];

    // Page is the URL of the node's web UI.
    private sealed record StackRow(StackService Service, NodeRecord? Member, string Host, string Page)
    {
        // The task may still run an older image than the service specifies. An image ID is unreadable, so show the name instead.
        public string Image => ImageName.IsId(Service.Task.Image) ? Service.NamedImage : Service.Task.Image;
    }
}
