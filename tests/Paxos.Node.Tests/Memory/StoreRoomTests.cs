using Paxos.Node.Memory;
using Paxos.Node.Monitoring.Health;
using Paxos.Node.Reporting;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;

namespace Paxos.Node.Tests.Memory;

public sealed class StoreRoomTests
{
    private static readonly StoreRoom Small = new("small", 66 << 20, MemorySource.Container);
    private static readonly StoreRoom Large = new("large", 900 << 20, MemorySource.Setting);

    [Theory]
    [InlineData(MemberState.Alive, 3_600, "small")]
    [InlineData(MemberState.Left, 299, "small")]
    [InlineData(MemberState.Dead, 299, "small")]
    [InlineData(MemberState.Dead, 301, "large")]
    public void The_least_room_counts_until_its_learner_has_been_away_for_long(MemberState state, int seconds, string expected)
    {
        var small = Learner(Small) with { State = state, StateMilliseconds = seconds * 1_000 };
        Member[] members = [Learner("old", "Ready"), Learner(Large), small];

        Assert.Equal(expected == "small" ? Small : Large, ReportedRooms.FindLeast(members));
    }

    [Theory]
    [InlineData("Ready")]
    [InlineData("Alive, Room")]
    [InlineData("Alive, Room -1 MiB Container")]
    [InlineData("Alive, Room 0 MiB Container")]
    [InlineData("Alive, Room 99999999999999 MiB Container")]
    public void A_text_without_a_usable_room_sets_no_limit(string text) => Assert.Null(ReportedRooms.ReportedBy(Learner("one", text)));

    // Older nodes show the first name as the member's state, and reject a longer text.
    [Fact]
    public void The_room_changes_no_state_and_survives_conditions_that_are_too_long()
    {
        ReportedCondition[] many = [new("CatchingUp", new string('x', 110))];

        Assert.Equal("Alive, Room 66 MiB Container", ReportedCondition.Format([], [Small.ToCondition()]));
        Assert.Equal("CatchingUp, Room 66 MiB Container", ReportedCondition.Format(many, [Small.ToCondition()]));
        Assert.All(ReportedCondition.Parse(Learner(Small).Hints.Condition), it => Assert.Equal(RoleSet.None, it.BlockedRoles(RoleSet.All)));
    }

    [Theory]
    [InlineData(32, 32, "the quota is 32768 KiB; for more, raise quota-mebibytes", false)]
    [InlineData(2_048, 66, "the memory of small holds a store of 66 MiB; for more, raise the container's memory limit", true)]
    [InlineData(0, 66, "the memory of small holds a store of 66 MiB; for more, raise the container's memory limit", false)]
    public void The_lower_of_quota_and_room_is_the_limit(long quota, long expected, string text, bool warns)
    {
        var limit = new StoreLimit(quota << 20, Small);

        Assert.Equal((expected << 20, text, warns), (limit.Bytes, limit.Describe(), limit.Warning is not null));
    }

    [Fact]
    public void Values_that_are_kept_apart_do_not_count_against_the_memory_but_against_the_disk()
    {
        var disk = new StoreRoom("disk", 1_000 << 20, default) { IsDisk = true };
        var rooms = new StoreRooms(Small, disk);

        Assert.Equal(10 * Small.Bytes, rooms.Project(storeBytes: 500 << 20, apartBytes: 450 << 20)!.Bytes);
        Assert.Equal((Small, 50L << 20), rooms.FindTightest(storeBytes: 500 << 20, apartBytes: 450 << 20));
        Assert.Equal((disk, 990L << 20), rooms.FindTightest(storeBytes: 990 << 20, apartBytes: 980 << 20));
    }

    [Theory]
    [InlineData(new[] { 0 }, 0)]
    [InlineData(new[] { 0, 700 }, 700)]
    [InlineData(new[] { 0, 900, 700 }, 700)]
    [InlineData(new[] { 0, 900, 0 }, 0)]
    public void Only_the_disks_of_most_learners_stop_writes(int[] rooms, int expected)
    {
        var members = rooms.Select((room, index) => Learner($"learner{index}", $"Alive, {ReportedCondition.DiskRoom} {room} MiB"));

        Assert.Equal((long)expected << 20, ReportedRooms.FindOnDisks(members)!.Bytes);
    }

    [Theory]
    [InlineData("0.5.0", 0, true)]
    [InlineData("0.4.0", 60, false)]
    [InlineData("", 1, false)]
    [InlineData("", 10, true)]
    public void Values_are_not_kept_apart_while_an_older_node_runs_or_may_not_have_been_heard_yet(string other, int seconds, bool expected)
    {
        var versions = new Dictionary<string, string> { ["own"] = "0.5.0", ["other"] = other };

        Assert.Equal(expected, LearnerSpace.KnowsNoOlderNode(versions, ["own", "other"], TimeSpan.FromSeconds(seconds)));
    }

    private static Member Learner(StoreRoom room) => Learner(room.Learner, ReportedCondition.Format([], [room.ToCondition()]));

    private static Member Learner(string name, string condition) => new(
        name,
        new MemberDetails(RoleSet.Of(Role.Learner), "", "", "", "0.5.0", 1),
        1,
        MemberState.Alive,
        0,
        0,
        0,
        MemberHints.None with { Condition = condition });
}
