using System.Net.Sockets;
using Grpc.Core;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Forwards calls to the admin service of other members, so that administrators need to reach only the client nodes. Thread-safe.
/// </summary>
internal sealed class AdminRelay(INodeStatusSource status, AddressBook addresses, PeerDialler dialler, NodeMeters meters)
{
    /// <summary>Marks a forwarded call, so that the next node does not forward it again.</summary>
    public const string ForwardedHeader = "paxos-forwarded";

    /// <summary>How long a member may take, excluding network time; it usually responds within milliseconds.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>Round trips of a call on a new connection: one each for DNS, TCP and the call, and up to two for TLS.</summary>
    private const int RoundTrips = 5;

    /// <summary>A longer round trip indicates a stalled process, not distance.</summary>
    private static readonly TimeSpan RoundTripMax = TimeSpan.FromSeconds(1);

    /// <summary>What the network adds to a call to a member, by the measured round trip.</summary>
    public TimeSpan NetworkTimeTo(string name) => RoundTrips * new TimeSpan(Math.Min(meters.RoundTripTo(name).Ticks, RoundTripMax.Ticks));

    /// <summary>How long a call to a member may take, its connection included.</summary>
    public TimeSpan TimeoutFor(string name) => Timeout + NetworkTimeTo(name);

    /// <summary>The status of a member, as JSON.</summary>
    /// <exception cref="RpcException">The member is unknown, or does not respond.</exception>
    public async Task<string> ReadStatusAsync(string name, CancellationToken cancellationToken)
    {
        if (name == status.Current.Name)
        {
            return status.Current.ToJson();
        }

        var response = await CallAsync(
            name, (channel, options) => new Admin.AdminClient(channel).GetStatusAsync(new GetStatusRequest(), options), cancellationToken);
        return response.Json;
    }

    /// <summary>
    /// Requests that the leader transfers its leadership to <paramref name="target"/>; if that is empty, the leader chooses.
    /// </summary>
    /// <returns>The old leader, and the proposer that takes over.</returns>
    /// <exception cref="RpcException">There is no leader, no proposer can take over, or the leader does not respond.</exception>
    public async Task<(string Leader, string Target)> MoveLeaderAsync(string target, CancellationToken cancellationToken)
    {
        var current = status.Current;
        var leader = current.Leader ?? throw new RpcException(new Status(
            StatusCode.FailedPrecondition,
                $"The leadership cannot be moved because no leader is known: the cluster {current.Service.Sentence}."));

        // Pin keeps the leadership at a user-chosen target, even if another proposer is nearer to the acceptors.
        var request = new HandOverRequest { Target = target, Pin = target.Length > 0 };
        var response = await CallAsync(
            leader, (channel, options) => new Admin.AdminClient(channel).HandOverAsync(request, options), cancellationToken);
        return (leader, response.Target);
    }

    /// <summary>A connection to a member's peer port.</summary>
    /// <exception cref="RpcException">The member is unknown, does not respond, or cannot prove its name.</exception>
    public async Task<PeerConnection> ConnectAsync(string name, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var timeout = TimeoutFor(name);
        deadline.CancelAfter(timeout);

        // The book hears of a member in gossip a little later than the status does.
        var gossiped = status.Current.Members.Where(member => member.Name == name && member.PeerAddress.Length > 0);
        string[] known = [.. addresses.FindAll(name).Union(gossiped.Select(member => member.PeerAddress))];
        return known.Length > 0
            ? await dialler.ConnectAsync(name, known, timeout, deadline.Token)
            : throw new RpcException(new Status(StatusCode.NotFound, $"{status.Current.Name} knows no member '{name}'."));
    }

    /// <summary>Calls a member's peer port, on a connection of its own: calls are rare, and the member may have a new address.</summary>
    /// <exception cref="RpcException">The member is unknown, does not respond, or refuses.</exception>
    public async Task<T> CallAsync<T>(
        string name, Func<ChannelBase, CallOptions, AsyncUnaryCall<T>> call, CancellationToken cancellationToken)
    {
        var options = new CallOptions(deadline: DateTime.UtcNow + TimeoutFor(name), cancellationToken: cancellationToken);
        using var connection = await ConnectAsync(name, cancellationToken);
        try
        {
            return await call(connection.Channel, options);
        }
        catch (RpcException failure) when (failure.Status.DebugException is HttpRequestException or SocketException or IOException
            || failure.StatusCode == StatusCode.DeadlineExceeded)
        {
            // If the peer was authenticated and the connection then broke, the peer has rejected this node.
            throw connection.Identity is not null && failure.StatusCode != StatusCode.DeadlineExceeded
                ? new PeerRefusedException(connection.ExplainClose(name, status.Current.Name))
                : new RpcException(
                    new Status(StatusCode.Unavailable, $"{name} does not respond on {connection.Channel.Target}: {failure.Status.Detail}"));
        }
    }
}
