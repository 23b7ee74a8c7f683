using System.Diagnostics;
using System.Text.Json;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reconfiguring;
using Paxos.Administration.Reporting;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>Queries and administers the nodes of a Swarm stack through its client nodes, which serve the etcd API.</summary>
public sealed class StackMembers : IDisposable
{
    private static readonly TimeSpan ConnectionTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Covers the leader's one-second transfer timeout, plus the time until its status shows the result.</summary>
    private static readonly TimeSpan TransferAttemptTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Enough for several attempts, so that one of them succeeds on a busy machine.</summary>
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromSeconds(10);

    private readonly RolloutContext context;
    private readonly IReadOnlyList<StackService> services;
    private readonly StoreConnection? connection;
    private readonly bool isOwn;

    public StackMembers(RolloutContext context, IReadOnlyList<StackService> services, SwarmHosts hosts, StackAccess access)
    {
        this.context = context;
        this.services = services;
        var own = StackEndpoints.List(DockerCli.FromEnvironment(context.ReadVariable), services, hosts, access.SettingsFor);
        var given = from client in services.Where(service => service.Roles.Contains(NodeNames.Client)).TakeLast(1)
                    from endpoint in context.Endpoints
                    select endpoint with { Settings = access.SettingsFor(client) };
        isOwn = own.Count > 0;
        connection = (isOwn ? own : given).ToArray() is [_, ..] all ? new(all, ConnectionTimeout) : null;
    }

    /// <summary>Whether a published port or a tunnel leads to the stack's own nodes.</summary>
    internal bool HasWay => isOwn;

    /// <summary>Why the latest request for a node's status failed; null if it did not.</summary>
    public string? Failure { get; private set; }

    /// <summary>Connects only to the stack's own nodes.</summary>
    /// <exception cref="CommandFailure">There is no way to them.</exception>
    public StoreConnection OwnConnection =>
        isOwn ? connection! : throw CommandFailure.Rejected($"The stack cannot be asked: {StackEndpoints.NoWay}.");

    /// <inheritdoc cref="OwnConnection"/>
    public AcceptorsConnection Acceptors => field ??= new AcceptorsConnection(OwnConnection, context.Reporter);

    private StoreConnection Connection => connection ?? OwnConnection;

    internal async Task<LeaderResponse> AskLeaderAsync(CancellationToken cancellationToken)
    {
        try
        {
            return new(await Acceptors.ReadAsync(ConnectionTimeout, cancellationToken));
        }
        catch (CommandFailure failure)
        {
            return new(Acceptors: null, failure);
        }
    }

    /// <summary>Asks a client node whether the store serves.</summary>
    internal async Task<ClusterHealth> ReadHealthAsync(CancellationToken cancellationToken)
    {
        if (!isOwn)
        {
            return ClusterHealth.Unasked(StackEndpoints.NoWay);
        }

        try
        {
            var status = await OwnConnection.CallAsync(
                Effect.None, (channel, options) => channel.Node.StatusAsync(new(), options), cancellationToken);
            var serves = Fact.Of(status.Service.State != ServiceStatus.DoesNotServe);
            var reason = PrintableText.FromText($"the cluster {status.Service.Sentence}");
            return new(serves, reason, status.ClusterId is "" ? null : status.ClusterId);
        }
        catch (CommandFailure failure)
        {
            var reason = failure.Message.TrimEnd('.');
            return failure.ExitCode == PaxosctlExitCode.Unreachable ? ClusterHealth.Silent(reason) : ClusterHealth.Unasked(reason);
        }
    }

    /// <summary>
    /// Asks for a node's state. Where there is no way to the cluster, Swarm's health check decides, and a leader transfers its leadership
    /// only while it shuts down.
    /// </summary>
    internal async Task<NodeState> ReadNodeAsync(StackService service, CancellationToken cancellationToken) =>
        await ReadStatusAsync(service.Node, cancellationToken) is { } status
            ? new(status.Ready, status.IsLeading, status.Reason)
            : new(!isOwn && service.Task.Runs ? true : null, IsLeader: false, Failure!);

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
    public Task<NodesResponse> ReadAllAsync(CancellationToken cancellationToken) =>
        Connection.CallAsync(Effect.None, (channel, options) => channel.Node.NodesAsync(new NodesRequest(), options), cancellationToken);

    /// <summary>Returns the cluster version; null if the node that responds does not know it, or none responds.</summary>
    public async Task<string?> ReadClusterVersionAsync(CancellationToken cancellationToken)
    {
        try
        {
            var response = await OwnConnection.CallAsync(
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
    public async Task TransferLeadershipAsync(string leader, string target, IProgressLine progress, CancellationToken cancellationToken)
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
    public async Task<NodeReport?> ReadStatusAsync(string node, CancellationToken cancellationToken)
    {
        try
        {
            var response = await Connection.CallAsync(
                Effect.None,
                (channel, options) => channel.Node.MemberStatusAsync(new MemberStatusRequest { Name = node }, options),
                cancellationToken);
            Failure = null;
            return NodeReport.Parse(response.Json);
        }
        catch (Exception failure) when (failure is CommandFailure or JsonException)
        {
            Failure = failure.Message;
            return null;
        }
    }

    /// <summary>Returns the nodes that are ready and have a complete copy of the store on disk.</summary>
    /// <param name="waited">How long the caller has waited. A learner's unsynced log counts only after the OS writeback time.</param>
    public async Task<IReadOnlyList<string>> FindCopiesAsync(
        IReadOnlyList<string> nodes, TimeSpan waited, CancellationToken cancellationToken)
    {
        var statuses = new Dictionary<string, NodeReport?>(StringComparer.Ordinal);
        foreach (var node in nodes.Union(services.Where(it => it is { Role: NodeNames.Acceptor, Task.Runs: true }).Select(it => it.Node)))
        {
            statuses[node] = await ReadStatusAsync(node, cancellationToken);
        }

        var trimmedTo = statuses.Values.Max(status => status?.Acceptor?.TrimmedTo);
        return
        [
            .. nodes.Where(node => trimmedTo is not null && statuses[node] is { Ready: true, Learner: { } learner }
                && new StoreCopy(learner.SnapshotSlot, learner.AppliedTo).Covers(trimmedTo.Value, waited)),
        ];
    }

    public void Dispose() => connection?.Dispose();

    private async Task<bool> HasTransferredAsync(string leader, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (await ReadStatusAsync(leader, cancellationToken) is { IsLeading: true })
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

/// <param name="IsReady">Null if the node does not respond.</param>
/// <param name="Reason">Why it is not ready, or does not respond.</param>
internal sealed record NodeState(bool? IsReady, bool IsLeader, string Reason);
