using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Store.Capacity;

namespace Paxos.Node.Tests.FlowControl;

public sealed class CapacityTests
{
    private static readonly SizeLimit Small = CapacityMapping.MemoryOf("small", 66 << 20, MemorySource.Container);
    private static readonly SizeLimit Large = CapacityMapping.MemoryOf("large", 900 << 20, MemorySource.Setting);

    [Theory]
    [InlineData(MemberState.Alive, 3_600, "small")]
    [InlineData(MemberState.Left, 299, "small")]
    [InlineData(MemberState.Dead, 299, "small")]
    [InlineData(MemberState.Dead, 301, "large")]
    public void The_smallest_capacity_counts_until_its_learner_has_been_away_for_long(MemberState state, int seconds, string expected)
    {
        var small = Learner(Small) with { State = state, StateMilliseconds = seconds * 1_000 };
        Member[] members = [Learner("silent", HealthReport.None), Learner(Large), small];

        Assert.Equal(expected == "small" ? Small : Large, CapacityOf(members).Memory);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(0)]
    [InlineData(long.MaxValue)]
    public void A_report_without_a_usable_capacity_sets_no_limit(long bytes)
    {
        var reader = new ByteReader(new ByteWriter().Health(new() { Memory = (bytes, MemorySource.Container) }).Finish());

        Assert.Null(CapacityOf([Learner("one", reader.Health())]).Memory);
    }

    [Theory]
    [InlineData(32, 32, false)]
    [InlineData(2_048, 66, true)]
    [InlineData(0, 66, false)]
    public void History_is_kept_below_the_lower_of_quota_and_memory(long quota, long expected, bool warns)
    {
        var limit = new EffectiveQuota(quota << 20, Small);

        Assert.Equal((expected << 20, warns), (limit.Bytes, limit.Warning is not null));
    }

    [Theory]
    [InlineData(32, 50, 32, "Quota")]
    [InlineData(2_048, 50, 50, "Disk")]
    [InlineData(0, 50, 50, "Disk")]
    [InlineData(2_048, 100, 66, "Memory")]
    public void The_limit_that_is_shown_is_the_first_to_stop_writes(long quota, long disk, long expected, string source)
    {
        var limit = new EffectiveQuota(quota << 20, Small, disk << 20);

        Assert.Equal((expected << 20, source), (limit.Bytes, limit.Source));
    }

    [Theory]
    [InlineData(10L, 20L, 30L, 20L)]
    [InlineData(10L, null, 30L, 30L)]
    [InlineData(10L, null, null, null)]
    public void One_small_disk_does_not_lower_the_limit_and_an_unknown_one_sets_none(long? one, long? two, long? three, long? expected)
    {
        var reports = new[] { one, two, three }.Select(it => new CapacityReport("a", RoleSet.Of(Role.Learner)) { DiskForecastBytes = it });

        Assert.Equal(expected, StoreCapacity.Of([.. reports]).DiskForecastBytes);
    }

    [Fact]
    public void Values_in_files_do_not_count_against_the_memory() =>
        Assert.Equal(10 * Small.Bytes, StoreCapacity.Project(Small.Bytes, new StoreSize(500 << 20) { SeparatedBytes = 450 << 20 }));

    [Fact]
    public void A_report_survives_gossip()
    {
        var report = new CapacityReport("small", RoleSet.Of(Role.Learner))
        {
            Memory = Small,
            DiskBytes = 700 << 20,
            HasAlarm = true,
            Reached = new(LimitKind.Quota, 2_000_000),
        };

        var health = CapacityMapping.ToHealth(report) with { IsStoreFull = true };

        Assert.Equal(report, CapacityMapping.FromMember(Learner("small", health)));
    }

    [Theory]
    [InlineData(new[] { 0 }, 0)]
    [InlineData(new[] { 0, 700 }, 700)]
    [InlineData(new[] { 0, 900, 700 }, 700)]
    [InlineData(new[] { 0, 900, 0 }, 0)]
    public void Only_the_disks_of_most_learners_stop_writes(int[] rooms, int expected)
    {
        var members = rooms.Select((room, index) => Learner($"learner{index}", new() { DiskBytes = (long)room << 20 }));

        Assert.Equal((long)expected << 20, CapacityOf(members).Disk!.Bytes);
    }

    private static StoreCapacity CapacityOf(IEnumerable<Member> members) =>
        StoreCapacity.Of([.. members.Select(CapacityMapping.FromMember)]);

    private static Member Learner(SizeLimit memory) =>
        Learner(memory.Node, CapacityMapping.ToHealth(new("", RoleSet.None) { Memory = memory }));

    private static Member Learner(string name, HealthReport health) => new(
        name,
        new MemberDetails(RoleSet.Of(Role.Learner), "", "", "", "0.9.0", 1),
        1,
        MemberState.Alive,
        0,
        0,
        0,
        MemberHints.None with { Health = health });
}
