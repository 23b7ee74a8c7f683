using Grpc.Core;
using Paxos.Consensus.Messages;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;

namespace Paxos.Node.ClientApi.Reconfiguring;

/// <summary>The gRPC service that lists and changes the acceptors. The leader serves it; other nodes forward the call once.</summary>
internal sealed class AcceptorsService(
    AcceptorsRequests proposer, AdminRelay relay, MemberCalls members, INodeStatusSource status, TimeProvider timeProvider)
    : Acceptors.AcceptorsBase
{
    /// <summary>Below <see cref="AdminRelay.Timeout"/>, so that a node that passes the call on gets the leader's own response.</summary>
    private static readonly TimeSpan DecisionTimeout = TimeSpan.FromMilliseconds(1_500);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    public override async Task<AcceptorsState> GetAcceptors(GetAcceptorsRequest request, ServerCallContext context) =>
        await RequestLocallyAsync(new AcceptorsRequest(0), context.CancellationToken)
        ?? await ForwardAsync((leader, options) => leader.GetAcceptorsAsync(request, options), context);

    public override async Task<AcceptorsState> ChangeAcceptors(ChangeAcceptorsRequest request, ServerCallContext context)
    {
        if (await RequestLocallyAsync(AcceptorsMapping.ToRequest(request), context.CancellationToken) is not { } proposed)
        {
            return await ForwardAsync((leader, options) => leader.ChangeAcceptorsAsync(request, options), context);
        }

        // Another leader may have committed a competing change from the same epoch (configuration version), and only the first in the log
        // takes effect (rule E1 in protocol.md). So success requires that the new configuration has the requested names and disks.
        var joiningDisks = proposed.Disks.Where(disk => disk.Standing == AcceptorStanding.Joining).Select(disk => disk.DiskId).ToHashSet();
        return request.DryRun ? proposed : await WaitUntilDecidedAsync(
            state => state.Epoch > request.FromEpoch && state.Names.ToHashSet().SetEquals(request.Names)
                && joiningDisks.IsSubsetOf(state.Disks.Where(disk => disk.Needed).Select(disk => disk.DiskId)),
            context);
    }

    /// <summary>Replaces the list of members that were added but have not joined yet.</summary>
    public override async Task<AcceptorsState> SetExpectedMembers(ExpectedMemberList request, ServerCallContext context) =>
        await RequestLocallyAsync(AcceptorsMapping.ToRequest(request), context.CancellationToken) is null
            ? await ForwardAsync((leader, options) => leader.SetExpectedMembersAsync(request, options), context)
            : await WaitUntilDecidedAsync(state => state.Expected.Version > request.Version || state.Expected.Equals(request), context);

    /// <summary>The leader's state for the node's own use, which is frequent, and so keeps its connection.</summary>
    /// <exception cref="RpcException">No leader responds.</exception>
    public async Task<AcceptorsState> ReadAsync(CancellationToken cancellationToken) =>
        await RequestLocallyAsync(new AcceptorsRequest(0), cancellationToken) ?? await ForwardAsync(
            isForwarded: false,
            (leader, headers) => members.ReadAsync(
                leader,
                (channel, options) => new Acceptors.AcceptorsClient(channel).GetAcceptorsAsync(new GetAcceptorsRequest(), options),
                members.OptionsFor(leader).WithHeaders(headers).WithCancellationToken(cancellationToken)));

    // Null if this process does not lead.
    private async Task<AcceptorsState?> RequestLocallyAsync(AcceptorsRequest request, CancellationToken cancellationToken) =>
        await proposer.RequestAsync(request, cancellationToken) switch
        {
            { Refusal: { } refusal } => throw AcceptorsMapping.ToException(refusal),
            { Report: { } report } => AcceptorsMapping.ToWire(report, status.Current.Name),
            _ => null,
        };

    private async Task<AcceptorsState> WaitUntilDecidedAsync(Func<AcceptorsState, bool> isDecided, ServerCallContext context)
    {
        var start = timeProvider.GetTimestamp();
        while (timeProvider.GetElapsedTime(start) < DecisionTimeout)
        {
            await Task.Delay(PollInterval, timeProvider, context.CancellationToken);
            if (await RequestLocallyAsync(new AcceptorsRequest(0), context.CancellationToken) is { } state && isDecided(state))
            {
                return state;
            }
        }

        throw Unavailable("The change was proposed, but its outcome is unknown. Check 'paxosctl acceptors', and retry if needed.");
    }

    private Task<AcceptorsState> ForwardAsync(
        Func<Acceptors.AcceptorsClient, CallOptions, AsyncUnaryCall<AcceptorsState>> call, ServerCallContext context) => ForwardAsync(
        isForwarded: context.RequestHeaders.Get(AdminRelay.ForwardedHeader) is not null,
        (leader, headers) =>
            relay.CallAsync(leader, (channel, options) => call(new(channel), options.WithHeaders(headers)), context.CancellationToken));

    private async Task<AcceptorsState> ForwardAsync(bool isForwarded, Func<string, Metadata, Task<AcceptorsState>> callLeader)
    {
        var current = status.Current;
        if (current.Leader is not { } leader || leader == current.Name || isForwarded)
        {
            throw Unavailable($"{current.Name} knows no leader to forward the request to: the cluster {current.Service.Sentence}.");
        }

        try
        {
            return await callLeader(leader, new Metadata { { AdminRelay.ForwardedHeader, current.Name } });
        }
        catch (RpcException failure)
        {
            // A new exception, because the trailers of a failed call also hold the other node's HTTP headers.
            if (AcceptorsMapping.FindRule(failure) is { } rule)
            {
                throw AcceptorsMapping.ToException(new(rule, failure.Status.Detail));
            }

            throw Unavailable(failure.Status.Detail);
        }
    }

    private static RpcException Unavailable(string message) => new(new Status(StatusCode.Unavailable, message));
}
