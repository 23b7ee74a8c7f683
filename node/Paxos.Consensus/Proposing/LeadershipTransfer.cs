using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Placing;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Offers the leadership to another proposer. The acceptors grant that one a pre-election (pre-vote) meanwhile; if no higher ballot shows
/// up in time, the leader remains the leader.
/// </summary>
internal sealed class LeadershipTransfer(BaseNode node, Ballot ballot)
{
    private string successorName = string.Empty;
    private ulong successorId;
    private bool pinsSuccessor;
    private Instant endsAt;
    private Instant nextNomination;

    /// <summary>Whether a successor is nominated: then the leader accepts no new commands.</summary>
    public bool IsPending => successorId != 0;

    /// <summary>
    /// The timeout of a transfer to another proposer, in milliseconds. It allows four round trips: the nomination, the pre-election, phase
    /// 1, and the rejection from which the old leader learns that it was replaced.
    /// </summary>
    public static long FindTimeout(BaseNode proposer, string other) => proposer.Options.LeadershipTransferMilliseconds
        + (4 * (proposer.FindQuorumRoundTrip() + proposer.Membership.RoundTripTo(other)));

    /// <summary>Nominates a successor.</summary>
    /// <param name="name">The proposer that should lead next; empty: the one that reaches most nodes.</param>
    /// <param name="isPinned">Whether a user chose the successor, so that automatic leader placement must not undo the transfer.</param>
    public void Start(string name, bool isPinned = false)
    {
        var others = node.Context.OthersWith(Role.Proposer).Select(other => other.Name);
        var candidate = name.Length > 0 ? name : others.MinBy(other => LeaderPlacement.CountUnreached(node, other)) ?? string.Empty;
        if (candidate == node.Id.Name || node.Membership.Find(candidate) is not { } member)
        {
            node.Report(new HandOverFailed(candidate, "no such other proposer is known"));
            return;
        }

        node.Report(new HandOverStarted(candidate));
        successorName = candidate;
        pinsSuccessor = isPinned;
        successorId = NodeContext.ToBallotOwner(candidate, member.IncarnationId);
        endsAt = node.Now.Plus(FindTimeout(node, candidate));
        Nominate();
    }

    /// <summary>Repeats the nomination until the transfer times out.</summary>
    public void Tick()
    {
        if (IsPending && node.Now.HasReached(endsAt))
        {
            node.Report(new HandOverFailed(successorName, "it did not take over in time"));
            successorId = 0;
        }
        else if (IsPending && node.Now.HasReached(nextNomination))
        {
            Nominate();
        }
    }

    // Repeated, because a message may be lost, and the successor's request may reach an acceptor before the nomination does.
    private void Nominate()
    {
        nextNomination = node.Now.Plus(node.Options.ResendMilliseconds);
        var nomination = new NominateSuccessor(ballot, successorId);
        node.SendToAcceptors(node.Configurations!.Acceptors, nomination);
        node.SendAtOnce(new NodeId(successorName, Role.Proposer), nomination with { IsPinned = pinsSuccessor });
    }
}
