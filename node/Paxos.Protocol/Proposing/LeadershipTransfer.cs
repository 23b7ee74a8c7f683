using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Placing;

namespace Paxos.Protocol.Proposing;

/// <summary>
/// Offers the leadership to another proposer. The acceptors grant that one a pre-election (pre-vote) meanwhile; if no higher ballot shows
/// up in time, the leader remains the leader.
/// </summary>
internal sealed class LeadershipTransfer(BaseNode node, Ballot ballot)
{
    private string target = string.Empty;
    private ulong successor;
    private bool pinsSuccessor;
    private Instant endsAt;
    private Instant nextNomination;

    /// <summary>Whether a successor is nominated: then the leader accepts no new commands.</summary>
    public bool IsPending => successor != 0;

    /// <summary>
    /// How long a transfer between this proposer and another may take: for the nomination, the pre-election, phase 1, and the rejection by
    /// which the leader learns of it.
    /// </summary>
    public static long FindTimeout(BaseNode proposer, string other) => proposer.Options.LeadershipTransferMilliseconds
        + (4 * (proposer.FindQuorumRoundTrip() + proposer.Membership.RoundTripTo(other)));

    /// <summary>Nominates a successor.</summary>
    /// <param name="name">The proposer that should lead next; empty: any other one.</param>
    /// <param name="isPinned">Whether a user has chosen it.</param>
    public void Start(string name, bool isPinned = false)
    {
        var others = node.Context.OthersWith(Role.Proposer).Select(other => other.Name);
        var wanted = name.Length > 0 ? name : others.FirstOrDefault(string.Empty);
        if (wanted == node.Id.Name || node.Membership.Find(wanted) is not { } member)
        {
            node.Report(new HandOverFailed(wanted, "no such other proposer is known"));
            return;
        }

        node.Report(new HandOverStarted(wanted));
        target = wanted;
        pinsSuccessor = isPinned && LeaderPlacement.IsKnownTo(node, wanted);
        successor = NodeContext.ToBallotOwner(wanted, member.IncarnationId);
        endsAt = node.Now.Plus(FindTimeout(node, wanted));
        Nominate();
    }

    /// <summary>Repeats the nomination until its time is over.</summary>
    public void Tick()
    {
        if (IsPending && node.Now.HasReached(endsAt))
        {
            node.Report(new HandOverFailed(target, "it did not take over in time"));
            successor = 0;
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
        var nomination = new NominateSuccessor(ballot, successor);
        node.SendToAcceptors(node.Configurations!.Acceptors, nomination);
        node.SendAtOnce(new NodeId(target, Role.Proposer), nomination with { IsPinned = pinsSuccessor });
    }
}
