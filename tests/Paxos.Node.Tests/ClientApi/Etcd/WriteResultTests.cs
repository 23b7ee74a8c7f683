using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Consensus.Reports;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Tests.ClientApi.Http;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;
using OwnApi = Paxos.Node.Protos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Every call that returns a stored value gives it whole when the learner sends only an outline or a view.</summary>
[Trait("Rule", "S8")]
public sealed class WriteResultTests
{
    private static readonly ByteString Key = Bytes("k");
    private static readonly string Large = new('v', 1_000_000);

    // Memory for two responses on each connection.
    private static readonly MemoryShares Shares =
        MemoryShares.For(new MemoryLimit(1L << 30, MemorySource.Setting), [Role.Client]) with { ResponseBytes = 4 << 20 };

    [Theory]
    [InlineData("fast")]
    [InlineData("compressed")]
    [InlineData("json")]
    public async Task A_put_streams_its_previous_value(string way)
    {
        await using var port = await StartAsync();
        await port.PutAsync("k", Large);
        var put = new PutRequest { Key = Key, Value = Bytes("new"), PrevKv = true };
        using var http = JsonGatewayTests.Client(port);

        var response = way switch
        {
            "fast" => await port.Kv.PutAsync(put),
            "compressed" => await port.Kv.PutAsync(put, new Metadata { { "grpc-internal-encoding-request", "gzip" } }),
            _ => PutResponse.Parser.ParseJson(
                await (await http.PostAsync("/v3/kv/put", new StringContent($"{put}"))).Content.ReadAsStringAsync()),
        };

        Assert.Equal((3, 2, Large), (response.Header.Revision, response.PrevKv.ModRevision, response.PrevKv.Value.ToStringUtf8()));
        Assert.NotEqual(0, port.Role.SlicesRead);
    }

    [Fact]
    public async Task A_failed_compare_and_set_returns_the_value_that_it_met()
    {
        await using var port = await StartAsync();
        await port.PutAsync("k", Large);
        port.Role.ApplyBefore<BoundedReadOperation>(new PutOperation(Key.Memory, "later"u8.ToArray()));

        var response = await new OwnApi.StoreClient(port.Channel).CompareAndSetAsync(new() { Key = Key, Value = Bytes("mine") });

        Assert.Equal((false, 2, Large), (response.Succeeded, response.Revision, response.Current.Value.ToStringUtf8()));
        await Wait.UntilAsync("its memory is freed", () => port.Services.GetRequiredService<ResponseBudget>().UsedBytes == 0);
    }

    [Fact]
    public async Task A_candidate_that_campaigns_again_keeps_its_place_and_its_large_value_is_proclaimed()
    {
        await using var port = await StartAsync();
        port.Role.OutlinesAll = true;
        var election = new Election.ElectionClient(port.Channel);
        await port.Lease.LeaseGrantAsync(new() { ID = 1, TTL = 60 });

        var first = await election.CampaignAsync(new() { Name = Key, Lease = 1, Value = Bytes("small") });
        var second = await election.CampaignAsync(new() { Name = Key, Lease = 1, Value = Bytes(Large) });
        var leader = await election.LeaderAsync(new() { Name = Key });

        Assert.Equal(first.Leader, second.Leader);
        Assert.Equal(Large, leader.Kv.Value.ToStringUtf8());
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task Beside_callers_that_do_not_read_a_write_is_refused_before_it_is_sent_or_waits_for_its_response()
    {
        await using var port = await StartAsync(services => services.AddSingleton(Shares));
        await LargeResponseTests.FillAsync(port, scale: 3);
        await port.PutAsync("single", Large);
        using var crowded =
            GrpcChannel.ForAddress(port.Address, new() { HttpHandler = new SocketsHttpHandler(), DisposeHttpClient = true });
        var kv = new KV.KVClient(crowded);
        var all = new RangeRequest { Key = Key, RangeEnd = Bytes("l") };
        using var first = kv.RangeStream(all);
        using var second = kv.RangeStream(all);
        await Task.WhenAll(first.ResponseStream.MoveNext(), second.ResponseStream.MoveNext());

        using var put = kv.PutAsync(new() { Key = Bytes("single"), PrevKv = true });
        var refusal = await Assert.ThrowsAsync<RpcException>(
            async () => await kv.DeleteRangeAsync(new() { Key = all.Key, RangeEnd = all.RangeEnd, PrevKv = true }));
        first.Dispose();

        Assert.Equal("etcdserver: too many requests", refusal.Status.Detail);
        Assert.Equal(Large, (await put).PrevKv.Value.ToStringUtf8());
        Assert.Equal((await put).Header.Revision, port.Role.Revision);
    }

    [Fact]
    public async Task The_response_to_a_write_waits_longer_for_a_busy_learner_than_a_read_does()
    {
        await using var port = await StartAsync();
        await port.PutAsync("k", Large);
        var timeouts = new ConcurrentBag<long>();
        port.Role.Instead = (request, operation) =>
        {
            if (operation is OpenViewOperation or ReadSliceOperation)
            {
                timeouts.Add(request.DeadlineMilliseconds);
            }

            return null;
        };

        await port.Kv.PutAsync(new() { Key = Key, PrevKv = true });

        Assert.InRange(timeouts.Min(), 30_000, 40_000);
    }

    [Fact]
    public async Task A_write_whose_result_no_learner_has_kept_is_reported_as_executed()
    {
        await using var port = await StartAsync();
        var forgotten = OperationResultCodec.Encode(new FailedResult(StoreError.ResultForgotten, string.Empty));
        port.Role.Instead = (request, _) =>
            request.Kind == RequestKind.Write ? new ClientResponse(request.RequestId, ClientResponseKind.Done, forgotten, "") : null;

        var failure = await Assert.ThrowsAsync<RpcException>(() => port.PutAsync("k", "v"));

        Assert.Equal(StatusCode.ResourceExhausted, failure.StatusCode);
        Assert.StartsWith("etcdserver: the request was executed", failure.Status.Detail, StringComparison.Ordinal);
    }
}
