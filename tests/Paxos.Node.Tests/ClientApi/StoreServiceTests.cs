using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Network;
using Paxos.Node.Protos;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.Tests.ClientApi;

public sealed class StoreServiceTests
{
    private const int ConnectionsOfOneApplication = 1_000;

    [Fact]
    public async Task A_write_returns_its_revision_and_is_recorded_without_its_value()
    {
        await using var port = await ClientPort.StartAsync(Written);

        var response = await port.Store.PutAsync(new PutRequest { Key = Bytes("users/7"), Value = Bytes("secret") });

        Assert.Equal(7, response.Revision);
        var record = Assert.Single(port.Responses.Read());
        Assert.Equal(("put users/7", "ok", 7L), (record.Request.ToString(), record.Outcome, record.Revision));
    }

    [Fact]
    public async Task A_read_passes_its_consistency_to_the_role_and_returns_the_keys()
    {
        var kinds = new List<RequestKind>();
        await using var port = await ClientPort.StartAsync(request =>
        {
            kinds.Add(request.Kind);
            var found = new Paxos.Store.KeyValue("k"u8.ToArray(), "v"u8.ToArray(), 2, 3, 4);
            return Done(request, new RangeResult(9, [found], true, 5));
        });

        var response = await port.Store.RangeAsync(new RangeRequest { Key = Bytes("k") });
        await port.Store.RangeAsync(new RangeRequest { Key = Bytes("k"), Consistency = Consistency.Serializable });

        Assert.Equal([RequestKind.LinearizableRead, RequestKind.SerializableRead], kinds);
        Assert.Equal((9, true, 5), (response.Revision, response.More, response.Count));
        var keyValue = Assert.Single(response.Kvs);
        Assert.Equal(("k", "v", 2, 3, 4), (keyValue.Key.ToStringUtf8(), keyValue.Value.ToStringUtf8(),
            keyValue.CreateRevision, keyValue.ModRevision, keyValue.Version));
    }

    [Fact]
    public async Task A_large_page_holds_its_reservation_until_its_caller_has_read_it()
    {
        var found = new Paxos.Store.KeyValue("k"u8.ToArray(), new byte[3_000_000], 2, 3, 4);
        var read = new TaskCompletionSource();
        await using var port = await ClientPort.StartAsync(request =>
        {
            read.TrySetResult();
            return Done(request, OperationCodec.Decode(request.Operation) is RangeOperation
                ? new RangeResult(9, [found], false, 1)
                : new ViewResult(View: 1, Revision: 9, [new ScanSize(found.Value.Length, More: false, Count: 1)]));
        });
        var all = new RangeRequest { Key = Bytes("k"), RangeEnd = Bytes("l") };
        using var channel = GrpcChannel.ForAddress(port.Address);

        // A unary call would be read at once.
        var asStream = new Method<RangeRequest, RangeResponse>(
            MethodType.ServerStreaming,
            Protos.Store.Descriptor.FullName,
            nameof(Protos.Store.StoreClient.Range),
            Marshallers.Create(request => request.ToByteArray(), RangeRequest.Parser.ParseFrom),
            Marshallers.Create(response => response.ToByteArray(), RangeResponse.Parser.ParseFrom));
        using var unread = channel.CreateCallInvoker().AsyncServerStreamingCall(asStream, host: null, default, all);
        await read.Task;

        var refusal = await Assert.ThrowsAsync<RpcException>(
            async () => await port.Store.RangeAsync(all, deadline: DateTime.UtcNow.AddSeconds(6)));

        Assert.Equal(StatusCode.ResourceExhausted, refusal.StatusCode);
        Assert.Single(await unread.ResponseStream.ReadAllAsync().ToListAsync());
        Assert.Equal(3_000_000, (await port.Store.RangeAsync(all)).Kvs[0].Value.Length);
    }

    [Theory]
    [InlineData(ClientResponseKind.Overloaded, StatusCode.ResourceExhausted, "Nothing was stored")]
    [InlineData(ClientResponseKind.NoSpace, StatusCode.ResourceExhausted, "Nothing was stored")]
    [InlineData(ClientResponseKind.Unavailable, StatusCode.Unavailable, "Nothing was stored")]
    [InlineData(ClientResponseKind.ResultUnknown, StatusCode.DeadlineExceeded, "may or may not have been applied")]
    [InlineData(ClientResponseKind.SessionExpired, StatusCode.Aborted, "may or may not have been applied")]
    public async Task A_failure_says_whether_the_request_may_have_been_done(ClientResponseKind kind, StatusCode code, string words)
    {
        await using var port = await ClientPort.StartAsync(request => new ClientResponse(request.RequestId, kind, default, "a reason"));

        var failure = await Assert.ThrowsAsync<RpcException>(async () => await port.Store.AppendAsync(new AppendRequest()));

        Assert.Equal(code, failure.StatusCode);
        Assert.Contains("a reason", failure.Status.Detail, StringComparison.Ordinal);
        Assert.Contains(words, failure.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_operation_is_refused_before_it_is_sent()
    {
        await using var port = await ClientPort.StartAsync(_ => throw new InvalidOperationException("Nobody should be request."));

        var emptyKey = await FailureAsync(port.Store.PutAsync(new PutRequest { Value = Bytes("v") }));
        var tooLarge = await FailureAsync(port.Store.AppendAsync(
            new AppendRequest { Value = ByteString.CopyFrom(new byte[OperationLimits.Basic.ValueBytesMax + 1]) }));

        Assert.Equal((StatusCode.InvalidArgument, "The key must not be empty."), (emptyKey.StatusCode, emptyKey.Detail));
        Assert.Equal(StatusCode.InvalidArgument, tooLarge.StatusCode);
        Assert.Contains("at most 1572864 bytes. It has 1572865", tooLarge.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operation_that_the_store_refuses_returns_the_broken_rule()
    {
        await using var port = await ClientPort.StartAsync(
            request => Done(request, new FailedResult(StoreError.Compacted, "Revision 2 has been compacted.")));

        var status = await FailureAsync(port.Store.RangeAsync(new RangeRequest { Key = Bytes("k"), Revision = 2 }));

        Assert.Equal((StatusCode.OutOfRange, "Revision 2 has been compacted."), (status.StatusCode, status.Detail));
    }

    [Fact]
    public async Task The_role_gets_a_little_less_time_than_the_caller_has_and_never_more_than_in_etcd()
    {
        var deadlines = new List<long>();
        await using var port = await ClientPort.StartAsync(request =>
        {
            deadlines.Add(request.DeadlineMilliseconds);
            return Written(request);
        });

        // With a leader, the first write would get the time of a slow cluster.
        port.Node.Observe(isReady: false);

        await port.Store.AppendAsync(new AppendRequest());
        await port.Store.AppendAsync(new AppendRequest(), deadline: DateTime.UtcNow.AddSeconds(5));
        await port.Store.AppendAsync(new AppendRequest(), deadline: DateTime.UtcNow.AddHours(1));

        Assert.Equal(5_000, deadlines[0]);
        Assert.InRange(deadlines[1], 1, 5_000 - (long)RequestTimeouts.ResponseMargin.TotalMilliseconds);
        Assert.Equal(7_000, deadlines[2]);
    }

    [Theory]
    [InlineData(ClientResponseKind.Unavailable)]
    [InlineData(ClientResponseKind.ResultUnknown)]
    [InlineData(ClientResponseKind.NoSpace)]
    public async Task A_failure_names_the_health_of_a_cluster_that_does_not_serve(ClientResponseKind kind)
    {
        const string Sentence = "does not serve: no majority, 1 of 3 acceptors, 2 needed; start acceptor1 or acceptor2";
        await using var port = await ClientPort.StartAsync(
            request => new ClientResponse(request.RequestId, kind, default, "no leader is known"));
        port.SetHealth(new ClusterHealth(ClusterHealthState.DoesNotServe, 0, Sentence));

        var failure = await Assert.ThrowsAsync<RpcException>(async () => await port.Store.AppendAsync(new AppendRequest()));

        Assert.Contains($"the cluster {Sentence}. ", failure.Status.Detail, StringComparison.Ordinal);
        Assert.Equal(Sentence, failure.Trailers.GetValue(GrpcHeaders.ServiceTrailer));
    }

    [Fact]
    public async Task A_failure_does_not_name_the_health_of_a_cluster_that_serves()
    {
        await using var port = await ClientPort.StartAsync(
            request => new ClientResponse(request.RequestId, ClientResponseKind.Unavailable, default, "this node is shutting down"));
        port.SetHealth(new ClusterHealth(ClusterHealthState.Serves, 1, "serves, and 1 may fail"));

        var failure = await Assert.ThrowsAsync<RpcException>(async () => await port.Store.AppendAsync(new AppendRequest()));

        Assert.Equal("Timed out: this node is shutting down. Nothing was stored.", failure.Status.Detail);
        Assert.Null(failure.Trailers.GetValue(GrpcHeaders.ServiceTrailer));
    }

    [Fact]
    public async Task A_full_store_says_how_to_make_it_accept_writes_again()
    {
        await using var port = await ClientPort.StartAsync(request => Done(request, new FailedResult(StoreError.QuotaExceeded, "full")));

        var status = await FailureAsync(port.Store.AppendAsync(new AppendRequest()));

        Assert.Equal(
            (StatusCode.ResourceExhausted,
                "The cluster serves reads only: the store is full (alarm NOSPACE); compact old revisions or delete keys, then clear the "
                + "alarm with paxosctl alarm disarm. Nothing was stored."),
            (status.StatusCode, status.Detail));
    }

    [Fact]
    public async Task An_application_may_open_a_thousand_connections()
    {
        await using var port = await ClientPort.StartAsync(Written);
        var channels = Enumerable.Range(0, ConnectionsOfOneApplication)
            .Select(_ => GrpcChannel.ForAddress(port.Address)).ToList();

        var answers = await Task.WhenAll(channels.Select(
            channel => new Protos.Store.StoreClient(channel).AppendAsync(new AppendRequest()).ResponseAsync));

        Assert.All(answers, answer => Assert.Equal(7, answer.Revision));
        channels.ForEach(channel => channel.Dispose());
    }

    [Fact]
    public async Task A_connection_beyond_the_limit_is_closed_and_the_others_continue()
    {
        await using var port = await ClientPort.StartAsync(Written, connectionsMax: 1);
        await port.Store.AppendAsync(new AppendRequest());
        using var second = GrpcChannel.ForAddress(port.Address);

        var status = await FailureAsync(new Protos.Store.StoreClient(second).AppendAsync(new AppendRequest()));
        var answer = await port.Store.AppendAsync(new AppendRequest());

        Assert.NotEqual(StatusCode.OK, status.StatusCode);
        Assert.Equal(7, answer.Revision);
    }

    [Fact]
    public void Only_the_newest_responses_are_kept()
    {
        var log = new ResponseLog();
        for (var number = 0; number <= ResponseLog.RecordsMax; number++)
        {
            log.Add(new LoggedResponse("put", "ok", number, default, default));
        }

        Assert.Equal(ResponseLog.RecordsMax, log.Read().Count);
        Assert.Equal((1, 1_000), (log.Read()[0].Revision, log.Read()[^1].Revision));
    }

    private static async Task<Status> FailureAsync<TResponse>(AsyncUnaryCall<TResponse> call) =>
        (await Assert.ThrowsAsync<RpcException>(async () => await call)).Status;

    private static ClientResponse Written(ClientRequest request) => Done(request, new WrittenResult(7, "k"u8.ToArray()));

    private static ClientResponse Done(ClientRequest request, OperationResult result)
    {
        var writer = new ByteWriter();
        OperationResultCodec.Encode(result, writer);
        return new ClientResponse(request.RequestId, ClientResponseKind.Done, writer.ToArray(), string.Empty);
    }

    private static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);
}
