using Paxos.Consensus.Reports;
using Paxos.Node.FlowControl;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Store;
using Paxos.Store.Capacity;
using Paxos.Store.Engine;

namespace Paxos.Node.Tests.FlowControl;

/// <summary>Writes do not run ahead of the checks of the store's size.</summary>
public sealed class WriteGateTests
{
    private const int Mebibyte = 1 << 20;
    private const long MemoryBytes = 64 * Mebibyte;

    private static readonly PutOperation Put = new(new byte[1], new byte[Mebibyte - 241]);
    private static readonly CapacityReport Learner = new("learner1", RoleSet.Of(Role.Learner))
    {
        Memory = CapacityMapping.MemoryOf("learner1", MemoryBytes, MemorySource.Setting),
    };

    private readonly WriteGate gate = new(TimeProvider.System);

    public WriteGateTests() => Observe(Learner);

    [Fact]
    [Trait("Rule", "S1")]
    public void Writes_in_flight_keep_their_credit_through_a_check()
    {
        Check(new(0));
        Assert.Equal(16, Enumerable.Range(0, 17).Count(_ => TakeAsync().IsCompleted));

        Check(new(0));
        Assert.True(gate.Demand.IsCompleted);
        gate.End(16 * Mebibyte);
        Check(new(16 * Mebibyte));

        Assert.False(gate.Demand.IsCompleted);
    }

    [Fact]
    public async Task A_write_that_gives_up_takes_no_credit_and_holds_nobody_up()
    {
        using var gone = new CancellationTokenSource();
        var late = gate.TakeAsync(MemoryBytes, Put, TimeSpan.Zero, default);
        var cancelled = gate.TakeAsync(MemoryBytes, Put, Timeout.InfiniteTimeSpan, gone.Token);
        await gone.CancelAsync();
        await Assert.ThrowsAsync<TimeoutException>(() => late);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);

        Check(new(0));

        Assert.True(TakeAsync().IsCompleted);
    }

    [Fact]
    [Trait("Rule", "S3")]
    public async Task A_check_that_began_before_a_write_does_not_refuse_it()
    {
        var full = new StoreSize(MemoryBytes + 1, HasAlarm: true);
        Check(full);
        var earlier = gate.BeginCheck();

        var write = TakeAsync();
        gate.Update(control => control.Credit.EndCheck(earlier, full));
        Check(new(MemoryBytes / 2));

        Assert.Null(await write);
    }

    [Fact]
    [Trait("Rule", "S2")]
    public async Task A_disk_that_is_not_full_to_its_last_byte_is_named_by_the_refusal_and_by_other_nodes()
    {
        var learner = Learner with { DiskBytes = 100 * Mebibyte };
        Observe(learner);
        var size = new StoreSize(101 * Mebibyte) { SeparatedBytes = 100 * Mebibyte };
        Check(size);

        var write = TakeAsync();
        Check(size);

        Assert.Equal(LimitKind.LearnerDisk, (await write)?.Limit);
        Assert.Equal(await write, WriteVerdict.Of([learner, gate.Read(control => control.Report)], [], 0));
    }

    [Fact]
    public void The_alarm_keeps_its_cause_after_a_deletion()
    {
        Check(new(MemoryBytes + 1));
        Check(new(0, HasAlarm: true));
        Assert.EndsWith("holds a store of 64 MiB; for more, raise memory-mebibytes", gate.Verdict.Reason, StringComparison.Ordinal);

        Check(new(0));
        Assert.Equal(WriteVerdict.Taken, gate.Verdict);
    }

    [Theory]
    [InlineData(950, 950, 3_600, LimitKind.PrefixQuota)]
    [InlineData(950, 940, 1, LimitKind.None)]
    [InlineData(100, 100, 59, LimitKind.PrefixQuota)]
    [InlineData(100, 100, 60, LimitKind.None)]
    public void A_prefix_is_named_until_it_has_more_space(long refusedAt, long later, int seconds, LimitKind expected)
    {
        var quota = new PrefixQuota("a/"u8.ToArray(), 1_000);
        gate.OnRefusal(QuotaCheck.Refuse(quota));

        gate.Update(control => control.Prefix.OnQuotas([new(quota, refusedAt)], TimeSpan.Zero));
        gate.Update(control => control.Prefix.OnQuotas([new(quota, later)], TimeSpan.FromSeconds(seconds)));

        Assert.Equal(expected, gate.Verdict.Limit);
    }

    [Fact]
    public void Learners_that_report_no_capacity_hold_no_write_back()
    {
        Observe(Learner with { Memory = null });
        Check(null);

        Assert.All(Enumerable.Range(0, 1_000), _ => Assert.True(TakeAsync().IsCompletedSuccessfully));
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
            Assert.InRange(store.Bytes, 1, WriteGrowth.Estimate(operation));
        });
        Assert.Equal(0, WriteGrowth.Estimate(new TransactionOperation([], [new DeleteRangeOperation(new byte[1], default)], [])));
    }

    private Task<WriteVerdict?> TakeAsync() => gate.TakeAsync(Mebibyte, Put, TimeLimits.Response, default);

    private void Observe(CapacityReport learner) =>
        gate.Update(control => control.Observe(new("client1", RoleSet.Of(Role.Client)), [learner], [], 0));

    private void Check(StoreSize? size) => gate.Update(control => control.Credit.EndCheck(gate.BeginCheck(), size));
}
