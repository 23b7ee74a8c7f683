using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Proposing;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// One of two learners is away. The other one holds slot 50 in a snapshot.
[Trait("Rule", "T1")]
public sealed class TrimWithFewerCopiesTests
{
    private const string Soon = "DiskFullIn 30";

    [Theory]
    [InlineData(Soon, Soon, "Ready")]
    [InlineData("NoSpace", "DiskFullIn 60", "Ready")]
    [InlineData(Soon, "Ready", null)]
    public void With_permission_one_copy_does_when_full_disks_would_leave_no_quorum(string first, string second, string? third)
    {
        var effects = Run(isAllowed: true, milliseconds: 12_000, first, second, third);

        Assert.Equal([At(50)], effects.All<Trim>().Select(trim => trim.TrimTo).Distinct());
        Assert.Equal([new TrimmedWithFewerCopies(At(50), Copies: 1, Wanted: 2)], effects.Events.OfType<TrimmedWithFewerCopies>());
    }

    [Theory]
    [InlineData(false, 12_000, "NoSpace", "NoSpace", "NoSpace")]
    [InlineData(true, 9_000, "NoSpace", "NoSpace", "NoSpace")]
    [InlineData(true, 12_000, Soon, "Ready", "Ready")]
    [InlineData(true, 12_000, "DiskFullIn 120", "DiskFullIn 3600", "DiskFullIn 600")]
    [InlineData(true, 12_000, "Ready", null, null)]
    public void Otherwise_nothing_is_trimmed(bool isAllowed, int milliseconds, string first, string? second, string? third)
    {
        var effects = Run(isAllowed, milliseconds, first, second, third);

        Assert.Empty(effects.All<Trim>());
        Assert.Empty(effects.Events.OfType<TrimmedWithFewerCopies>());
    }

    [Fact]
    public void As_many_copies_are_awaited_as_learners_keep_up_and_never_none()
    {
        var tracker = new TrimTracker(new ProtocolOptions { TrimCopies = 3 });
        tracker.Advance(new Instant(0), At(100), [], mayUseFewerCopies: true);
        Assert.Equal(Slot.None, tracker.TrimTo);

        var sequence = tracker.BeginRequest(new Instant(0));
        tracker.OnSnapshotStatus(LearnerNode, new(Round(1), sequence, Disks[0], At(50), default, IsBehind: false));
        tracker.OnSnapshotStatus(new("learner2", Role.Learner), new(Round(1), sequence, Disks[1], At(40), default, IsBehind: false));
        tracker.OnSnapshotStatus(new("learner3", Role.Learner), new(Round(1), sequence, Disks[2], At(10), default, IsBehind: true));
        tracker.Advance(new Instant(1), At(100), [], mayUseFewerCopies: true);

        Assert.Equal(At(40), tracker.TrimTo);
    }

    // A condition of null is that of an acceptor that gossip does not know to be alive.
    private static Effects Run(bool isAllowed, int milliseconds, params string?[] conditions)
    {
        var options = new ProtocolOptions { TrimsWithFewerCopiesWhenFull = isAllowed };
        var context = Context("proposer1", Role.Proposer, 1, LearnerNode) with { Options = options };
        foreach (var (name, condition) in AcceptorNames.Zip(conditions).Where(pair => pair.Second is not null))
        {
            var details = new MemberDetails(RoleSet.Of(Role.Acceptor), $"{name}:1", "", "", "test", 99);
            var member = new Member(name, details, 1, MemberState.Alive, 0, 0, 0, MemberHints.None.Reporting(condition!));
            context.Membership.Receive(name, new ExchangeResponse(member, []));
        }

        var node = new Proposer(context, new Prng(1), carriesGossip: false);
        var trimming = new LogTrimming(node, Round(1), Three, new LearnerContacts(node));
        for (var now = 0; now <= milliseconds; now += 500)
        {
            node.Tick(new Instant(now));
            var sequence = trimming.Tracker.BeginRequest(new Instant(now));
            trimming.Tracker.OnSnapshotStatus(LearnerNode, new(Round(1), sequence, Disks[0], At(50), default, IsBehind: false));
            trimming.Tick(At(100), Slot.None);
        }

        return node.TakeEffects();
    }
}
