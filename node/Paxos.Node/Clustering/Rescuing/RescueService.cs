using Grpc.Core;
using Paxos.Consensus.Log;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Guarding;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Serving.Learning;
using Paxos.Serving.Roles;
using Paxos.Store.Values;

namespace Paxos.Node.Clustering.Rescuing;

/// <summary>
/// The gRPC service Rescue (rescue.proto), which exports a snapshot from a cluster that has lost its quorum. The chosen learner makes the
/// export; other nodes forward the call.
/// </summary>
/// <remarks>
/// <c>Plan</c> asks every acceptor and learner what its disk holds. <c>Export</c> repeats that for ten seconds, to confirm that the
/// acceptors declared lost stay unreachable. It then copies the learner's state, applies the later log entries that surviving acceptors
/// have accepted (their votes, which may never have been committed), and streams the result. The old cluster is not changed.
/// </remarks>
internal sealed class RescueService(
    AdminRelay relay, RoleReader reader, INodeStatusSource status, SnapshotUpload upload, NodeOptions options, TimeProvider timeProvider)
    : Rescue.RescueBase
{
    /// <summary>How long lost acceptors must stay unreachable before an export, so that a restart is not mistaken for a loss.</summary>
    private static readonly TimeSpan LossConfirmationTime = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(1);

    // An export may hold a second copy of the store, so only one runs at a time.
    private int runningExports;

    public override Task<RescuePlan> Plan(RescuePlanRequest request, ServerCallContext context) => PlanAsync(context.CancellationToken);

    public override async Task Export(
        RescueExportRequest request, IServerStreamWriter<SnapshotResponse> responseStream, ServerCallContext context)
    {
        if (!SettingRule.Name.IsValid(request.Learner))
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"--from must be {SettingRule.Name.Requirement}."));
        }

        await CheckAsync(request, context.CancellationToken);
        if (request.Learner != status.Current.Name)
        {
            await ForwardAsync(request, responseStream, context);
            return;
        }

        await ExportAloneAsync(request, responseStream, IsCallerUnverified(context), context.CancellationToken);
    }

    public override Task<UploadResponse> Upload(IAsyncStreamReader<UploadRequest> requestStream, ServerCallContext context) =>
        upload.ReceiveAsync(requestStream, context);

    /// <summary>Exports this learner's state, with all disks that do not respond now declared as lost.</summary>
    /// <returns>The revision of the snapshot.</returns>
    public async Task<long> ExportOwnAsync(string clusterId, IServerStreamWriter<SnapshotResponse> target)
    {
        var plan = await PlanAsync(CancellationToken.None);
        var lost = plan.Acceptors.Where(acceptor => acceptor.Lost).Select(acceptor => $"{acceptor.Name}={acceptor.DiskId}");
        var request = new RescueExportRequest { ClusterId = clusterId, Learner = status.Current.Name, Lost = { lost } };
        return await ExportAloneAsync(request, target, isUnverified: false, CancellationToken.None);
    }

    private static RpcException Refusal(string message) => new(new Status(StatusCode.FailedPrecondition, message));

    private static bool IsCallerUnverified(ServerCallContext context) => context.RequestHeaders.Get(CallGuard.UncheckedHeader) is not null;

    private async Task<RescuePlan> PlanAsync(CancellationToken cancellationToken)
    {
        // Configured acceptors are queried too, because gossip takes seconds to find them after a restart.
        var current = status.Current;
        var learners = current.Members.Where(member => member.Roles.Contains("learner")).Select(member => member.Name).ToList();
        var nodesWithData = current.Members.Where(member => member.Roles.Contains("acceptor")).Select(member => member.Name)
            .Union(current.Acceptors.Select(acceptor => acceptor.Name))
            .Union(options.Acceptors.Select(acceptor => acceptor.Name))
            .Union(learners);
        var nodes = await Task.WhenAll(nodesWithData.Select(
            async name => new Inspection(name, learners.Contains(name), await TryInspectAsync(name, cancellationToken))));
        return RescuePlanner.Plan(nodes) ?? throw Refusal(
            $"{status.Current.Name} reaches no acceptor or learner that belongs to a cluster. Start all nodes with intact disks, or "
            + "give a learner's peer port as --endpoints.");
    }

    private async Task<RescuePlan> CheckAsync(RescueExportRequest request, CancellationToken cancellationToken)
    {
        var plan = await PlanAsync(cancellationToken);
        return RescuePlanner.FindObjection(plan, request) is { } objection ? throw Refusal(objection) : plan;
    }

    private async Task<long> ExportAloneAsync(
        RescueExportRequest request, IServerStreamWriter<SnapshotResponse> target, bool isUnverified, CancellationToken cancellationToken)
    {
        try
        {
            return Interlocked.Increment(ref runningExports) > 1
                ? throw Refusal($"Another rescue from {request.Learner} is in progress. Wait for it.")
                : await ExportHereAsync(request, target, isUnverified, cancellationToken);
        }
        finally
        {
            Interlocked.Decrement(ref runningExports);
        }
    }

    private async Task<long> ExportHereAsync(
        RescueExportRequest request, IServerStreamWriter<SnapshotResponse> target, bool isUnverified, CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        RescuePlan plan;
        do
        {
            await Task.Delay(RecheckInterval, timeProvider, cancellationToken);
            plan = await CheckAsync(request, cancellationToken);
        }
        while (timeProvider.GetElapsedTime(start) < LossConfirmationTime);

        // Salvage returns a copy of the learner's state, to which further votes can be applied.
        using var state = await reader.ReadAsync(roles => roles.OfType<Learner>().FirstOrDefault()?.Salvage(), cancellationToken)
            ?? throw Refusal($"{request.Learner} has no state to export. Choose another learner, or restore a backup.");
        try
        {
            await SendAsync(state, plan, target, isUnverified, cancellationToken);
            return state.ReadStore().Revision;
        }
        catch (ValueUnreadableException failure)
        {
            throw Refusal($"The export failed because {request.Learner} cannot read a stored value from its disk. {failure.Message} "
                + "Choose another learner, or restore a backup.");
        }
    }

    private async Task SendAsync(
        SalvagedState state,
        RescuePlan plan,
        IServerStreamWriter<SnapshotResponse> target,
        bool isUnverified,
        CancellationToken cancellationToken)
    {
        await ApplySurvivingVotesAsync(state, plan, cancellationToken);
        if (state.ReadStore().Metadata.Access.State.IsEnabled && isUnverified)
        {
            throw Refusal(
                "The store has users, and the client node could not verify root's credentials, which an export requires. "
                + $"Give the peer port of {status.Current.Name} as --endpoints.");
        }

        if (!state.ReadStore().Metadata.Replica.Rules.IsRestorable)
        {
            throw Refusal("The cluster is a replica whose copy of its source is incomplete. Create a new replica instead.");
        }

        var head = new SnapshotHead { ClusterId = Convert.ToUInt64(plan.ClusterId, 16), RescuedSlot = state.AppliedTo.Number };
        await SnapshotSender.SendAsync(state.ReadStore(), head, target, cancellationToken);
    }

    // Applies the surviving acceptors' votes beyond the learner's last slot. If one of them fails meanwhile, the rescue fails, because
    // continuing without its votes would lose writes silently.
    private async Task ApplySurvivingVotesAsync(SalvagedState state, RescuePlan plan, CancellationToken cancellationToken)
    {
        IReadOnlyList<Vote>[] pages;
        do
        {
            pages = await Task.WhenAll(plan.Acceptors.Where(acceptor => !acceptor.Lost).Select(async acceptor =>
            {
                var node = new Inspection(acceptor.Name, false, await InspectAsync(acceptor.Name, state.AppliedTo.Next, cancellationToken));
                return node.Votes is { } page && page.Acceptor.ToString() == acceptor.DiskId
                    ? page.Votes
                    : throw Refusal($"The disk of {acceptor.Name} was replaced during the rescue. Start over with paxosctl rescue plan.");
            }));
        }
        while (state.Apply(pages));
    }

    private async Task ForwardAsync(RescueExportRequest request, IServerStreamWriter<SnapshotResponse> target, ServerCallContext context)
    {
        if (context.RequestHeaders.Get(AdminRelay.ForwardedHeader) is not null)
        {
            throw Refusal(
                $"The address of {request.Learner} points to a different node, {status.Current.Name}. "
                + $"Give the peer port of {request.Learner} as --endpoints.");
        }

        var headers = new Metadata { { AdminRelay.ForwardedHeader, status.Current.Name } };
        if (IsCallerUnverified(context))
        {
            headers.Add(CallGuard.UncheckedHeader, "true");
        }

        using var connection = await relay.ConnectAsync(request.Learner, context.CancellationToken);
        using var call = new Rescue.RescueClient(connection.Channel).Export(request, headers, cancellationToken: context.CancellationToken);
        try
        {
            await foreach (var part in call.ResponseStream.ReadAllAsync(context.CancellationToken))
            {
                await target.WriteAsync(part, context.CancellationToken);
            }
        }
        catch (RpcException failure)
        {
            // A new exception drops the trailers, which include the other node's HTTP headers.
            throw new RpcException(failure.Status);
        }
    }

    private async Task<InspectResponse> TryInspectAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await InspectAsync(name, Slot.None, cancellationToken);
        }
        catch (PeerRefusedException refusal) when (!refusal.IsOtherNode)
        {
            // Expired certificates look like a lost quorum, and a rescue would give up the votes on healthy disks.
            throw Refusal($"{name} may still be running. Correct the certificates, or stop that process. {refusal.Status.Detail}");
        }
        catch (RpcException failure) when (failure.StatusCode is StatusCode.Unavailable or StatusCode.NotFound)
        {
            return new InspectResponse();
        }
    }

    private Task<InspectResponse> InspectAsync(string name, Slot votesFrom, CancellationToken cancellationToken) => relay.CallAsync(
        name,
        (channel, call) => new RescueSource.RescueSourceClient(channel).InspectAsync(new() { VotesFrom = votesFrom.Number }, call),
        cancellationToken);
}
