using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Brings a proposer into each of its states, with a clock that the test controls.</summary>
public abstract class ProposerFixture
{
    protected static readonly NodeId Other = new("proposer2", Role.Proposer);

    protected long Now { get; set; } = 1;

    /// <summary>The other roles of the proposer's process; by default there are none.</summary>
    protected LocalRoles Local { get; set; } = new();

    protected Proposer Ready()
    {
        var context = Context("proposer1", Role.Proposer, 1, Other, LearnerNode) with { LocalRoles = Local };
        var proposer = new Proposer(context, new Prng(4), carriesGossip: false);
        Adopt(proposer);
        return proposer;
    }

    protected (Proposer Proposer, Ballot Ballot) Preparing()
    {
        var proposer = Ready();
        var request = Campaign(proposer);
        Grant(proposer, request, 0);
        Grant(proposer, request, 1);
        return (proposer, proposer.Sent<Prepare>()[0].Ballot);
    }

    protected (Proposer Proposer, Ballot Ballot) Leading()
    {
        var (proposer, ballot) = Preparing();
        proposer.Receive(AcceptorNode(0), Promised(ballot, 0));
        proposer.Receive(AcceptorNode(1), Promised(ballot, 1));
        Assert.Equal(ProposerActivity.Leading, proposer.Activity);
        proposer.TakeEffects();
        return (proposer, ballot);
    }

    private protected PreElectionRequest Campaign(Proposer proposer)
    {
        for (var step = 0; step < 20; step++)
        {
            Pass(proposer, 100);
            if (proposer.Sent<PreElectionRequest>() is { Count: > 0 } requests)
            {
                return requests[0];
            }
        }

        throw new InvalidOperationException("The proposer did not campaign within two seconds of silence.");
    }

    protected void Pass(Proposer proposer, long milliseconds) => proposer.Tick(new Instant(Now += milliseconds));

    private protected static void Grant(Proposer proposer, PreElectionRequest request, int index) =>
        proposer.Receive(AcceptorNode(index), new PreElectionResponse(request.Nonce, Disks[index], true, Ballot.Zero));

    protected static void Confirm(Proposer proposer, Ballot ballot)
    {
        for (var index = 0; index < 3; index++)
        {
            proposer.Receive(AcceptorNode(index), new Confirmed(ballot, Disks[index], ulong.MaxValue));
        }
    }

    protected static void VoteFor(Proposer proposer, Ballot ballot, ulong slot)
    {
        proposer.Receive(AcceptorNode(0), new Accepted(ballot, Disks[0], Range(slot, slot), 1));
        proposer.Receive(AcceptorNode(1), new Accepted(ballot, Disks[1], Range(slot, slot), 1));
    }

    protected static Promise Promised(Ballot ballot, int index, params Vote[] votes) => new(
        ballot, Disks[index], Slot.None, Slot.None, new SlotRange(Slot.First, new Slot(ulong.MaxValue)), votes, []);

    protected static Execute Command(ulong sequence) => new(SessionId.Of(Slot.First, 0), sequence, 1, Append("v"));
}
