using Grpc.Core;
using Paxos.Node.Protos.Etcd;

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
}
