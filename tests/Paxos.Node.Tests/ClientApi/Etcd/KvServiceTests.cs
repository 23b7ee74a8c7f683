using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Order = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortOrder;
using Target = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortTarget;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class KvServiceTests
{
    [Fact]
    public async Task The_responses_to_put_range_and_deletion_have_etcds_fields()
    {
        await using var port = await EtcdPort.StartAsync();

        await port.PutAsync("k", "old");
        var put = await port.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("k"), Value = EtcdPort.Bytes("new"), PrevKv = true });
        var range = await port.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("k") });
        var deletion = await port.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = EtcdPort.Bytes("k"), PrevKv = true });

        Assert.Equal((3L, "old"), (put.Header.Revision, put.PrevKv.Value.ToStringUtf8()));
        var kv = Assert.Single(range.Kvs);
        Assert.Equal(("new", 2L, 3L, 2L, 1L), (kv.Value.ToStringUtf8(), kv.CreateRevision, kv.ModRevision, kv.Version, range.Count));
        Assert.Equal((4L, 1L, "new"), (deletion.Header.Revision, deletion.Deleted, deletion.PrevKvs.Single().Value.ToStringUtf8()));
        Assert.NotEqual(0UL, range.Header.ClusterId);
        Assert.NotEqual(0UL, range.Header.MemberId);
        Assert.Equal(42UL, range.Header.RaftTerm);
    }

    [Fact]
    public async Task A_transaction_runs_one_of_its_lists_and_returns_each_result()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "1");
        var request = new TxnRequest
        {
            Compare = { new Compare { Key = EtcdPort.Bytes("k"), Target = Compare.Types.CompareTarget.Mod, ModRevision = 2 } },
            Success =
            {
                new RequestOp { RequestPut = new PutRequest { Key = EtcdPort.Bytes("k"), Value = EtcdPort.Bytes("2") } },
                new RequestOp { RequestTxn = new TxnRequest() },
            },
            Failure = { new RequestOp { RequestRange = new RangeRequest { Key = EtcdPort.Bytes("k") } } },
        };

        var first = await port.Kv.TxnAsync(request);
        var second = await port.Kv.TxnAsync(request);

        Assert.Equal((true, 3L, 3L), (first.Succeeded, first.Header.Revision, first.Responses[0].ResponsePut.Header.Revision));
        Assert.True(first.Responses[1].ResponseTxn.Succeeded);
        Assert.Equal((false, "2"), (second.Succeeded, second.Responses[0].ResponseRange.Kvs[0].Value.ToStringUtf8()));
    }

    [Fact]
    public async Task A_transaction_that_only_reads_does_not_go_through_the_log()
    {
        await using var port = await EtcdPort.StartAsync();
        var kinds = new List<RequestKind>();
        port.Role.Instead = (request, _) =>
        {
            kinds.Add(request.Kind);
            return null;
        };

        foreach (var isSerializable in new[] { false, true })
        {
            var read = new RangeRequest { Key = EtcdPort.Bytes("k"), Serializable = isSerializable };
            var flat = new TxnRequest { Success = { new RequestOp { RequestRange = read } } };
            await port.Kv.TxnAsync(flat);
            await port.Kv.TxnAsync(new TxnRequest { Failure = { new RequestOp { RequestTxn = flat } } });
        }

        const RequestKind Linearizable = RequestKind.LinearizableRead;
        Assert.Equal([Linearizable, Linearizable, RequestKind.SerializableRead, Linearizable], kinds);
    }

    [Theory]
    [InlineData(Target.Key, Order.None)]
    [InlineData(Target.Key, Order.Descend)]
    [InlineData(Target.Mod, Order.Descend)]
    public async Task A_range_that_is_larger_than_a_result_of_the_store_is_returned_completely(Target target, Order order)
    {
        await using var port = await EtcdPort.StartAsync();
        for (var number = 0; number < 7; number++)
        {
            await port.PutAsync($"k{number}", new string('v', 1_500_000));
        }

        var range = new RangeRequest { Key = EtcdPort.Bytes("k"), RangeEnd = EtcdPort.Bytes("l"), SortTarget = target, SortOrder = order };
        var all = await port.Kv.RangeAsync(range);
        range.Limit = 6;
        var most = await port.Kv.RangeAsync(range);

        var expected = Enumerable.Range(0, 7).Select(number => $"k{number}");
        expected = order == Order.Descend ? expected.Reverse() : expected;
        Assert.Equal(expected, all.Kvs.Select(kv => kv.Key.ToStringUtf8()));
        Assert.Equal((false, 7L), (all.More, all.Count));
        Assert.Equal(expected.Take(6), most.Kvs.Select(kv => kv.Key.ToStringUtf8()));
        Assert.Equal((true, 7L), (most.More, most.Count));
    }

    [Fact]
    public async Task A_deletion_returns_all_previous_values_however_large_they_were()
    {
        await using var port = await EtcdPort.StartAsync();
        for (var number = 0; number < 9; number++)
        {
            await port.PutAsync($"k{number}", new string('v', 1_500_000));
        }

        var deletion = await port.Kv.DeleteRangeAsync(new DeleteRangeRequest
        {
            Key = EtcdPort.Bytes("k"),
            RangeEnd = EtcdPort.Bytes("l"),
            PrevKv = true,
        });

        Assert.Equal((9L, 11L), (deletion.Deleted, deletion.Header.Revision));
        Assert.Equal(Enumerable.Range(0, 9).Select(number => $"k{number}"), deletion.PrevKvs.Select(kv => kv.Key.ToStringUtf8()));
        Assert.All(deletion.PrevKvs, kv => Assert.Equal(1_500_000, kv.Value.Length));
    }

    [Fact]
    public async Task Errors_have_etcds_codes_and_texts()
    {
        await using var port = await EtcdPort.StartAsync();
        var key = EtcdPort.Bytes("k");
        var many = new TxnRequest();
        many.Success.AddRange(Enumerable.Repeat(new RequestOp { RequestRange = new RangeRequest { Key = key } }, 129));
        var twice = new TxnRequest();
        twice.Success.AddRange(Enumerable.Repeat(new RequestOp { RequestPut = new PutRequest { Key = key } }, 2));
        var large = ByteString.CopyFrom(new byte[1_572_864]);

        await AssertAsync(port.Kv.PutAsync(new PutRequest()), StatusCode.InvalidArgument, "key is not provided");
        await AssertAsync(port.Kv.PutAsync(new PutRequest { Key = key, Lease = 9 }), StatusCode.NotFound, "requested lease not found");
        await AssertAsync(
            port.Kv.PutAsync(new PutRequest { Key = key, Value = large }), StatusCode.InvalidArgument, "request is too large");
        await AssertAsync(
            port.Kv.PutAsync(new PutRequest { Key = key, IgnoreValue = true }), StatusCode.InvalidArgument, "key not found");
        await AssertAsync(
            port.Kv.PutAsync(new PutRequest { Key = key, IgnoreValue = true, Value = key }),
            StatusCode.InvalidArgument,
            "value is provided");
        await AssertAsync(
            port.Kv.RangeAsync(new RangeRequest { Key = key, SortOrder = (Order)9 }), StatusCode.InvalidArgument, "invalid sort option");
        await AssertAsync(
            port.Kv.RangeAsync(new RangeRequest { Key = key, Revision = 9 }),
            StatusCode.OutOfRange,
            "mvcc: required revision is a future revision");
        await AssertAsync(port.Kv.TxnAsync(many), StatusCode.InvalidArgument, "too many operations in txn request");
        await AssertAsync(port.Kv.TxnAsync(twice), StatusCode.InvalidArgument, "duplicate key given in txn request");
        await AssertAsync(
            port.Kv.TxnAsync(new TxnRequest { Success = { new RequestOp() } }), StatusCode.InvalidArgument, "key not found");
    }

    [Theory]
    [InlineData(ClientResponseKind.Overloaded, StatusCode.ResourceExhausted, "too many requests")]
    [InlineData(ClientResponseKind.NoSpace, StatusCode.ResourceExhausted, "mvcc: database space exceeded")]
    [InlineData(ClientResponseKind.Unavailable, StatusCode.Unavailable, "no leader")]
    [InlineData(ClientResponseKind.ResultUnknown, StatusCode.Unavailable, "request timed out")]
    public async Task Requests_that_were_not_done_have_etcds_statuses(ClientResponseKind kind, StatusCode code, string text)
    {
        await using var port = await EtcdPort.StartAsync();
        port.Role.Instead = (request, _) => new ClientResponse(request.RequestId, kind, default, "a reason");

        await AssertAsync(port.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("k") }), code, text);
    }

    private static async Task AssertAsync<T>(AsyncUnaryCall<T> call, StatusCode code, string text)
    {
        var failure = await Assert.ThrowsAsync<RpcException>(async () => await call);
        Assert.Equal((code, $"etcdserver: {text}"), (failure.StatusCode, failure.Status.Detail));
    }
}
