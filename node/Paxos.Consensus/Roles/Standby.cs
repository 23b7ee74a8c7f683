using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Placing;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;

namespace Paxos.Consensus.Roles;

/// <summary>
/// The proposer's state while it follows a leader. When the leader is silent for a random time, it asks the acceptors whether they would
/// promise a ballot (pre-election), and starts phase 1 only if a phase-1 quorum would. So a node that was cut off and comes back does not
/// depose a working leader. It also challenges a leader that is heard, but late.
/// </summary>
/// <param name="campaignFrom">The earliest time at which it may campaign.</param>
internal sealed class Standby(Proposer proposer, Instant campaignFrom) : ProposerState(proposer)
{
    // While gossip reports the leader as alive, a campaign is delayed, but by at most this many election timeouts.
    private const int TimeoutsDespiteGossip = 2;

    private readonly SortedSet<DiskId> grants = [];
    private readonly CommandRelay relay = new(proposer);
    private readonly Lateness leaderLateness = new(proposer);
    private Ballot heardBallot;
    private LeaderChallenge? challenge;
    private Instant? electionDeadline;
    private Instant preElectionStartedAt;
    private int expiredTimeouts;
    private Instant tickedAt = proposer.Now;
    private bool isLeaderDisconnected;

    // The id of the current pre-election; 0 if none is running.
    private ulong nonce;

    // The highest ballot that was known when the nonce was drawn.
    private Ballot nonceBallot;

    // Equals nonce if the leader requested that pre-election, to transfer its leadership.
    private ulong nominationNonce;

    // Whether a user chose this proposer as the successor.
    private bool isNominationPinned;
    private QuorumProbe? roundTripProbe;

    private bool MayLead => Proposer.Now.HasReached(campaignFrom) && !Proposer.IsStopping;

    // The only acceptor has just started in this process, so there is no leader to wait for.
    private bool StartsAlone =>
        Proposer.HighestRound == 0 && Proposer.Configurations!.Acceptors.All(acceptor => acceptor.Name == Proposer.Id.Name);

    private bool IsChallenging => challenge?.JustifiedSince is not null;

    public override void OnMessage(NodeId from, Message message)
    {
        if (relay.TryPass(from, message, Proposer.Leader))
        {
            return;
        }

        switch (message)
        {
            case Heartbeat heartbeat when heartbeat.Ballot >= Proposer.HighestBallot:
                OnHeartbeat(from, heartbeat);
                break;
            case RoundTripRequest when MayLead:
                // The leader is looking for a proposer nearer to the acceptors. Damping keeps the leadership from bouncing back.
                roundTripProbe = new QuorumProbe(Proposer, from, Proposer.Damping);
                break;
            case PreElectionResponse response when response.Nonce == roundTripProbe?.Nonce:
                roundTripProbe.OnResponse(response);
                break;
            case PreElectionResponse response when response.Nonce == challenge?.Nonce:
                Proposer.RecordBallot(response.Promised);
                challenge.OnResponse(response);
                ChallengeIfDue();
                break;
            case PreElectionResponse response:
                OnPreElectionResponse(response);
                break;
            case ProgressReport when nonce != 0:
                // The report may show that the new epoch (configuration of acceptors) has started, after which fewer grants are needed.
                CountGrants();
                break;
            case NominateSuccessor nomination when nomination.Successor == Proposer.Owner && !Proposer.IsStopping:
                OnNominateSuccessor(from, nomination);
                break;
            case LinkLost lost when lost.Name == Proposer.Leader:
                OnLeaderDisconnected();
                break;
            case Submit submit:
                Proposer.Reject(from, submit.Commands, RejectionReason.NotLeader);
                break;
        }
    }

    public override void OnTick()
    {
        tickedAt = Proposer.Now;
        relay.Tick();
        WatchLateness();
        electionDeadline ??= Proposer.Now.Plus(StartsAlone ? 0 : NextElectionDelay());
        if (!Proposer.Now.HasReached(electionDeadline.Value))
        {
            return;
        }

        electionDeadline = Proposer.Now.Plus(NextElectionDelay());
        expiredTimeouts++;
        var leader = Proposer.Leader;
        var mayCampaign = leader.Length == 0 || isLeaderDisconnected || expiredTimeouts > TimeoutsDespiteGossip
            || Proposer.Membership.Find(leader) is not { State: MemberState.Alive };
        if (expiredTimeouts > TimeoutsDespiteGossip)
        {
            // Even if no other leader can be elected, client nodes must not be sent to this one any more.
            Proposer.FollowLeader(string.Empty, Proposer.HighestBallot);
        }

        if (mayCampaign && MayLead)
        {
            StartPreElection(leader.Length == 0 ? "no leader is known" : $"{leader} is silent");
        }
    }

    public override void OnFlush()
    {
        if (roundTripProbe?.Flush() == true)
        {
            roundTripProbe = null;
        }
    }

    // The delay grows with this proposer's position among the live proposers, sorted by name, so that usually only one campaigns. It also
    // grows with the distance to the acceptors: the pre-election takes longer, and a nearer proposer would be a faster leader.
    private long NextElectionDelay()
    {
        var minimum = Proposer.Options.ElectionMinimumMilliseconds;
        var maximum = Proposer.Options.ElectionMaximumMilliseconds;
        var delay = (long)Proposer.Random.Next(minimum, maximum);
        if (!Proposer.HasKnownLeader)
        {
            // The delay doubles with each attempt, so that an election can finish on a slow network.
            delay = delay * Math.Min(minimum, (long)Proposer.Options.FirstElectionMilliseconds << Math.Min(expiredTimeouts, 8)) / minimum;
        }

        return delay + (delay * RankByName() / 4) + (5 * Proposer.FindQuorumRoundTrip());
    }

    private int RankByName() => Proposer.Membership.AliveWith(Role.Proposer).TakeWhile(name => name != Proposer.Id.Name).Count();

    // Once another proposer campaigns, the silence of the old leader is no reason to compete with it.
    private void WatchLateness()
    {
        var isFollowing = Proposer.Leader.Length > 0 && !isLeaderDisconnected && heardBallot == Proposer.HighestBallot;
        if (!isFollowing || !MayLead || !Proposer.Challenges.MayChallenge || challenge is { IsOver: true })
        {
            challenge = null;
        }
        else if (leaderLateness.Milliseconds > 0)
        {
            challenge ??= new LeaderChallenge(Proposer, leaderLateness);
            challenge.Tick();
        }
    }

    private void ChallengeIfDue()
    {
        if (challenge?.JustifiedSince is not { } since)
        {
            return;
        }

        // Proposers with earlier names get a head start, long enough for their ballots to reach the acceptors.
        var attempt = Proposer.Options.ResendMilliseconds + (2 * Proposer.FindQuorumRoundTrip());
        var rank = RankByName() - (string.CompareOrdinal(Proposer.Leader, Proposer.Id.Name) < 0 ? 1 : 0);
        if (Proposer.Now.Since(since) >= rank * attempt && Proposer.Now.Since(preElectionStartedAt) >= attempt)
        {
            StartPreElection($"{Proposer.Leader} is late");
        }
    }

    private void OnHeartbeat(NodeId from, Heartbeat heartbeat)
    {
        if (heartbeat.Ballot != heardBallot)
        {
            heardBallot = heartbeat.Ballot;
            leaderLateness.Expect(from.Name);
            challenge = null;
        }

        leaderLateness.OnHeard();
        Proposer.FollowLeader(from.Name, heartbeat.Ballot);
        Proposer.ReportedChosenTo = Slot.Max(Proposer.ReportedChosenTo, heartbeat.ChosenTo);
        electionDeadline = Proposer.Now.Plus(NextElectionDelay());
        expiredTimeouts = 0;
        isLeaderDisconnected = false;

        // A leader that transfers its leadership continues its heartbeats, so they do not end the pre-election that it asked for.
        var isNominated = nonce == nominationNonce
            && Proposer.Now.Since(preElectionStartedAt) < LeadershipTransfer.FindTimeout(Proposer, from.Name);
        if (!isNominated && !IsChallenging)
        {
            nonce = 0;
        }
    }

    // The leader repeats its nomination until a higher ballot shows up. The grants received so far stay valid.
    private void OnNominateSuccessor(NodeId from, NominateSuccessor nomination)
    {
        Proposer.RecordBallot(nomination.Ballot);
        isNominationPinned = nomination.IsPinned;
        if (nonce != 0 && nonce == nominationNonce)
        {
            Proposer.SendToAcceptors(Proposer.Configurations!.Acceptors, new PreElectionRequest(nonce, Proposer.Owner));
            return;
        }

        StartPreElection($"{from.Name} transfers its leadership");
        nominationNonce = nonce;
    }

    // A closed connection shows that the leader's process is gone, so skip the election timeout. Wait only long enough to give proposers
    // with earlier names a head start.
    private void OnLeaderDisconnected()
    {
        isLeaderDisconnected = true;
        var roundTrip = Proposer.FindQuorumRoundTrip();
        var headStarts = RankByName() * (Proposer.Options.ResendMilliseconds + roundTrip);

        // Counted from the last tick, because the wait for the next one is a delay already.
        electionDeadline = tickedAt.Plus(headStarts + roundTrip + Proposer.Random.Next(0, 50));
    }

    private void StartPreElection(string reason)
    {
        // Until a leader is heard again the nonce stays, so that late grants count (rule Q1 in protocol.md).
        if (nonce == 0)
        {
            DrawNonce();
        }

        nominationNonce = 0;
        grants.Clear();
        preElectionStartedAt = Proposer.Now;
        Proposer.Report(new PreElectionStarted(reason));
        Proposer.SendToAcceptors(Proposer.Configurations!.Acceptors, new PreElectionRequest(nonce, Proposer.Owner));
        Proposer.RequestProgress();
    }

    private void DrawNonce()
    {
        nonce = Proposer.Random.NextBits() | 1;
        nonceBallot = Proposer.HighestBallot;
    }

    private void OnPreElectionResponse(PreElectionResponse response)
    {
        // A rejection counts too: it names the ballot to beat.
        Proposer.RecordBallot(response.Promised);
        if (nonce == 0 || response.Nonce != nonce)
        {
            return;
        }

        if (response.Granted)
        {
            grants.Add(response.Acceptor);
            CountGrants();
        }
        else if (response.Promised > nonceBallot)
        {
            // Another proposer may have won meanwhile. Grants from before that would depose it, so the acceptors are asked again.
            DrawNonce();
            grants.Clear();
            Proposer.SendToAcceptors(Proposer.Configurations!.Acceptors, new PreElectionRequest(nonce, Proposer.Owner));
        }
    }

    // A candidate stays in the epoch of the highest promise. Only a leader starts the next one, when its acceptors are ready.
    private void CountGrants()
    {
        if (Proposer.FindElectorate(Proposer.HighestBallot.Epoch) is { } electorate && electorate.IsQuorum(grants))
        {
            if (IsChallenging)
            {
                // The late leader may have stepped down and campaign too. Its ballot must lose, however late it arrives.
                Proposer.SkipRound();
                Proposer.Challenges.OnChallenge();
                Proposer.Report(new LateLeaderFound(Proposer.Leader, leaderLateness.Milliseconds));
            }

            Proposer.IsPinned = isNominationPinned && nonce == nominationNonce;
            Proposer.Become(new Preparing(Proposer, electorate.Own.Epoch, preElectionStartedAt, kept: null));
        }
    }
}
