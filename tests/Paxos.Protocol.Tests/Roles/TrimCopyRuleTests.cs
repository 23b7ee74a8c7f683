using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Proposing;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

[Trait("Rule", "T1")]
public sealed class TrimCopyRuleTests
{
    private static readonly ProtocolOptions Default = new() { TrimCopiesFollowCluster = true };

    [Theory]
    [InlineData(3, 2, 2)]
    [InlineData(3, 4, 2)]
    [InlineData(4, 4, 2)]
    [InlineData(5, 5, 3)]
    [InlineData(5, 3, 3)]
    [InlineData(5, 2, 2)]
    [InlineData(7, 3, 3)]
    [InlineData(7, 7, 4)]
    public void One_more_copy_than_disks_may_be_lost_as_far_as_there_are_learners(int acceptors, int learners, int copies) =>
        Assert.Equal(copies, TrimCopyRule.Count(Leader(Default, acceptors, learners), Set(acceptors)));

    [Theory]
    [InlineData("learner1", 1)]
    [InlineData("learner1 unheard", 2)]
    [InlineData("", 2)]
    public void One_copy_does_only_if_the_settings_confirm_that_there_is_one_learner(string named, int copies) =>
        Assert.Equal(copies, TrimCopyRule.Count(Leader(Default, 3, 1, named), Set(3)));

    [Fact]
    public void A_number_that_was_set_stays() => Assert.Equal(2, TrimCopyRule.Count(Leader(new(), 5, 5), Set(5)));

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    public void Members_with_all_roles_need_no_gossip(int members, int copies) => Assert.Equal(
        copies, TrimCopyRule.Count(Leader(Default with { LimitsTrimCopiesToAcceptors = true }, members, learners: 0), Set(members)));

    // Two learners of five acceptors respond, and hold slot 50.
    [Theory]
    [InlineData(2, 4_000, "Ready", 0, null)]
    [InlineData(2, 7_000, "Ready", 50, 2)]
    [InlineData(3, 20_000, "Ready", 0, 3)]
    [InlineData(3, 20_000, "NoSpace", 50, 2)]
    public void A_third_learner_is_awaited_while_it_may_exist_and_the_disks_have_space(
        int learners, int milliseconds, string disks, int trimTo, int? kept)
    {
        var node = Leader(Default, 5, learners, disks: disks);
        var trimming = new LogTrimming(node, Round(1), Set(5), new LearnerContacts(node));
        for (var now = 0; now <= milliseconds; now += 500)
        {
            node.Tick(new Instant(now));
            var sequence = trimming.Tracker.BeginRequest(new Instant(now));
            foreach (var index in new[] { 1, 2 })
            {
                trimming.Tracker.OnSnapshotStatus(
                    new($"learner{index}", Role.Learner), new(Round(1), sequence, Disks[index], At(50), default, IsBehind: false));
            }

            trimming.Tick(At(100), Slot.None);
        }

        Assert.Equal(((ulong)trimTo, kept), (trimming.Tracker.TrimTo.Number, trimming.CopiesKept));
    }

    private static Configuration Set(int acceptors) =>
        Configuration.Form(Enumerable.Range(1, acceptors).Select(it => new ConfiguredAcceptor($"acceptor{it}", new(9, (ulong)it))));

    private static Proposer Leader(ProtocolOptions options, int acceptors, int learners, string named = "", string disks = "Ready")
    {
        var membership = new Membership(
            "proposer1", Details(Role.Proposer), named.Split(' ', StringSplitOptions.RemoveEmptyEntries), new GossipOptions(), new Prng(1));
        Add(Role.Acceptor, "acceptor", acceptors, disks);
        Add(Role.Learner, "learner", learners, "Ready");
        var context = Context("proposer1", Role.Proposer) with { Options = options, Membership = membership };
        return new Proposer(context, new Prng(1), carriesGossip: false);

        static MemberDetails Details(Role role) => new(RoleSet.Of(role), "host:1", "", "", "test", 99);

        void Add(Role role, string prefix, int count, string condition)
        {
            foreach (var name in Enumerable.Range(1, count).Select(it => $"{prefix}{it}"))
            {
                var hints = MemberHints.None.Reporting(condition);
                var member = new Member(name, Details(role), 1, MemberState.Alive, 0, 0, 0, hints);
                membership.Receive(name, new ExchangeResponse(member, []));
            }
        }
    }
}
