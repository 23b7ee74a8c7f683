using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.Protos.Etcd;
using Paxos.Primitives;
using Paxos.Store;
using Event = Paxos.Node.Protos.Etcd.Event;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>The node's own encoding of events gives the bytes that the libraries would.</summary>
public sealed class WatchEncodingTests
{
    private readonly Prng random = new(1);

    [Fact]
    public void Any_change_has_the_bytes_of_the_generated_message_and_of_its_json()
    {
        for (var round = 0; round < 500; round++)
        {
            Change[] changes = [new(Draw(), random.Chance(0.5) ? Draw() : null), new(new KeyValue(DrawBytes(1), default, 0, 7, 0), Draw())];
            var response = new WatchResponse { Events = { changes.Select(ToEvent) } };

            Assert.Equal(response.ToByteArray(), Join(EncodedEvents.Of(changes, isJson: false)));
            Assert.Equal(
                string.Join(',', response.Events.Select(JsonMessages.Format)),
                Encoding.UTF8.GetString(Join(EncodedEvents.Of(changes, isJson: true))));
        }
    }

    // The second size is held and sent in pieces, and the third is streamed from a view.
    [Theory]
    [InlineData(10, false)]
    [InlineData(2_000, false)]
    [InlineData(10_000, false)]
    [InlineData(10_000, true)]
    public async Task Each_response_in_json_is_one_chunk_and_so_is_the_error_at_the_end(int valueBytes, bool fragment)
    {
        await using var port = await EtcdPort.StartAsync();
        var value = ByteString.CopyFrom([.. Enumerable.Range(0, valueBytes).Select(index => (byte)index)]);
        var puts = Enumerable.Range(0, 100).Select(number => new PutRequest { Key = EtcdPort.Bytes($"a{number}"), Value = value });
        await port.Kv.TxnAsync(new() { Success = { puts.Select(put => new RequestOp { RequestPut = put }) } });
        var create = new WatchCreateRequest { Key = EtcdPort.Bytes("a"), RangeEnd = EtcdPort.Bytes("b"), StartRevision = 2 };
        create.Fragment = fragment;
        var body = JsonMessages.Format(new WatchRequest { CreateRequest = create });
        using var client = new TcpClient("127.0.0.1", new Uri(port.Address).Port);
        await client.GetStream().WriteAsync(
            Encoding.ASCII.GetBytes($"POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nContent-Length: {body.Length}\r\n\r\n{body}"));

        List<string> values = [];
        JsonNode? last = null;
        await foreach (var chunk in ReadChunksAsync(client.GetStream()))
        {
            last = JsonNode.Parse(chunk)!;
            values.AddRange(last["result"]?["events"]?.AsArray().Select(change => (string)change!["kv"]!["value"]!) ?? []);
            await (values.Count == 100 ? port.Leaders.StopAsync() : Task.CompletedTask);
        }

        Assert.Equal(Enumerable.Repeat(value.ToBase64(), 100), values);
        Assert.Contains("server stopped", last!["error"]!.ToJsonString(), StringComparison.Ordinal);
    }

    internal static Event ToEvent(Change change) => new()
    {
        Type = change.Current.IsTombstone ? Event.Types.EventType.Delete : Event.Types.EventType.Put,
        Kv = EtcdResponses.ToKeyValue(change.Current),
        PrevKv = change.Previous is { } previous ? EtcdResponses.ToKeyValue(previous) : null,
    };

    private static async IAsyncEnumerable<string> ReadChunksAsync(Stream stream)
    {
        using var limit = new CancellationTokenSource(TimeLimits.Process);
        using var reader = new StreamReader(stream);
        while (await reader.ReadLineAsync(limit.Token) is { Length: > 0 })
        {
            // The headers.
        }

        while (Convert.ToInt32(await reader.ReadLineAsync(limit.Token), fromBase: 16) is > 0 and var size)
        {
            var chunk = new char[size + "\r\n".Length];
            await reader.ReadBlockAsync(chunk, limit.Token);
            yield return new string(chunk, 0, size);
        }
    }

    private static byte[] Join(EncodedEvents events) =>
    [
        .. events.Segments.SelectMany(segment =>
            segment.NeedsBase64 ? Encoding.ASCII.GetBytes(Convert.ToBase64String(segment.Bytes.Span)) : segment.Bytes.ToArray()),
    ];

    private KeyValue Draw() => new(DrawBytes(1), DrawBytes(0), DrawNumber(), DrawNumber(), DrawNumber())
    {
        Lease = random.Next(-1, 1) * DrawNumber(),
    };

    private long DrawNumber() => Math.Max(1, (long)(random.NextBits() >> (int)random.Next(1, 63)));

    private byte[] DrawBytes(int least) =>
        [.. Enumerable.Range(0, (int)random.Next(least, random.Chance(0.5) ? 3 : 2_000)).Select(_ => (byte)random.NextBits())];
}
