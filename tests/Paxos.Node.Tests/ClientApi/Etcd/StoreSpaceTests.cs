using Paxos.Node.ClientApi.Scheduling;
using Paxos.Node.Memory;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Writes do not run ahead of the checks of the store's size.</summary>
public sealed class StoreSpaceTests
{
    private const long Mebibyte = 1 << 20;
    private const long Room = 64 * Mebibyte;
    private static readonly StoreLimit Limit = new(0, new StoreRoom("learner1", Room, MemorySource.Setting));

    private readonly StoreSpace space = new();

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task However_many_writes_come_at_once_the_store_passes_the_room_by_little(int nodes)
    {
        var spaces = Enumerable.Range(0, nodes).Select(_ => new StoreSpace()).ToList();
        var writes = spaces.Select(one => Enumerable.Range(0, 200).Select(_ => Take(one, Mebibyte)).ToList()).ToList();
        var stored = 0L;

        // All nodes check at the same moment, so none sees what the others are about to write.
        while (spaces.Exists(one => one.Demand.IsCompleted))
        {
            foreach (var one in spaces)
            {
                stored += one.Taken - one.Ended;
                one.End(one.Taken - one.Ended);
            }

            spaces.ForEach(one => one.Renew(one.Ended, stored, Limit, nodes));
        }

        var taken = (await Task.WhenAll(writes.SelectMany(list => list))).Count(isTaken => isTaken) * Mebibyte;
        Assert.InRange(taken, Room, Room + (Room / 16) + (nodes * Mebibyte));
        Assert.EndsWith("holds a store of 64 MiB; for more, raise memory-mebibytes", spaces[0].Refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Writes_under_way_keep_their_credit_through_a_check()
    {
        Assert.True(await Take(space, Room));
        var second = Take(space, 1);

        space.Renew(space.Ended, 0, Limit, 1);
        Assert.Equal(Room, space.Taken);
        space.End(Room);
        space.Renew(space.Ended, 0, Limit, 1);

        Assert.True(await second);
    }

    [Fact]
    public async Task A_write_that_gives_up_takes_no_credit_and_holds_nobody_up()
    {
        using var gone = new CancellationTokenSource();
        Assert.True(await Take(space, Room));
        var late = space.TakeAsync(Room, TimeSpan.Zero, TimeProvider.System, default);
        var cancelled = space.TakeAsync(Room, Timeout.InfiniteTimeSpan, TimeProvider.System, gone.Token);
        await gone.CancelAsync();
        await Assert.ThrowsAsync<TimeoutException>(() => late);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);

        space.Renew(space.Ended, 0, Limit, 1);

        Assert.Equal((Room, false), (space.Taken, space.Demand.IsCompleted));
    }

    [Fact]
    public async Task A_full_store_is_checked_again_before_a_write_is_refused()
    {
        space.Renew(0, Room + 1, Limit, 1);

        var write = Take(space, 1);
        Assert.True(space.Demand.IsCompleted);
        space.Renew(0, Room / 2, Limit, 1);

        Assert.True(await write);
    }

    [Fact]
    public void Learners_that_report_no_room_hold_no_write_back()
    {
        space.Renew(0, null, new StoreLimit(0, null), 1);

        Assert.All(Enumerable.Range(0, 10), _ => Assert.True(Take(space, Room).IsCompletedSuccessfully));
    }

    [Fact]
    public void The_growth_of_an_operation_is_at_least_what_the_store_counts_and_0_for_a_deletion()
    {
        var put = new PutOperation(new byte[9], new byte[700]);
        Operation[] growing = [put, new CompareAndSetOperation(new byte[9], new byte[70], 0), new GrantLeaseOperation(1, 5),
            new TransactionOperation([], [new TransactionOperation([], [put], [])], [])];

        Assert.All(growing, operation =>
        {
            var store = new KeyValueStore();
            store.Apply(operation);
            Assert.InRange(store.Bytes, 1, StoreSpace.GrowthOf(operation));
        });
        Assert.Equal(0, StoreSpace.GrowthOf(new TransactionOperation([], [new DeleteRangeOperation(new byte[1], default)], [])));
    }

    private static Task<bool> Take(StoreSpace from, long bytes) =>
        from.TakeAsync(bytes, Timeout.InfiniteTimeSpan, TimeProvider.System, default);
}
