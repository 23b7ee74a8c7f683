using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Network;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.ClientApi.Http;

public sealed class TransactionDepthTests
{
    private static readonly Marshaller<byte[]> Raw = Marshallers.Create(bytes => bytes, bytes => bytes);
    private static readonly Method<byte[], byte[]> Txn = new(MethodType.Unary, "etcdserverpb.KV", "Txn", Raw, Raw);

    public static TheoryData<int> TooDeep { get; } = [TransactionDepth.Max + 1, TransactionDepth.Max + 2, 60, 129, 40_000];

    // A small value takes the fast path. A large one goes to gRPC's handler, and its response is streamed.
    [Theory]
    [InlineData(1)]
    [InlineData(1_000_000)]
    public async Task The_deepest_transaction_gets_a_response_that_a_stock_parser_reads(int valueBytes)
    {
        await using var port = await EtcdPort.StartAsync();
        var key = EtcdPort.Bytes("a");
        RequestOp put = new() { RequestPut = new() { Key = key, Value = ByteString.CopyFrom(new byte[valueBytes]) } };
        var request = new TxnRequest { Success = { put, new RequestOp { RequestRange = new() { Key = key } } } };
        for (var depth = 1; depth < TransactionDepth.Max; depth++)
        {
            request = new TxnRequest { Success = { new RequestOp { RequestTxn = request } } };
        }

        var (code, json) = await PostAsync(port, JsonFormatter.Default.Format(request));
        TxnResponse[] responses = [await port.Kv.TxnAsync(request), TxnResponse.Parser.ParseJson(json)];

        Assert.Equal(HttpStatusCode.OK, code);
        Assert.All(responses, response => Assert.Equal(valueBytes, Enumerable.Range(1, TransactionDepth.Max - 1)
            .Aggregate(response, (outer, _) => outer.Responses[0].ResponseTxn).Responses[1].ResponseRange.Kvs[0].Value.Length));
    }

    [Theory]
    [MemberData(nameof(TooDeep))]
    public async Task A_deeper_one_is_refused_with_its_depth_and_does_nothing(int depth)
    {
        await using var port = await EtcdPort.StartAsync();
        var nested = string.Concat(Enumerable.Repeat("""{"failure":[{"request_txn":""", depth - 1))
            + """{"success":[{"request_put":{"key":"YQ=="}}]}""" + string.Concat(Enumerable.Repeat("}]}", depth - 1));

        var refusal = await Assert.ThrowsAsync<RpcException>(
            () => port.Channel.CreateCallInvoker().AsyncUnaryCall(Txn, host: null, new(), Encode(depth)).ResponseAsync);
        var (code, json) = await PostAsync(port, nested);

        Assert.Equal((StatusCode.InvalidArgument, HttpStatusCode.BadRequest), (refusal.StatusCode, code));
        Assert.Contains($" {TransactionDepth.Max} ", refusal.Status.Detail, StringComparison.Ordinal);
        Assert.Contains($" {depth} ", refusal.Status.Detail, StringComparison.Ordinal);
        Assert.Equal(refusal.Status.Detail, (string?)JsonNode.Parse(json)!["message"]);
        Assert.Equal(0, (await port.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("a") })).Count);
    }

    [Fact]
    public void Siblings_and_values_that_look_like_transactions_add_no_depth()
    {
        RequestOp leaf = new() { RequestPut = new() { Value = ByteString.CopyFrom(Encode(9)) } };
        RequestOp nested = new() { RequestTxn = new() { Success = { leaf }, Failure = { new RequestOp { RequestTxn = new() } } } };
        var request = new TxnRequest { Compare = { new Compare() }, Success = { nested, leaf, nested }, Failure = { nested } };
        var json = Encoding.UTF8.GetBytes(JsonFormatter.Default.Format(request));

        Assert.Equal(3, TransactionDepth.Of(request));
        Assert.Equal(3, TransactionDepth.OfProtobuf(request.ToByteArray()));
        Assert.Equal(3, TransactionDepth.OfJson(new(json)));
    }

    // From the inside out and backwards, because protobuf's writer would recurse.
    private static byte[] Encode(int depth)
    {
        var reversed = new TxnRequest { Success = { new RequestOp { RequestPut = new() { Key = EtcdPort.Bytes("a") } } } }
            .ToByteArray().AsEnumerable().Reverse().ToList();
        for (var level = 1; level < depth; level++)
        {
            foreach (var field in new[] { RequestOp.RequestTxnFieldNumber, TxnRequest.SuccessFieldNumber })
            {
                var head = new Paxos.Primitives.Encoding.ByteWriter()
                    .Varint(WireFormat.MakeTag(field, WireFormat.WireType.LengthDelimited)).Varint((ulong)reversed.Count).Finish();
                reversed.AddRange(head.ToArray().AsEnumerable().Reverse());
            }
        }

        reversed.Reverse();
        return [.. reversed];
    }

    private static async Task<(HttpStatusCode Code, string Body)> PostAsync(EtcdPort port, string json)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var response = await http.PostAsync(new Uri($"{port.Address}/v3/kv/txn"), new StringContent(json));
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }
}
