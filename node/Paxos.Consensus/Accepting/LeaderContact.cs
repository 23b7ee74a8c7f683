using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Accepting;

/// <summary>
/// Tracks this acceptor's contact with the leader. While it has contact, it refuses pre-elections (Raft's pre-vote). This only avoids
/// needless elections: no safety rule depends on it.
/// </summary>
internal sealed class LeaderContact(BaseNode node, VoteLog votes)
{
    private readonly Lateness lateness = new(node);
    private Instant? lastContact;
    private string leaderName = string.Empty;
    private Ballot ballot;
    private ulong highestCounter;
    private NominateSuccessor? nomination;
    private Instant nominationEndsAt;

    /// <summary>The leader's name; empty after the maximum election timeout without contact.</summary>
    public string Name =>
        lastContact is { } last && node.Now.Since(last) < LeaderExpiryMilliseconds ? leaderName : string.Empty;

    private long LeaderExpiryMilliseconds => Math.Max(node.Options.ElectionMaximumMilliseconds, lateness.SilenceMillisecondsMax);

    /// <summary>Restarts the election timeout, so that a candidate that was promised a ballot has time to use it.</summary>
    public void Record(string leader)
    {
        lastContact = node.Now;
        leaderName = leader;
        lateness.Expect(leader);
    }

    /// <summary>
    /// Records a message of a leader, and its watermark (commit index), unless a message of a higher ballot came before it.
    /// </summary>
    public void Record(string leader, Ballot leaderBallot, ulong messageCounter, Slot chosenTo)
    {
        if (leaderBallot < ballot)
        {
            return;
        }

        if (leaderBallot != ballot)
        {
            lateness.Expect(leader);
        }

        highestCounter = leaderBallot == ballot ? Math.Max(highestCounter, messageCounter) : messageCounter;
        ballot = leaderBallot;
        votes.RaiseChosenTo(chosenTo);
        lastContact = node.Now;
        leaderName = leader;
        lateness.OnHeard();
    }

    /// <summary>
    /// The message counter to echo in the response to <paramref name="accept"/>: the highest received at its ballot. A leader numbers its
    /// messages per ballot. A heartbeat (Confirm) of a later ballot may have arrived while the promise still allows this one, and counters
    /// of two ballots must not mix.
    /// </summary>
    public ulong CounterFor(Accept accept) => accept.Ballot == ballot ? highestCounter : accept.Counter;

    /// <summary>A closed connection to the leader ends the contact at once.</summary>
    public void OnLinkLost(LinkLost lost)
    {
        if (string.Equals(lost.Name, leaderName, StringComparison.Ordinal))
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
    /// Grants a pre-election if the leader is gone or late, or has nominated this candidate and no higher ballot was promised since.
    /// </summary>
    public void OnPreElectionRequest(NodeId from, PreElectionRequest request, DiskId disk, Ballot promised)
    {
        // A candidate whose promise is still on its way asks instead of repeating its Prepare. Another must not outbid it meanwhile.
        if (request.Nonce == PreElectionRequest.WhilePreparing && request.Owner == promised.Owner)
        {
            Record(from.Name);
        }

        var isNominated = nomination is { } nominated && nominated.Ballot == promised && nominated.Successor == request.Owner
            && !node.Now.HasReached(nominationEndsAt);
        var silenceMax = leaderName.Length == 0 ? node.Options.FirstElectionMilliseconds : lateness.SilenceMillisecondsMax;
        var isLeaderless = lastContact is not { } last || node.Now.Since(last) >= silenceMax || StartsAloneWith(from);
        var response = new PreElectionResponse(request.Nonce, disk, isNominated || isLeaderless || lateness.IsExcessive(), promised);
        node.SendAtOnce(from, response);
    }

    // The only acceptor has just started in the candidate's process, so there is no leader to wait for.
    private bool StartsAloneWith(NodeId candidate) =>
        leaderName.Length == 0 && candidate.Name == node.Context.Name && node.Configuration is { Acceptors.Count: 1 };
}
