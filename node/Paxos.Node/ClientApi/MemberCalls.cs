using Grpc.Core;
using Paxos.Api.Status;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Makes read-only calls on other members' peer ports, mostly of the gRPC service Reports (status, log and load statistics). An open web UI
/// polls every few seconds, and so do clients that list the members. So connections are kept until they have been idle for a while.
/// Thread-safe.
/// </summary>
internal sealed class MemberCalls(INodeStatusSource status, AdminRelay relay, TimeProvider timeProvider) : IDisposable
{
    /// <summary>Longer than any call, so that a connection is never closed while in use.</summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(45);

    private readonly Lock gate = new();
    private readonly Dictionary<string, (Task<PeerConnection> Opening, long UsedAt)> connections = new(StringComparer.Ordinal);
    private ITimer? timer;

    public delegate AsyncUnaryCall<T> Call<T>(Reports.ReportsClient node, CallOptions options);

    /// <summary>Whether gossip reports that the member has failed or shut down.</summary>
    public static bool IsAway(ClusterMember member) => member.State is "Dead" or "Left";

    /// <summary>Call options with the deadline for a quick request to a member.</summary>
    public CallOptions OptionsFor(string name) => new(deadline: DateTime.UtcNow + relay.TimeoutFor(name));

    /// <summary>Sends a request to all selected members in parallel.</summary>
    /// <param name="own">Produces this node's response locally, without a call.</param>
    public async Task<(IReadOnlyList<(string Name, T Response)> Responses, IReadOnlyList<string> Missing)> CallAllAsync<T>(
        Func<ClusterMember, bool> isWanted, Func<T> own, Call<T> call)
        where T : class
    {
        var current = status.Last;
        var results =
            await Task.WhenAll(current.Members.Where(isWanted).Select(async member => (member.Name, Response: await CallOneAsync(member))));
        return (
            [.. results.Where(result => result.Response is not null).Select(result => (result.Name, result.Response!))],
            [.. results.Where(result => result.Response is null).Select(result => result.Name)]);

        async Task<T?> CallOneAsync(ClusterMember member)
        {
            try
            {
                if (member.Name == current.Name)
                {
                    return own();
                }

                if (IsAway(member))
                {
                    return null;
                }

                return await CallAsync(member.Name, call, OptionsFor(member.Name));
            }
            catch (RpcException)
            {
                return null;
            }
        }
    }

    /// <summary>Sends a read-only request to one other member.</summary>
    /// <exception cref="RpcException">It is unknown, does not respond, or refuses.</exception>
    public Task<T> CallAsync<T>(string name, Call<T> call, CallOptions options) =>
        ReadAsync(name, (channel, it) => call(new(channel), it), options);

    /// <summary>The same for any service. The call may be made twice.</summary>
    /// <exception cref="RpcException">The member is unknown, does not respond, or refuses.</exception>
    public async Task<T> ReadAsync<T>(string name, Func<ChannelBase, CallOptions, AsyncUnaryCall<T>> call, CallOptions options)
    {
        for (var attempt = 1; ; attempt++)
        {
            var opening = GetOrConnect(name);
            var wasOpen = opening.IsCompletedSuccessfully;
            try
            {
                return await call((await opening).Channel, options);
            }
            catch (Exception failure) when (failure is ObjectDisposedException || !opening.IsCompletedSuccessfully
                || failure is RpcException { Status.DebugException: HttpRequestException or IOException }
                || failure is RpcException { StatusCode: StatusCode.DeadlineExceeded } || WasClosedByAnotherCall(failure, options))
            {
                Close(name, opening);

                // Retry once if a cached connection broke, because the member may have restarted since the last call.
                if (attempt > 1 || !wasOpen || failure is RpcException { StatusCode: StatusCode.DeadlineExceeded })
                {
                    throw failure is RpcException { StatusCode: StatusCode.NotFound } unknown
                        ? unknown
                        : new RpcException(new Status(StatusCode.Unavailable, $"{name} does not respond."));
                }
            }
        }
    }

    public void Dispose()
    {
        timer?.Dispose();
        CloseUnusedFor(TimeSpan.Zero);
    }

    // Calls share a connection. The first that fails closes it, which cancels the others.
    private static bool WasClosedByAnotherCall(Exception failure, CallOptions options) =>
        failure is RpcException { StatusCode: StatusCode.Cancelled } && !options.CancellationToken.IsCancellationRequested;

    private Task<PeerConnection> GetOrConnect(string name)
    {
        lock (gate)
        {
            timer ??= timeProvider.CreateTimer(_ => CloseUnusedFor(IdleTimeout), null, IdleTimeout, IdleTimeout);
            var opening = connections.TryGetValue(name, out var cached) ? cached.Opening : relay.ConnectAsync(name, CancellationToken.None);
            connections[name] = (opening, timeProvider.GetTimestamp());
            return opening;
        }
    }

    private void CloseUnusedFor(TimeSpan time)
    {
        lock (gate)
        {
            foreach (var (name, (opening, _)) in connections.Where(it => timeProvider.GetElapsedTime(it.Value.UsedAt) >= time).ToList())
            {
                Close(name, opening);
            }
        }
    }

    private void Close(string name, Task<PeerConnection> opening)
    {
        lock (gate)
        {
            if (connections.TryGetValue(name, out var cached) && cached.Opening == opening && connections.Remove(name)
                && opening.IsCompletedSuccessfully)
            {
                opening.Result.Dispose();
            }
        }
    }
}
