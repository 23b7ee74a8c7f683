using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Long keys, the limits that can be set, and responses that are larger than a result of the store.</summary>
public sealed class LargeRequestTests
{
    [Theory]
    [InlineData(5_000)]
    [InlineData(1_500_000)]
    public async Task A_key_is_limited_only_by_its_request(int length)
    {
        await using var port = await StartAsync();
        var key = new string('k', length);
        await using var watch = port.Watch();
        await watch.CreateAsync(key);

        await port.PutAsync(key, "v");

        Assert.Equal([$"2 {key}"], await watch.EventsAsync(1));
        Assert.Equal(1, (await port.Kv.RangeAsync(new() { Key = Bytes("a"), RangeEnd = Bytes(key + "z") })).Count);
        Assert.Equal(1, (await port.Kv.DeleteRangeAsync(new() { Key = Bytes(key) })).Deleted);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(10_000)]
    public async Task A_transaction_has_as_many_operations_as_the_setting_allows(int limit)
    {
        await using var port = await StartAsync(settings: ["--max-txn-ops", $"{limit}"]);

        Assert.Equal(limit, (await port.Kv.TxnAsync(Puts(limit))).Responses.Count);
        Assert.Equal("etcdserver: too many operations in txn request", await RefusalAsync(port.Kv.TxnAsync(Puts(limit + 1))));
    }

    [Theory]
    [InlineData(1_000)]
    [InlineData(4_000_000)]
    public async Task A_write_is_as_large_as_the_setting_allows(int limit)
    {
        await using var port = await StartAsync(settings: ["--max-request-bytes", $"{limit}"]);

        await port.Kv.PutAsync(Put("k", limit - 8));

        Assert.Equal(limit - 8, (await port.Kv.RangeAsync(new() { Key = Bytes("k") })).Kvs[0].Value.Length);
        Assert.Equal("etcdserver: request is too large", await RefusalAsync(port.Kv.PutAsync(Put("k", limit))));
    }

    [Theory]
    [InlineData("get a z")]
    [InlineData("del a z")]
    [InlineData("get a z, put l, put x, del c f, del a h")]
    [InlineData("put x, del b c, get a z, put z")]
    [InlineData("del y z, get a z, nested a z")]
    [InlineData("get a z, put a, nested b k, get a z")]
    [InlineData("put a, get a z, put b")]
    [InlineData("del b d, get a z, nested c f, get a z, del a z")]
    [Trait("Area", "slow")]
    public async Task A_large_response_to_a_transaction_has_what_a_small_one_has(string operations)
    {
        await using var small = await FillAsync(valueBytes: 1);
        await using var large = await FillAsync(valueBytes: 1_400_000);

        var expected = await small.Kv.TxnAsync(Parse(operations));
        var actual = await large.Kv.TxnAsync(Parse(operations));

        Assert.Equal(Shorten(expected), Shorten(actual));
    }

    [Fact]
    public async Task A_response_that_cannot_be_completed_says_that_the_write_happened()
    {
        await using var port = await FillAsync(valueBytes: 1_400_000);
        port.Role.Instead = (request, _) => request.Kind != RequestKind.Write
            ? new ClientResponse(request.RequestId, ClientResponseKind.Unavailable, default, "")
            : null;

        var refusal = await RefusalAsync(port.Kv.TxnAsync(Parse("del a z")));

        Assert.StartsWith($"etcdserver: the request was executed at revision {port.Role.Revision},", refusal, StringComparison.Ordinal);
    }

    private static async Task<EtcdPort> FillAsync(int valueBytes)
    {
        var port = await EtcdPort.StartAsync();
        foreach (var key in "abcdefghijkl")
        {
            await port.Kv.PutAsync(Put($"{key}", valueBytes));
        }

        return port;
    }

    private static PutRequest Put(string key, int bytes) => new() { Key = Bytes(key), Value = ByteString.CopyFrom(new byte[bytes]) };

    private static TxnRequest Puts(int count) =>
        new() { Success = { Enumerable.Range(0, count).Select(number => new RequestOp { RequestPut = Put($"{number}", 1) }) } };

    private static TxnRequest Parse(string operations) => new() { Success = { operations.Split(", ").Select(ParseOne) } };

    private static RequestOp ParseOne(string operation) => operation.Split(' ') switch
    {
        ["get", var key, var end] => new() { RequestRange = new() { Key = Bytes(key), RangeEnd = Bytes(end) } },
        ["del", var key, var end] => new() { RequestDeleteRange = new() { Key = Bytes(key), RangeEnd = Bytes(end), PrevKv = true } },
        ["nested", var key, var end] => new() { RequestTxn = Parse($"del {key} {end}") },
        var put => new() { RequestPut = new() { Key = Bytes(put[1]), Value = Bytes("new"), PrevKv = true } },
    };

    private static TxnResponse Shorten(TxnResponse response)
    {
        foreach (var part in response.Responses)
        {
            Shorten(part.ResponseTxn ?? new());
            var entries = part.ResponseRange?.Kvs ?? part.ResponseDeleteRange?.PrevKvs ?? [part.ResponsePut?.PrevKv ?? new()];
            foreach (var entry in entries)
            {
                entry.Value = ByteString.CopyFrom([.. entry.Value.Take(1)]);
            }
        }

        return response;
    }

    private static async Task<string> RefusalAsync<T>(AsyncUnaryCall<T> call) =>
        (await Assert.ThrowsAsync<RpcException>(async () => await call)).Status.Detail;
}
