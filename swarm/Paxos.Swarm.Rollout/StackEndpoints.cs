using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Finds the way to a stack's own client nodes: their published ports, or else a tunnel through a node on this host.</summary>
public static class StackEndpoints
{
    public const string NoWay = "no client port is published, and this host has no node to connect through. Use "
        + "a manager that has one, or set spec.publish.clientFrom and deploy";

    /// <summary>Returns none if there is no way. The tunnels come last, for published ports that this machine cannot reach.</summary>
    public static IReadOnlyList<Endpoint> List(
        DockerCli docker, IReadOnlyList<StackService> services, SwarmHosts hosts, Func<StackService, ClientSettings> settingsFor)
    {
        var clients = services.Where(service => service.Roles.Contains(NodeNames.Client)).ToList();
        var published = clients.Where(it => it.Task.Host.Length > 0 && it.Ports.ContainsKey(NodeImage.ClientPort)).Select(client =>
            new Endpoint(hosts.AddressOf(client.Task.Host), client.Ports[NodeImage.ClientPort]) { Settings = settingsFor(client) });
        var local = services.FirstOrDefault(service => service.Task.Host == hosts.LocalId);
        var tunnels = local is null ? [] : clients.OrderBy(client => !client.Task.Runs).Select(client =>
            new Endpoint(client.Node, NodeImage.ClientPort)
            {
                Settings = settingsFor(client) with { Tunnel = (target, token) => StackTunnel.OpenAsync(docker, local, target, token) },
            });
        return [.. published, .. tunnels];
    }

    /// <summary>Returns the endpoints of a stack for any command.</summary>
    /// <param name="readSettings">Reads the command's options. It gets root's files from the stack's TLS folder as their defaults.</param>
    /// <exception cref="CommandFailure">There is no such stack, or no way to it.</exception>
    public static async Task<IReadOnlyList<Endpoint>> ResolveAsync(
        Func<string, string?> readVariable,
        string stack,
        Func<ConnectionFiles?, Task<ClientSettings>> readSettings,
        CancellationToken cancellationToken)
    {
        var docker = DockerCli.FromEnvironment(readVariable);
        await docker.CheckManagerAsync(cancellationToken);
        var services = await StackState.ReadExistingAsync(docker, stack, cancellationToken);
        var hasTls = services.All(service => service.Tls != TlsStage.Off);
        var folder = hasTls ? new StackAccess(stack, new(Folder: null)).FindFolder(services) : null;
        var files = folder?.Exists == true ? folder.FilesOfRoot : null;
        var settings = await readSettings(files) with { Origin = Endpoint.StackScheme + stack };
        var endpoints = List(docker, services, await SwarmHosts.ReadAsync(docker, cancellationToken), _ => settings);

        // Commands that report on each endpoint would name a node twice.
        endpoints = endpoints.Where(endpoint => endpoint.Settings.Tunnel is null).ToList() is [_, ..] published ? published : endpoints;
        return endpoints.Count > 0
            ? [.. endpoints.Select(endpoint => hasTls ? endpoint with { Scheme = Uri.UriSchemeHttps } : endpoint)]
            : throw CommandFailure.Unreachable($"The stack '{stack}' cannot be reached: {NoWay}.");
    }
}
