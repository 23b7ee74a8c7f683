using Google.Protobuf;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;
using Action = Paxos.Node.Protos.Etcd.AlarmRequest.Types.AlarmAction;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Compares what is true at the moment when a maintenance call returns, because tools take their next step at once.</summary>
public sealed class MaintenanceTests
{
    // Several times what one batch frees after a compaction.
    private const int Keys = 60_000;

    [Fact]
    public async Task Each_step_of_clearing_a_full_store_has_taken_effect_when_it_returns()
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await Subject.StartAsync();

        Assert.Equal(await ClearAsync(etcd.Endpoint), await ClearAsync(server.Endpoint));
    }

    // The steps of etcd's runbook for the alarm NOSPACE, each with what the next request finds.
    private static async Task<List<string>> ClearAsync(string endpoint)
    {
        using var connection = new EtcdConnection(endpoint);
        foreach (var keys in Enumerable.Range(0, Keys).Chunk(128))
        {
            var puts = keys.Select(key => new RequestOp { RequestPut = new() { Key = KeyOf(key) } });
            await connection.CallAsync(new TxnRequest { Success = { puts } });
        }

        var full = (StatusResponse)await connection.CallAsync(new StatusRequest());
        var put = new PutRequest { Key = KeyOf(0) };
        var found = new List<string>();
        await StepAsync(new AlarmRequest { Action = Action.Activate, MemberID = full.Header.MemberId, Alarm = AlarmType.Nospace }, put);
        await StepAsync(new DeleteRangeRequest { Key = KeyOf(1), RangeEnd = ByteString.CopyFrom(0) }, put);

        // Like later versions of etcd, this store keeps the deletions of the revision at which it is compacted. So another one follows.
        await StepAsync(new DeleteRangeRequest { Key = KeyOf(0) }, put);
        var old = new RangeRequest { Key = KeyOf(1), Revision = full.Header.Revision };
        await StepAsync(new CompactionRequest { Revision = full.Header.Revision + 2, Physical = true }, old);
        await connection.CallAsync(new DefragmentRequest());
        var cleared = (StatusResponse)await connection.CallAsync(new StatusRequest());
        found.Add($"most of the space is free: {cleared.DbSize < full.DbSize / 4}; alarms: {cleared.Errors.Count}");
        await StepAsync(new AlarmRequest { Action = Action.Deactivate, MemberID = full.Header.MemberId, Alarm = AlarmType.Nospace }, put);
        return found;

        async Task StepAsync(IMessage step, IMessage next)
        {
            await connection.CallAsync(step);
            found.Add((await connection.SendAsync(next)).Text);
        }
    }

    private static ByteString KeyOf(int number) => ByteString.CopyFromUtf8($"{number}");
}
