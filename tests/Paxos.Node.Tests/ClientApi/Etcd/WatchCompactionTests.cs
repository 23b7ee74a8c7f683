using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class WatchCompactionTests
{
    [Fact]
    public async Task A_watch_from_a_compacted_revision_is_created_and_then_cancelled_with_the_compact_revision()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "1");
        await port.PutAsync("k", "2");
        await port.PutAsync("k", "3");
        await port.Kv.CompactAsync(new CompactionRequest { Revision = 4 });
        await using var caller = port.Watch();

        var created = await caller.CreateAsync("k", from: 2);
        var cancelled = await caller.NextAsync();

        Assert.Equal((true, false), (created.Created, created.Canceled));
        Assert.Equal((true, 4L), (cancelled.Canceled, cancelled.CompactRevision));
    }

    // A node that is behind sees the revision of a watch that comes from another node as a future one.
    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    public async Task A_compaction_up_to_the_future_revision_of_a_watch_does_not_cancel_it(long compacted)
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        port.Role.Instead = (request, operation) => operation is ChangesOperation && port.Role.CompactRevision == 0
            ? new ClientResponse(request.RequestId, ClientResponseKind.Unavailable, default, "the learner is cut off")
            : null;

        await caller.CreateAsync("k", from: 5);
        for (var revision = 2; revision <= 6; revision++)
        {
            await port.PutAsync("k", $"{revision}");
        }

        await port.Kv.CompactAsync(new CompactionRequest { Revision = compacted });
        var response = await caller.NextAsync();

        Assert.Equal((false, 0L), (response.Canceled, response.CompactRevision));
        Assert.Equal([5L, 6L], response.Events.Select(change => change.Kv.ModRevision));
    }

    [Fact]
    public async Task A_compacted_watch_does_not_receive_the_compact_revision_of_a_learner_that_is_behind()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "2");
        await port.PutAsync("k", "3");
        await port.Kv.CompactAsync(new CompactionRequest { Revision = 3 });
        await using var caller = port.Watch();
        var answers = 0;
        var behind = new StoreRole();
        port.Role.Instead = (request, operation) =>
            (operation, request.Kind) is (StatisticsOperation, RequestKind.SerializableRead) && answers++ == 0
                ? behind.Take(request)[0]
                : null;

        await caller.CreateAsync("k", from: 2);
        var cancelled = await caller.NextAsync();

        Assert.Equal((true, 3L), (cancelled.Canceled, cancelled.CompactRevision));
    }
}
