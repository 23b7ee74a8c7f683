using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>One connection to a server, through our own generated client.</summary>
internal sealed class EtcdConnection : IEtcdEndpoint, IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private readonly GrpcChannel channel;
    private readonly KV.KVClient keys;
    private readonly Lease.LeaseClient leases;
    private AsyncDuplexStreamingCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse>? renewals;

    /// <summary>Connects with the first request.</summary>
    /// <param name="endpoint">host:port.</param>
    public EtcdConnection(string endpoint)
    {
        channel = GrpcChannel.ForAddress(
            $"http://{endpoint}",
            new GrpcChannelOptions { HttpHandler = new SocketsHttpHandler { UseProxy = false }, DisposeHttpClient = true });
        keys = new KV.KVClient(channel);
        leases = new Lease.LeaseClient(channel);
    }

    private static CallOptions Limit => new(deadline: DateTime.UtcNow + Timeout);

    /// <inheritdoc/>
    public async Task<Answer> SendAsync(IMessage request)
    {
        try
        {
            return Comparable.ToAnswer(await CallAsync(request));
        }
        catch (RpcException exception)
        {
            return new Answer($"{exception.StatusCode}: {exception.Status.Detail}", IsError: true, Revision: 0);
        }
    }

    /// <summary>Opens a stream of watches.</summary>
    public WatchStream OpenWatches() => new(new Watch.WatchClient(channel).Watch());

    /// <inheritdoc/>
    public void Dispose()
    {
        renewals?.Dispose();
        channel.Dispose();
    }

    private async Task<IMessage> CallAsync(IMessage request) => request switch
    {
        RangeRequest range => await keys.RangeAsync(range, Limit),
        PutRequest put => await keys.PutAsync(put, Limit),
        DeleteRangeRequest deletion => await keys.DeleteRangeAsync(deletion, Limit),
        TxnRequest transaction => await keys.TxnAsync(transaction, Limit),
        CompactionRequest compaction => await keys.CompactAsync(compaction, Limit),
        LeaseGrantRequest grant => await leases.LeaseGrantAsync(grant, Limit),
        LeaseRevokeRequest revocation => await leases.LeaseRevokeAsync(revocation, Limit),
        LeaseTimeToLiveRequest question => await leases.LeaseTimeToLiveAsync(question, Limit),
        LeaseLeasesRequest question => await leases.LeaseLeasesAsync(question, Limit),
        LeaseKeepAliveRequest renewal => await RenewAsync(renewal),
        _ => throw new ArgumentException($"No call takes a {request.Descriptor.Name}.", nameof(request)),
    };

    private async Task<LeaseKeepAliveResponse> RenewAsync(LeaseKeepAliveRequest renewal)
    {
        renewals ??= leases.LeaseKeepAlive();
        await renewals.RequestStream.WriteAsync(renewal);
        return await renewals.ResponseStream.MoveNext(CancellationToken.None).WaitAsync(Timeout)
            ? renewals.ResponseStream.Current
            : throw new InvalidOperationException("The server ended the stream of renewals.");
    }
}
