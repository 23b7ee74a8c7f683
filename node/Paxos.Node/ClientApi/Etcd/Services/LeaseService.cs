using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's Lease service.</summary>
internal sealed class LeaseService(EtcdStore store, LeaseResponder responder, LeaderRequirement leaders, CallerLimits limits)
    : Protos.Etcd.Lease.LeaseBase
{
    /// <summary>A random id of 63 bits, never 0. It is almost certainly unused; otherwise the store refuses the lease.</summary>
    public static long CreateId() => (long)(RandomSeeds.Next() >> 1) | 1;

    public override async Task<LeaseGrantResponse> LeaseGrant(LeaseGrantRequest request, ServerCallContext context)
    {
        var id = request.ID != 0 ? request.ID : CreateId();
        var result = await store.RunAsync<LeaseResult>(
            new GrantLeaseOperation(id, request.TTL), RequestKind.Write, $"grant lease {id:x}", context);
        return new LeaseGrantResponse { Header = store.HeaderAt(result.Revision), ID = result.Lease, TTL = result.TimeToLiveSeconds };
    }

    public override async Task<LeaseRevokeResponse> LeaseRevoke(LeaseRevokeRequest request, ServerCallContext context)
    {
        var result = await store.RunAsync<RevokedResult>(
            new RevokeLeaseOperation(request.ID), RequestKind.Write, $"revoke lease {request.ID:x}", context);
        return new LeaseRevokeResponse { Header = store.HeaderAt(result.Revision) };
    }

    public override Task LeaseKeepAlive(
        IAsyncStreamReader<LeaseKeepAliveRequest> requestStream,
        IServerStreamWriter<LeaseKeepAliveResponse> responseStream,
        ServerCallContext context)
    {
        // At shutdown a gRPC stream stays open until its connection closes. Clients read only after sending a renewal, and the .NET client
        // would mistake a stream that closed between two renewals for its own cancellation.
        return leaders.RunAsync(
            context,
            cancellation => RenewAllAsync(context, requestStream, responseStream, cancellation),
            endsWithConnection: context is not HttpCallContext { IsJson: true });
    }

    public override Task<LeaseTimeToLiveResponse> LeaseTimeToLive(LeaseTimeToLiveRequest request, ServerCallContext context) =>
        responder.ReadTimeToLiveAsync(request, context);

    public override Task<LeaseLeasesResponse> LeaseLeases(LeaseLeasesRequest request, ServerCallContext context) =>
        responder.ListAsync(context);

    // Pipelines renewals and responds in request order. Pending renewals are still served after the request stream ends or fails.
    private async Task RenewAllAsync(
        ServerCallContext context,
        IAsyncStreamReader<LeaseKeepAliveRequest> requests,
        IServerStreamWriter<LeaseKeepAliveResponse> responses,
        CancellationToken cancellation)
    {
        var credentials = Credentials.Of(context);
        using var window = new RenewalWindow(limits, HttpCallContext.RequestOf(context).Features.Get<CallerAccount>());
        using var readCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var renewals = new Queue<Task<LeaseKeepAliveResponse>>();
        var nextRequest = requests.MoveNext(readCancellation.Token);
        try
        {
            while (!cancellation.IsCancellationRequested)
            {
                if (renewals.TryPeek(out var oldest) && !nextRequest.IsCompleted)
                {
                    // A renewal that arrives meanwhile must not wait for the commit of an earlier one.
                    await Task.WhenAny(oldest, nextRequest);
                }

                // Send the oldest response if it is ready, if no further request follows, or if too many renewals are in flight.
                if (oldest is not null
                    && (oldest.IsCompleted || !nextRequest.IsCompletedSuccessfully || !await nextRequest
                        || !window.TryAdmit(renewals.Count)))
                {
                    await responses.WriteAsync(await renewals.Dequeue(), cancellation);
                }
                else if (await nextRequest)
                {
                    renewals.Enqueue(RenewAsync(credentials, requests.Current.ID, cancellation));
                    nextRequest = requests.MoveNext(readCancellation.Token);
                }
                else
                {
                    return;
                }
            }
        }
        finally
        {
            // The web server gives the call's pipe to another call afterwards, so nothing may read from it any more.
            await readCancellation.CancelAsync();
            await ((Task)nextRequest).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<LeaseKeepAliveResponse> RenewAsync(Credentials credentials, long lease, CancellationToken cancellationToken)
    {
        var result = await store.RunAsync<LeaseResult>(credentials, new RenewLeaseOperation(lease), RequestKind.Write, cancellationToken);
        return new LeaseKeepAliveResponse { Header = store.HeaderAt(result.Revision), ID = lease, TTL = result.TimeToLiveSeconds };
    }
}
