using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Reconfiguring;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;
using Paxos.Operator.Api.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Queries and administers the nodes of a Swarm stack through its client nodes, which serve the etcd API.</summary>
/// <param name="context">The endpoints to use where the stack publishes no client port.</param>
internal sealed class StackMembers(CommandContext context, IReadOnlyList<StackService> services, SwarmHosts hosts, StackAccess access)
    : IDisposable
{
    private static readonly TimeSpan ConnectionTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Covers the leader's one-second transfer timeout, plus the time until its status shows the result.</summary>
    private static readonly TimeSpan TransferAttemptTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Enough for several attempts, so that one of them succeeds on a busy machine.</summary>
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromSeconds(10);

    private readonly StoreConnection? connection = StackTunnel.IsNeeded(services)
        ? ConnectByTunnel(DockerCli.FromEnvironment(context.Environment), services, access)
        : Connect(context.Endpoints, services, hosts, access);

    /// <summary>Why the latest request for a node's status failed; null if it did not.</summary>
    public string? Failure { get; private set; }

    /// <summary>Connects only through the stack's own ports: any other endpoint may belong to another cluster.</summary>
    /// <exception cref="CommandFailure">The stack has no such port.</exception>
    public StoreConnection OwnConnection => services.Any(IsPublished) || StackTunnel.IsNeeded(services)
        ? Connection
        : throw CommandFailure.Rejected("No client node has a published port. Set spec.publish.clientFrom and deploy first.");

    /// <inheritdoc cref="OwnConnection"/>
    public AcceptorsConnection Acceptors => field ??= new AcceptorsConnection(OwnConnection, context.Environment);

    private StoreConnection Connection =>
        connection ?? throw CommandFailure.Unreachable(
            "The stack has no published client port. Pass a client node's address with --endpoints, or deploy spec.publish.clientFrom.");

    /// <exception cref="CommandFailure">No leader responds.</exception>
    public Task<AcceptorsState> ReadAcceptorsAsync(CancellationToken cancellationToken) =>
        Acceptors.ReadAsync(ConnectionTimeout, cancellationToken);

    /// <summary>
    /// Whether a node is ready, and whether it leads. Where no client port can be reached, Swarm's health check decides, and a leader
    /// transfers its leadership only while it shuts down.
    /// </summary>
    public async Task<(bool IsReady, bool IsLeader)> ReadStateAsync(StackService service, CancellationToken cancellationToken)
    {
        if (await ReadStatusAsync(service.Node, cancellationToken) is { } status)
        {
            return ((bool)status["ready"]!, IsLeading(status));
        }

        var isReachable = StackTunnel.IsNeeded(services) || services.Any(other => other.Ports.ContainsKey(NodeImage.ClientPort));
        return (!isReachable && service.Task.Runs, false);
    }

    /// <summary>
    /// The status of a replica that waits for its source or copies it; null for any other cluster. Until such a replica has its source's
    /// users, this is the only call that its client ports accept.
    /// </summary>
    public async Task<ReplicaInfo?> ReadIncompleteReplicaAsync(CancellationToken cancellationToken)
    {
        if (!StackReplica.NamesSource(services))
        {
            return null;
        }

        try
        {
            var replica = await Connection.CallAsync(
                Effect.None,
                (channel, options) => new Replica.ReplicaClient(channel.Invoker).GetStatusAsync(new(), options),
                cancellationToken);
            return replica.Stage is ReplicaInfo.Types.Stage.Copying or ReplicaInfo.Types.Stage.Replaying ? replica : null;
        }
        catch (CommandFailure)
        {
            return null;
        }
    }

    /// <exception cref="CommandFailure">No client node responds.</exception>
    public async Task<IReadOnlyDictionary<string, NodeRecord>> ReadAllAsync(CancellationToken cancellationToken)
    {
        var response = await Connection.CallAsync(
            Effect.None, (channel, options) => channel.Node.NodesAsync(new NodesRequest(), options), cancellationToken);
        return response.Nodes.ToDictionary(node => node.Name, StringComparer.Ordinal);
    }

    /// <summary>Returns the cluster version; null if the node that responds does not know it, or none responds.</summary>
    public async Task<string?> ReadClusterVersionAsync(CancellationToken cancellationToken)
    {
        // Any endpoint that is not the stack's own may belong to another cluster.
        using var tunnel = services.Any(IsPublished)
            ? null
            : ConnectByTunnel(DockerCli.FromEnvironment(context.Environment), services, access);
        try
        {
            var response = await (tunnel ?? OwnConnection).CallAsync(
                Effect.None, (channel, options) => channel.Node.NodesAsync(new NodesRequest(), options), cancellationToken);
            return response.ClusterVersion.Length > 0 ? response.ClusterVersion : null;
        }
        catch (CommandFailure failure)
        {
            Failure = failure.Message;
            return null;
        }
    }

    /// <summary>
    /// Requests a leadership transfer, with retries, because a transfer times out after a second. If all attempts fail, the leader is
    /// stopped anyway. It tries once more during shutdown; failing that, an election briefly delays writes.
    /// </summary>
    /// <param name="target">The next leader; empty for any.</param>
    public async Task TransferLeadershipAsync(string leader, string target, ProgressLine progress, CancellationToken cancellationToken)
    {
        progress.Show($"Transferring leadership away from {leader}.");
        var clock = Stopwatch.StartNew();
        do
        {
            try
            {
                await Connection.CallAsync(
                    Effect.Changes,
                    (channel, options) => channel.Node.MoveLeaderAsync(new MoveLeaderRequest { Target = target }, options),
                    cancellationToken);
            }
            catch (CommandFailure failure)
            {
                progress.Show($"{leader} failed to transfer its leadership: {failure.Message}");
            }

            if (await HasTransferredAsync(leader, cancellationToken))
            {
                return;
            }
        }
        while (clock.Elapsed < TransferTimeout);
    }

    /// <summary>A node's status.json; null if it does not respond.</summary>
    public async Task<JsonNode?> ReadStatusAsync(string node, CancellationToken cancellationToken)
    {
        try
        {
            var response = await Connection.CallAsync(
                Effect.None,
                (channel, options) => channel.Node.MemberStatusAsync(new MemberStatusRequest { Name = node }, options),
                cancellationToken);
            Failure = null;
            return JsonNode.Parse(response.Json);
        }
        catch (CommandFailure failure)
        {
            Failure = failure.Message;
            return null;
        }
    }

    /// <summary>Returns the nodes that are ready and have a complete copy of the store on disk.</summary>
    /// <param name="waited">How long the caller has waited. A learner's unsynced log counts only after the OS writeback time.</param>
    public async Task<IReadOnlyList<string>> FindCopiesAsync(
        IEnumerable<string> nodes, TimeSpan waited, CancellationToken cancellationToken)
    {
        var trimmedTo = 0L;
        var copies = new List<(string Node, StoreCopy Copy)>();
        foreach (var node in nodes)
        {
            var status = await ReadStatusAsync(node, cancellationToken);
            trimmedTo = Math.Max(trimmedTo, (long?)status?["acceptor"]?["trimmedTo"] ?? 0);
            if (status?["learner"] is { } learner && (bool)status["ready"]!)
            {
                copies.Add((node, new StoreCopy((long)learner["snapshotSlot"]!, (long)learner["appliedTo"]!)));
            }
        }

        return [.. copies.Where(one => one.Copy.Covers(trimmedTo, waited)).Select(one => one.Node)];
    }

    public void Dispose() => connection?.Dispose();

    private static bool IsPublished(StackService service) =>
        service.Task.Host.Length > 0 && service.Ports.ContainsKey(NodeImage.ClientPort);

    private static StoreConnection? Connect(
        IReadOnlyList<Endpoint> fallbackEndpoints, IReadOnlyList<StackService> services, SwarmHosts hosts, StackAccess access)
    {
        var endpoints = services.Any(IsPublished)
            ? from client in services.Where(IsPublished)
              let endpoint = new Endpoint(hosts.AddressOf(client.Task.Host), client.Ports[NodeImage.ClientPort])
              select endpoint with { Settings = access.SettingsFor(client) }
            : from client in services.Where(service => service.Roles.Contains(NodeNames.Client)).TakeLast(1)
              from endpoint in fallbackEndpoints
              select endpoint with { Settings = access.SettingsFor(client) };
        return endpoints.ToArray() is [_, ..] all ? new(all, ConnectionTimeout) : null;
    }

    private static StoreConnection? ConnectByTunnel(DockerCli docker, IReadOnlyList<StackService> services, StackAccess access)
    {
        var endpoints = services.Where(service => service.Roles.Contains(NodeNames.Client)).Select(client =>
            new Endpoint(client.Node, NodeImage.ClientPort)
            {
                Settings = access.SettingsFor(client) with { Tunnel = token => StackTunnel.OpenAsync(docker, client, token) },
            });
        return endpoints.ToArray() is [_, ..] all ? new(all, ConnectionTimeout) : null;
    }

    private static bool IsLeading(JsonNode status) => (string?)status["proposer"]?["state"] == "Leading";

    private async Task<bool> HasTransferredAsync(string leader, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (await ReadStatusAsync(leader, cancellationToken) is { } status && IsLeading(status))
        {
            if (clock.Elapsed > TransferAttemptTimeout)
            {
                return false;
            }

            await Task.Delay(PollInterval, cancellationToken);
        }

        return true;
    }
}
