using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Protocol.Tests.Gossip;

/// <summary>What nodes without a store conclude about its users, and so about who may read their pages.</summary>
[Trait("Rule", "U4")]
public sealed class ReportedUsersTests
{
    [Theory]
    [InlineData(MemberState.Alive)]
    [InlineData(MemberState.Suspect)]
    [InlineData(MemberState.Dead)]
    [InlineData(MemberState.Left)]
    public void Users_outlast_the_learner_that_reported_them(MemberState state) =>
        Assert.True(Member.MayHaveUsers([Learner(state, applied: 9, hasUsers: true)]));

    [Theory]
    [InlineData(0, true)]
    [InlineData(8, true)]
    [InlineData(9, false)]
    [InlineData(20, false)]
    public void Only_a_learner_that_has_applied_as_much_shows_that_they_are_gone(long applied, bool mayHaveUsers) => Assert.Equal(
        mayHaveUsers,
        Member.MayHaveUsers([Learner(MemberState.Dead, applied: 9, hasUsers: true), Learner(MemberState.Alive, applied, hasUsers: false)]));

    [Fact]
    public void A_store_that_never_had_users_has_none_while_its_learners_are_down() =>
        Assert.False(Member.MayHaveUsers([Learner(MemberState.Dead, applied: 9, hasUsers: false)]));

    private static Member Learner(MemberState state, long applied, bool hasUsers)
    {
        var hints = MemberHints.None with { Applied = new Slot((ulong)applied), Health = new() { HasUsers = hasUsers } };
        return new($"learner{applied}", new(RoleSet.All, "", "", "", "0.9.0", 1), 1, state, 0, 0, 0, hints);
    }
}
