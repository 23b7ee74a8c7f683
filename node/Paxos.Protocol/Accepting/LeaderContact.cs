using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Accepting;

/// <summary>
/// Which leader this acceptor has contact with. While there is one, other candidates get no pre-election. This only dampens elections: no
/// safety rule rests on it.
/// </summary>
internal sealed class LeaderContact(BaseNode node, VoteLog votes)
{
    private readonly SilenceTimeout timeout = new(node, node.Options.ElectionMinimumMilliseconds);
    private Instant? lastContact;
    private string name = string.Empty;
    private Ballot ballot;
    private ulong counter;
    private Instant heardAt;
    private (Ballot Ballot, Instant HeardAt)? deposed;
    private NominateSuccessor? nomination;
    private Instant nominationEndsAt;

    /// <summary>The leader's name; empty if there was no contact for the longest time until an election.</summary>
    public string Name =>
        lastContact is { } last && node.Now.Since(last) < NameMilliseconds ? name : string.Empty;

    private long NameMilliseconds => Math.Max(node.Options.ElectionMaximumMilliseconds, timeout.Milliseconds);

    /// <summary>Counts as contact for one more election time: a candidate that was promised a ballot gets the time to use it.</summary>
    public void Record(string leader)
    {
        lastContact = node.Now;
        name = leader;
    }

    /// <summary>Records a message of a leader, and its watermark, unless a message of a higher ballot came before it.</summary>
    public void Record(string leader, Ballot leaderBallot, ulong messageCounter, Slot chosenTo)
    {
        if (leaderBallot < ballot)
        {
            return;
        }

        if (leaderBallot == ballot)
        {
            timeout.Observe(node.Now.Since(heardAt));
        }
        else
        {
            deposed = (ballot, heardAt);
        }

        heardAt = node.Now;
        counter = leaderBallot == ballot ? Math.Max(counter, messageCounter) : messageCounter;
        ballot = leaderBallot;
        votes.RaiseChosenTo(chosenTo);
        Record(leader);
    }

    /// <summary>A message below the promise has come. If it is of the leader before, that was only slow, and not dead.</summary>
    public void OnRejected(Ballot rejected)
    {
        if (rejected == ballot)
        {
            timeout.Observe(node.Now.Since(heardAt));
            heardAt = node.Now;
        }
        else if (deposed is { } former && former.Ballot == rejected)
        {
            timeout.Observe(node.Now.Since(former.HeardAt));
            deposed = null;
        }
    }

    /// <summary>
    /// The highest counter received at the ballot of <paramref name="accept"/>. A later ballot's Confirm may have come while the promise
    /// still allows this one, and counters of two ballots must not mix.
    /// </summary>
    public ulong CounterFor(Accept accept) => accept.Ballot == ballot ? counter : accept.Counter;

    /// <summary>A closed connection to the leader ends the contact at once.</summary>
    public void OnLinkLost(LinkLost lost)
    {
        if (string.Equals(lost.Name, name, StringComparison.Ordinal))
        {
            lastContact = null;
        }
    }

    public void OnNominateSuccessor(NominateSuccessor message)
    {
        nomination = message;
        nominationEndsAt = node.Now.Plus(node.Options.LeadershipTransferMilliseconds);
    }

    /// <summary>
    /// Grants a pre-election if there is no leader, or if the leader has nominated this candidate and no higher ballot was promised since.
    /// </summary>
    public void OnPreElectionRequest(NodeId from, PreElectionRequest request, DiskId disk, Ballot promised)
    {
        var isNominated = nomination is { } nominated && nominated.Ballot == promised && nominated.Successor == request.Owner
            && !node.Now.HasReached(nominationEndsAt);
        var patience = name.Length == 0 ? node.Options.FirstElectionMilliseconds : timeout.Milliseconds;
        var isLeaderless = lastContact is not { } last || node.Now.Since(last) >= patience;
        var response = new PreElectionResponse(request.Nonce, disk, isNominated || isLeaderless, promised);
        node.SendAtOnce(from, response);
    }
}
