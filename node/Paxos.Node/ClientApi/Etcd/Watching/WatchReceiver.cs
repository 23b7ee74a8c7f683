using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Watching;
using Paxos.Store;
using Filter = Paxos.Node.Protos.Etcd.WatchCreateRequest.Types.FilterType;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Converts the requests of one etcd Watch stream to commands, and charges each watch to the connection's memory budget.</summary>
internal sealed class WatchReceiver(WatchStream stream, Credentials credentials, CallerLimits limits, CallerAccount? account)
{
    private static readonly ReadOnlyMemory<byte> SmallestKey = new byte[1];

    /// <summary>Reads until the caller has sent its last request, or the stream ends.</summary>
    public async Task ReceiveAsync(IAsyncStreamReader<WatchRequest> requests, CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested && await requests.MoveNext(cancellation))
        {
            if (ToCommand(requests.Current) is { } command)
            {
                await stream.SubmitAsync(command);
            }
        }
    }

    // Returns etcd's reason for rejecting the watch, or null.
    private static string? Validate(WatchCreateRequest request)
    {
        if (request.StartRevision < 0)
        {
            return EtcdStatus.Compacted.Detail;
        }

        return Math.Max(request.Key.Length, request.RangeEnd.Length) > StoreLimits.EntryBytesMax ? EtcdStatus.RequestTooLarge.Detail : null;
    }

    // etcd ignores requests that it does not know.
    private WatchCommand? ToCommand(WatchRequest request) => request.RequestUnionCase switch
    {
        WatchRequest.RequestUnionOneofCase.CreateRequest => ToCommand(request.CreateRequest),
        WatchRequest.RequestUnionOneofCase.CancelRequest => new CancelWatch(request.CancelRequest.WatchId),
        WatchRequest.RequestUnionOneofCase.ProgressRequest => new RequestProgress(),
        _ => null,
    };

    private WatchCommand ToCommand(WatchCreateRequest request)
    {
        var bytes = CallerLimits.WatchBytes + request.Key.Length + request.RangeEnd.Length;

        // Charge returns null on success, or the reason why the memory budget rejects the watch.
        if ((Validate(request) ?? limits.Charge(account, bytes, "watches")) is { } refusal)
        {
            return new RejectWatch(refusal);
        }

        var keys = new KeyRange(request.Key.IsEmpty ? SmallestKey : request.Key.Memory, request.RangeEnd.Memory);
        return new CreateWatch(keys, request.StartRevision, new WatchOwner(credentials.ForNewWatch(), account, bytes))
        {
            Id = request.WatchId,
            Options = (request.PrevKv ? EventOptions.Previous : EventOptions.None)
                | (request.Filters.Contains(Filter.Noput) ? EventOptions.NoPuts : EventOptions.None)
                | (request.Filters.Contains(Filter.Nodelete) ? EventOptions.NoDeletions : EventOptions.None),
            AllowsFragments = request.Fragment,
            NotifiesProgress = request.ProgressNotify,
        };
    }
}
