using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Views;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>Serves etcd's calls that read leases, whose responses can be large, in bounded memory.</summary>
/// <remarks>Each returns null if it has written the response itself (see <see cref="ResponseWriter.EndCall"/>).</remarks>
internal sealed class LeaseResponder(EtcdStore store, ViewOpener views, ResponseBudget budget, SlowCallers slowCallers)
{
    // A listed lease takes some 80 bytes in all of its forms, and the budget counts three copies of this.
    private const int BytesPerLease = 28;
    private const int FewLeasesMax = ResponseBudget.SmallResponseBytesMax / BytesPerLease;

    /// <summary>Returns a lease's time to live. Many keys are streamed from a view.</summary>
    public async Task<LeaseTimeToLiveResponse> ReadTimeToLiveAsync(LeaseTimeToLiveRequest request, ServerCallContext context)
    {
        var result = await store.RunAsync<OperationResult>(
            new TimeToLiveOperation(request.ID, request.Keys), RequestKind.LinearizableRead, $"lease {request.ID:x}", context);
        var opened = result as ViewResult;
        var lease = (TimeToLiveResult)(opened?.Outline ?? result);
        var response = new LeaseTimeToLiveResponse
        {
            Header = store.HeaderAt(lease.Revision),
            ID = request.ID,
            TTL = lease.RemainingSeconds,
            GrantedTTL = lease.GrantedSeconds,
        };
        if (result is TimeToLiveResult)
        {
            response.Keys.AddRange(lease.Keys.Select(UnsafeByteOperations.UnsafeWrap));
            return response;
        }

        using var stream = await views.OpenAsync(
            context, Credentials.Of(context), [LeaseScanReader.ScanOf(lease)], opened, context.CancellationToken);
        response.Keys.Add(EntryFormat.Bytes.Marker);
        await CreateWriter(context).WriteAsync(response, EntryFormat.Bytes, stream, [stream.Sizes[0].Bytes]);
        return ResponseWriter.EndCall<LeaseTimeToLiveResponse>(context);
    }

    /// <summary>Lists the leases in one piece, because they have no revision at which a lost view could be opened again.</summary>
    public async Task<LeaseLeasesResponse> ListAsync(ServerCallContext context)
    {
        // Few lists can reserve the memory of the longest at once, so a short one is asked for first.
        if (await TryListFewAsync(context) is { } few)
        {
            return ToResponse(few);
        }

        using var reservation = await budget.ReserveBufferedAsync(context, StoreLimits.WriteResponseBytesMax, store.DeadlineOf(context));
        var result = await store.RunAsync<LeasesResult>(new LeasesOperation(), RequestKind.LinearizableRead, "leases", context);
        ResponseBudget.Settle(reservation, (long)result.Leases.Count * BytesPerLease);
        return await CreateWriter(context).WriteIfLargeAsync(ToResponse(result));
    }

    private async Task<LeasesResult?> TryListFewAsync(ServerCallContext context)
    {
        try
        {
            var read = new BoundedReadOperation(new LeasesOperation(), FewLeasesMax * sizeof(long), ResponseBudget.SliceBytes);
            return await store.RunAsync<OperationResult>(read, RequestKind.LinearizableRead, "leases", context) as LeasesResult;
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.InvalidArgument)
        {
            // A learner of version 0.8 bounds only ranges.
            return null;
        }
    }

    private LeaseLeasesResponse ToResponse(LeasesResult result) =>
        new() { Header = store.HeaderAt(result.Revision), Leases = { result.Leases.Select(lease => new LeaseStatus { ID = lease }) } };

    private ResponseWriter CreateWriter(ServerCallContext context) => new(context, slowCallers, context.CancellationToken);
}
