using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class LeaseServiceTests
{
    [Fact]
    public async Task A_lease_gets_a_positive_id_and_revoking_it_deletes_its_keys()
    {
        await using var port = await EtcdPort.StartAsync();

        var grant = await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60 });
        await port.Kv.PutAsync(new PutRequest { Key = EtcdPort.Bytes("k"), Lease = grant.ID });
        var timeToLive = await port.Lease.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = grant.ID, Keys = true });
        var leases = await port.Lease.LeaseLeasesAsync(new LeaseLeasesRequest());
        await port.Lease.LeaseRevokeAsync(new LeaseRevokeRequest { ID = grant.ID });
        var range = await port.Kv.RangeAsync(new RangeRequest { Key = EtcdPort.Bytes("k") });

        Assert.InRange(grant.ID, 1, long.MaxValue);
        Assert.Equal((60L, "k"), (timeToLive.GrantedTTL, timeToLive.Keys.Single().ToStringUtf8()));
        Assert.Equal(grant.ID, leases.Leases.Single().ID);
        Assert.Equal((0L, 3L), (range.Count, range.Header.Revision));
    }

    [Theory]
    [InlineData(3, false, 1)]
    [InlineData(3, true, 2)]
    [InlineData(1_200, false, 2)]
    public async Task Only_a_long_list_of_leases_or_an_older_learner_costs_a_second_read(int count, bool isLearnerOlder, int reads)
    {
        await using var port = await EtcdPort.StartAsync();
        var ids = Enumerable.Range(1, count).Select(id => (long)id).ToList();
        foreach (var id in ids)
        {
            await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { ID = id, TTL = 600 });
        }

        var seen = 0;
        var refusal = OperationResultCodec.Encode(new FailedResult(StoreError.Malformed, "A view reads ranges and changes."));
        port.Role.Instead = (request, operation) =>
        {
            seen += operation is LeasesOperation or BoundedReadOperation { Read: LeasesOperation } ? 1 : 0;
            return isLearnerOlder && operation is BoundedReadOperation
                ? new ClientResponse(request.RequestId, ClientResponseKind.Done, refusal, "")
                : null;
        };
        var listed = await port.Lease.LeaseLeasesAsync(new LeaseLeasesRequest());

        Assert.Equal(ids, listed.Leases.Select(lease => lease.ID));
        Assert.Equal(reads, seen);
    }

    [Fact]
    public async Task All_keys_of_a_large_lease_are_streamed_even_if_their_view_is_lost()
    {
        await using var port = await EtcdPort.StartAsync();
        var names = await FillAsync(port, count: 3_400, nameBytes: 4_000);
        port.Role.Instead = (request, operation) =>
        {
            Assert.NotEqual(RequestKind.Write, request.Kind);
            if (operation is ReadSliceOperation && port.Role.SlicesRead == 20)
            {
                port.Role.LoseViews();
            }

            return null;
        };

        var timeToLive = await port.Lease.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = 7, Keys = true });

        Assert.Equal((7L, 60L, 60L), (timeToLive.ID, timeToLive.TTL, timeToLive.GrantedTTL));
        Assert.Equal(names, timeToLive.Keys.Select(key => key.ToStringUtf8()));
    }

    [Fact]
    public async Task Keys_of_a_large_lease_are_streamed_in_json()
    {
        await using var port = await EtcdPort.StartAsync();
        var names = await FillAsync(port, count: 2_000, nameBytes: 100);
        using var http = new HttpClient { DefaultRequestVersion = new(2, 0), DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact };
        using var request = new StringContent("""{"ID":7,"keys":true}""");

        using var response = await http.PostAsync(new Uri($"http://{port.Channel.Target}/v3/lease/timetolive"), request);

        var timeToLive = LeaseTimeToLiveResponse.Parser.ParseJson(await response.Content.ReadAsStringAsync());
        Assert.Equal(names, timeToLive.Keys.Select(key => key.ToStringUtf8()));
    }

    [Fact]
    public async Task A_time_to_live_goes_through_the_log_if_the_learner_cannot_read_it()
    {
        await using var port = await EtcdPort.StartAsync();
        var names = await FillAsync(port, count: 2, nameBytes: 10);
        var refusal = OperationResultCodec.Encode(new FailedResult(StoreError.Malformed, "It is no read."));
        port.Role.Instead = (request, operation) => operation is TimeToLiveOperation && request.Kind != RequestKind.Write
            ? new ClientResponse(request.RequestId, ClientResponseKind.Done, refusal, "")
            : null;

        var timeToLive = await port.Lease.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = 7, Keys = true });

        Assert.Equal(names, timeToLive.Keys.Select(key => key.ToStringUtf8()));
    }

    [Fact]
    public async Task Renewing_an_unknown_lease_returns_no_time_and_keeps_the_stream_open()
    {
        await using var port = await EtcdPort.StartAsync();
        var grant = await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60, ID = 7 });
        using var stream = port.Lease.LeaseKeepAlive();

        var answers = new List<(long Id, long Seconds)>();
        foreach (var lease in new[] { 8, grant.ID })
        {
            await stream.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = lease });
            Assert.True(await stream.ResponseStream.MoveNext());
            answers.Add((stream.ResponseStream.Current.ID, stream.ResponseStream.Current.TTL));
        }

        Assert.Equal([(8, 0), (7, 60)], answers);
    }

    [Fact]
    public async Task Errors_have_etcds_codes_and_texts()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60, ID = 7 });

        var twice = await Assert.ThrowsAsync<RpcException>(
            async () => await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60, ID = 7 }));
        var tooLong = await Assert.ThrowsAsync<RpcException>(
            async () => await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = long.MaxValue }));
        var unknown = await Assert.ThrowsAsync<RpcException>(
            async () => await port.Lease.LeaseRevokeAsync(new LeaseRevokeRequest { ID = 8 }));
        var timeToLive = await port.Lease.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = 8 });

        Assert.Equal((StatusCode.FailedPrecondition, "etcdserver: lease already exists"), (twice.StatusCode, twice.Status.Detail));
        Assert.Equal((StatusCode.OutOfRange, "etcdserver: too large lease TTL"), (tooLong.StatusCode, tooLong.Status.Detail));
        Assert.Equal((StatusCode.NotFound, "etcdserver: requested lease not found"), (unknown.StatusCode, unknown.Status.Detail));
        Assert.Equal((8L, -1L), (timeToLive.ID, timeToLive.TTL));
    }

    // Attaches keys to lease 7, with a key of no lease after each.
    private static async Task<string[]> FillAsync(EtcdPort port, int count, int nameBytes)
    {
        await port.Lease.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60, ID = 7 });
        string[] names = [.. Enumerable.Range(0, count).Select(number => $"{number:D5}".PadRight(nameBytes, 'k'))];
        var puts = names.SelectMany(name => new PutRequest[]
        {
            new() { Key = EtcdPort.Bytes(name), Lease = 7 },
            new() { Key = EtcdPort.Bytes($"{name[..5]}z") },
        });
        foreach (var part in puts.Chunk(128))
        {
            await port.Kv.TxnAsync(new TxnRequest { Success = { part.Select(put => new RequestOp { RequestPut = put }) } });
        }

        return names;
    }
}
