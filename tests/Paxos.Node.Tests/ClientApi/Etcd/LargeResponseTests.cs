using System.Text;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Http;
using Paxos.Store;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;
using KeyValue = Paxos.Node.Protos.Etcd.KeyValue;
using Order = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortOrder;
using Target = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortTarget;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Responses that are streamed from a view: through every API, across compactions, and when the view is lost.</summary>
public sealed class LargeResponseTests
{
    private const int Keys = 120;

    private static RangeRequest All => new() { Key = Bytes("k"), RangeEnd = Bytes("l") };

    public static TheoryData<string> Ways { get; } = ["fast", "compressed", "json", "stream", "txn"];

    [Theory]
    [MemberData(nameof(Ways))]
    [Trait("Area", "slow")]
    public async Task A_large_range_has_what_was_written(string way)
    {
        await using var port = await StartAsync();
        var written = await FillAsync(port);
        var most = All;
        most.Limit = Keys - 1;

        var whole = await ReadAsync(port, way, All);
        var limited = await ReadAsync(port, way, most);

        Assert.Equal(written, whole.Kvs);
        Assert.Equal((Keys + 1L, false, Keys), (whole.Header.Revision, whole.More, whole.Count));
        Assert.Equal(written[..^1], limited.Kvs);
        Assert.Equal((true, Keys), (limited.More, limited.Count));
        await Wait.UntilAsync("the view is freed", () => port.Role.ViewCount == 0);
    }

    [Theory]
    [InlineData("fast")]
    [InlineData("stream")]
    [InlineData("txn")]
    public async Task A_read_that_has_started_outlasts_a_compaction(string way)
    {
        await using var port = await StartAsync();
        var written = await FillAsync(port);
        port.Role.ApplyBefore<ReadSliceOperation>(DeleteAndCompact(port));

        Assert.Equal(written, (await ReadAsync(port, way, All)).Kvs);
        Assert.Equal(port.Role.Revision, port.Role.CompactRevision);
    }

    [Fact]
    public async Task The_next_page_is_a_new_call_that_a_compaction_refuses()
    {
        await using var port = await StartAsync();
        await FillAsync(port);
        var page = All;
        page.Revision = port.Role.Revision;
        using var held = port.Kv.RangeStream(page);
        await held.ResponseStream.MoveNext();
        await port.PutAsync("other", "v");
        await port.Kv.CompactAsync(new() { Revision = port.Role.Revision });

        var failure = await Assert.ThrowsAsync<RpcException>(async () => await port.Kv.RangeAsync(page));

        Assert.Equal("etcdserver: mvcc: required revision has been compacted", failure.Status.Detail);
    }

    [Fact]
    public async Task A_read_continues_at_another_learner()
    {
        await using var port = await StartAsync();
        var written = await FillAsync(port);
        port.Role.Instead = (_, operation) =>
        {
            if (operation is ReadSliceOperation { Index: 17 })
            {
                port.Role.Instead = null;
                port.Role.LoseViews();
            }

            return null;
        };

        Assert.Equal(written, (await port.Kv.RangeAsync(All)).Kvs);
        Assert.Null(port.Role.Instead);
    }

    [Fact]
    public async Task A_read_whose_view_is_lost_and_compacted_fails_and_gives_no_part()
    {
        await using var port = await StartAsync();
        await FillAsync(port);
        port.Role.ApplyBefore<ReadSliceOperation>(DeleteAndCompact(port));
        var compact = port.Role.Instead!;
        port.Role.Instead = (request, operation) =>
        {
            if (operation is ReadSliceOperation { Index: 17 })
            {
                compact(request, operation);
                port.Role.LoseViews();
            }

            return null;
        };

        await Assert.ThrowsAsync<RpcException>(async () => await port.Kv.RangeAsync(All));
    }

    [Fact]
    public async Task The_keys_of_a_large_deletion_outlast_a_compaction()
    {
        await using var port = await StartAsync();
        var written = await FillAsync(port, scale: 3);
        port.Role.ApplyBefore<OpenViewOperation>(new CompactOperation(port.Role.Revision + 1));

        var deletion = await port.Kv.DeleteRangeAsync(new() { Key = All.Key, RangeEnd = All.RangeEnd, PrevKv = true });

        Assert.Equal(written, deletion.PrevKvs);
        Assert.Equal(deletion.Header.Revision, port.Role.CompactRevision);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_events_of_a_large_deletion_are_streamed_to_the_watches_that_it_concerns(bool inFragments)
    {
        await using var port = await StartAsync();
        var written = await FillAsync(port);
        await using var watch = port.Watch();
        await using var other = port.Watch();
        await watch.SendAsync(new() { Key = All.Key, RangeEnd = All.RangeEnd, PrevKv = true, Fragment = inFragments });
        await watch.NextAsync();
        await other.CreateAsync("other");

        await port.Kv.DeleteRangeAsync(new() { Key = All.Key, RangeEnd = All.RangeEnd });
        await port.PutAsync("other", "v");
        await port.PutAsync("k", "v");

        List<WatchResponse> parts = [await watch.NextAsync()];
        while (parts[^1].Fragment)
        {
            parts.Add(await watch.NextAsync());
        }

        Assert.Equal(inFragments, parts.Count > 1);
        Assert.Equal(written, parts.SelectMany(part => part.Events).Select(change => change.PrevKv));
        Assert.All(
            parts.SelectMany(part => part.Events),
            it => Assert.Equal((Event.Types.EventType.Delete, Keys + 2), (it.Type, it.Kv.ModRevision)));
        Assert.Equal([$"{Keys + 4} k"], await watch.EventsAsync(1));
        Assert.Equal([$"{Keys + 3} other"], await other.EventsAsync(1));
        Assert.NotEqual(0, port.Role.SlicesRead);
    }

    [Fact]
    public async Task The_events_of_a_large_revision_are_one_line_of_json()
    {
        await using var port = await StartAsync();
        var written = await FillAsync(port);
        await port.Kv.DeleteRangeAsync(new() { Key = All.Key, RangeEnd = All.RangeEnd });
        var create = new WatchCreateRequest { Key = All.Key, RangeEnd = All.RangeEnd, PrevKv = true, StartRevision = Keys + 2 };
        using var http = JsonGatewayTests.Client(port);
        using var body = new StringContent($"{new WatchRequest { CreateRequest = create }}");
        using var request = new HttpRequestMessage(HttpMethod.Post, "/v3/watch") { Content = body };

        using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync());
        await lines.ReadLineAsync();
        var line = (await lines.ReadLineAsync())!;

        Assert.Equal(written, WatchResponse.Parser.ParseJson(line["""{"result":""".Length..^1]).Events.Select(change => change.PrevKv));
    }

    [Fact]
    public async Task Only_the_last_chunk_of_a_stream_has_header_more_and_count()
    {
        await using var port = await StartAsync();
        await FillAsync(port);
        var request = All;
        request.Limit = 100;

        using var call = port.Kv.RangeStream(request);
        var chunks = await call.ResponseStream.ReadAllAsync().Select(chunk => chunk.RangeResponse).ToListAsync();

        Assert.InRange(chunks.Count, 10, 100);
        Assert.All(chunks[..^1], it => Assert.Equal((null, false, 0, true), (it.Header, it.More, it.Count, it.Kvs.Count > 0)));
        Assert.Equal((Keys + 1, true, Keys), (chunks[^1].Header.Revision, chunks[^1].More, chunks[^1].Count));
    }

    [Theory]
    [InlineData(Target.Key, Order.Descend, 0, "custom sort orders")]
    [InlineData(Target.Value, Order.Ascend, 0, "custom sort orders")]
    [InlineData(Target.Key, Order.Ascend, 5, "revision filters")]
    public async Task A_stream_refuses_what_etcds_does(Target target, Order order, long minModRevision, string lacking)
    {
        await using var port = await StartAsync();
        var request = All;
        request.SortTarget = target;
        request.SortOrder = order;
        request.MinModRevision = minModRevision;

        var failure = await Assert.ThrowsAsync<RpcException>(() => ReadAsync(port, "stream", request));

        Assert.Equal((StatusCode.Unimplemented, $"RangeStream does not support {lacking}"), (failure.StatusCode, failure.Status.Detail));
    }

    /// <summary>Writes some 6 MB for each of <paramref name="scale"/>: empty values, small ones, and ones of several slices.</summary>
    internal static async Task<List<KeyValue>> FillAsync(EtcdPort port, int scale = 1)
    {
        var written = new List<KeyValue>();
        for (var number = 0; number < Keys; number++)
        {
            var key = $"k{number:D3}";
            var value = new string((char)('a' + (number % 26)), number % 4 * number % 7 * 25_000 * scale);
            await port.PutAsync(key, value);
            var revision = number + 2;
            written.Add(new() { Key = Bytes(key), Value = Bytes(value), CreateRevision = revision, ModRevision = revision, Version = 1 });
        }

        return written;
    }

    private static Operation[] DeleteAndCompact(EtcdPort port) =>
    [
        new DeleteRangeOperation(All.Key.Memory, All.RangeEnd.Memory), new PutOperation("x"u8.ToArray(), default),
        new CompactOperation(port.Role.Revision + 2),
    ];

    internal static async Task<RangeResponse> ReadAsync(EtcdPort port, string way, RangeRequest request)
    {
        switch (way)
        {
            case "fast":
                return await port.Kv.RangeAsync(request);
            case "compressed":
                return await port.Kv.RangeAsync(request, new Metadata { { "grpc-internal-encoding-request", "gzip" } });
            case "txn":
                RequestOp[] reads = [new() { RequestRange = new() { Key = Bytes("none") } }, new() { RequestRange = request }];
                var both = await port.Kv.TxnAsync(new() { Success = { reads } });
                Assert.Empty(both.Responses[0].ResponseRange.Kvs);
                return both.Responses[1].ResponseRange;
            case "json":
                using (var http = JsonGatewayTests.Client(port))
                {
                    using var answer = await http.PostAsync("/v3/kv/range", new StringContent($"{request}", Encoding.UTF8));
                    return RangeResponse.Parser.ParseJson(await answer.Content.ReadAsStringAsync());
                }

            default:
                using (var call = port.Kv.RangeStream(request))
                {
                    var merged = new RangeResponse();
                    await foreach (var chunk in call.ResponseStream.ReadAllAsync())
                    {
                        merged.MergeFrom(chunk.RangeResponse);
                    }

                    return merged;
                }
        }
    }
}
