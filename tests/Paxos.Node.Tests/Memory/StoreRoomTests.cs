using Paxos.Node.Memory;
using Paxos.Node.Monitoring.Health;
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
