using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class MaintenanceServiceTests
{
    [Fact]
    public async Task A_status_has_the_fields_that_clients_use()
    {
        await using var port = await EtcdPort.StartAsync();

        var status = await port.Maintenance.StatusAsync(new StatusRequest());

        Assert.True(Version.Parse(status.Version) >= new Version(3, 5, 13));
        Assert.InRange(status.DbSize, 1, long.MaxValue);
        Assert.NotEqual(0UL, status.Leader);
        Assert.Equal(42UL, status.RaftTerm);
        Assert.Empty(status.Errors);
    }

    [Fact]
    public async Task What_came_with_etcd_3_7_is_there_but_keys_without_values_keep_their_lease()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.Lease.LeaseGrantAsync(new() { ID = 7, TTL = 60 });
        await port.Kv.PutAsync(new() { Key = EtcdPort.Bytes("a"), Lease = 7 });
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        var keys = await port.Kv.RangeAsync(new() { Key = EtcdPort.Bytes("a"), KeysOnly = true });

        Assert.Equal(7, keys.Kvs[0].Lease);
        Assert.StartsWith("3.7.", (await port.Maintenance.StatusAsync(new())).Version, StringComparison.Ordinal);
        await Wait.UntilAsync("the put is counted", async () => (await http.GetStringAsync(new Uri($"{port.Address}/metrics")))
            .Contains("etcd_server_request_duration_seconds_count{success=\"true\",type=\"Put\"} 1", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Space_is_free_when_a_physical_compaction_or_a_defragmentation_returns(bool isPhysical)
    {
        await using var port = await EtcdPort.StartAsync(0, "--max-txn-ops", "1000");
        foreach (var keys in Enumerable.Range(0, 3 * StoreLimits.CompactionSliceKeys).Chunk(1_000))
        {
            await port.Kv.TxnAsync(new() { Success = { keys.Select(key => new RequestOp { RequestPut = new() { Key = Key(key) } }) } });
        }

        var deletion = await port.Kv.DeleteRangeAsync(new() { Key = Key(0), RangeEnd = EtcdPort.Bytes("\0") });
        await port.PutAsync("last", "");

        await port.Kv.CompactAsync(new() { Revision = deletion.Header.Revision + 1, Physical = isPhysical });
        await (isPhysical ? Task.CompletedTask : port.Maintenance.DefragmentAsync(new()).ResponseAsync);

        Assert.InRange((await port.Maintenance.StatusAsync(new())).DbSize, 1, 1_000);

        static ByteString Key(int number) => EtcdPort.Bytes($"{number}");
    }

    [Fact]
    public async Task A_defragmentation_succeeds_without_a_quorum()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("a", "1");
        await port.Kv.CompactAsync(new() { Revision = 2 });
        port.Role.Instead = (request, _) => new(request.RequestId, ClientResponseKind.Unavailable, default, "no quorum");

        Assert.NotNull(await port.Maintenance.DefragmentAsync(new()));
    }

    [Fact]
    public async Task The_leadership_does_not_move_to_a_member_without_a_vote()
    {
        await using var port = await EtcdPort.StartAsync();
        var status = port.Reports.Current;
        port.Reports.Current = status with
        {
            Members = [status.Members[0] with { Name = "client1", Roles = ["client"], ClientAddress = "127.0.0.1:1", State = "Alive" }],
            Expected = new(1, [new(77, ["http://127.0.0.1:2"], AwaitsPromotion: true, "novice")]),
        };

        var refusal = await Assert.ThrowsAsync<RpcException>(() => port.Maintenance.MoveLeaderAsync(new() { TargetID = 77 }).ResponseAsync);

        Assert.Equal("etcdserver: bad leader transferee", refusal.Status.Detail);
    }

    [Fact]
    public async Task A_store_beyond_its_quota_refuses_writes_until_the_alarm_is_disarmed()
    {
        await using var port = await EtcdPort.StartAsync(1, "--quota-compaction", "false");
        var put = new PutRequest { Key = EtcdPort.Bytes("k"), Value = ByteString.CopyFrom(new byte[600_000]) };
        await port.Kv.PutAsync(put);

        var refusal = await port.UntilRefusedAsync(put);
        var alarms = await port.Maintenance.AlarmAsync(new AlarmRequest());
        var status = await port.Maintenance.StatusAsync(new StatusRequest());
        await port.Kv.DeleteRangeAsync(new Paxos.Node.Protos.Etcd.DeleteRangeRequest { Key = put.Key });
        await port.Kv.CompactAsync(new CompactionRequest { Revision = port.Role.Revision });

        Assert.Equal((StatusCode.ResourceExhausted, "etcdserver: mvcc: database space exceeded"), (refusal.StatusCode, refusal.Detail));
        var alarm = Assert.Single(alarms.Alarms);
        Assert.Equal(AlarmType.Nospace, alarm.Alarm);
        Assert.Equal([$"memberID:{alarm.MemberID} alarm:NOSPACE "], status.Errors);
        await port.Maintenance.AlarmAsync(new AlarmRequest
        {
            Action = AlarmRequest.Types.AlarmAction.Deactivate,
            MemberID = alarm.MemberID,
            Alarm = AlarmType.Nospace,
        });
        await port.PutAsync("k", "small");
    }
}
