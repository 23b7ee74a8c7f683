using Paxos.Consensus.Electing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;

namespace Paxos.Consensus.Roles;

/// <summary>
/// The proposer's state during an election (Paxos phase 1; a candidate in Raft). It asks the acceptors to promise its ballot (term). Each
/// promise lists the acceptor's votes, the log entries that earlier leaders may have committed. The proposer becomes the leader once a
/// quorum has reported on every slot that is not known to be committed. It repeats its request to each acceptor that has not responded. A
/// leader that switches to the next epoch (configuration of acceptors) also enters this state, and keeps its queued commands and reads in
/// <c>kept</c>.
/// </summary>
internal sealed class Preparing : ProposerState
{
    private readonly Instant electionBegan;

    // When phase 1 started; electionBegan also includes the pre-vote.
    private readonly Instant began;
    private readonly Ballot ballot;

    // The first slot that is not known to be chosen.
    private readonly Slot from;
    private readonly SortedDictionary<DiskId, PromiseCollector> collectors = [];

    // When each acceptor last reported that it has adopted the ballot. It sends its promise once that is synced to disk.
    private readonly SortedDictionary<DiskId, Instant> lastSeenSyncing = [];
    private EpochSwitch? kept;
    private Instant nextPrepare;
    private Slot reportedUncoveredSlot;

    public Preparing(Proposer proposer, uint epoch, Instant electionBegan, EpochSwitch? kept)
        : base(proposer)
    {
        this.electionBegan = electionBegan;
        this.kept = kept;
        began = proposer.Now;
        ballot = new Ballot(epoch, proposer.HighestRound + 1, proposer.Owner);
        from = Slot.Max(proposer.BestProgress?.AppliedTo ?? Slot.None, kept?.ChosenTo ?? Slot.None).Next;
        proposer.RecordBallot(ballot);
        proposer.Report(new PrepareStarted(ballot, from));
        SendPrepare();
    }

    // Null once a later epoch is known to have started.
    private Electorate? Electorate => Proposer.FindElectorate(ballot.Epoch) is { } found && found.Own.Epoch == ballot.Epoch ? found : null;

    private DiskId[] Promised => [.. collectors.Where(each => each.Value.Complete is not null).Select(each => each.Key)];

    private IEnumerable<ConfiguredAcceptor> PendingAcceptors => Electorate!.Acceptors.ExceptBy(Promised, acceptor => acceptor.Disk);

    public override void OnMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case Promise promise when promise.Ballot == ballot:
                OnPromise(promise);
                break;
            case PreElectionResponse response when response.Promised == ballot && Proposer.Configurations!.Contains(response.Acceptor):
                lastSeenSyncing[response.Acceptor] = Proposer.Now;
                break;
            case ProgressReport:
                TryBecomeLeader();
                break;
            case Nack nack when nack.Rejected == ballot && nack.Promised > ballot:
                Proposer.RecordBallot(nack.Promised);
                ReturnToStandby();
                break;
            case Heartbeat heartbeat when heartbeat.Ballot > ballot:
                ReturnToStandby();
                Proposer.FollowLeader(from.Name, heartbeat.Ballot);
                break;
            case Stopping:
                ReturnToStandby();
                break;
            case ReadIndexRequest request when kept?.Reads.Count < Proposer.Options.WaitingReadsMax:
                kept.Reads.Add((from, request.Nonce));
                break;
            case Submit submit when kept is not null:
                Proposer.Enqueue(kept.Queue, from, submit);
                break;
            case Submit submit:
                Proposer.Reject(from, submit.Commands, RejectionReason.NotLeader);
                break;
        }
    }

    public override void OnTick()
    {
        if (Proposer.Now.Since(began) >= Proposer.Options.ElectionMaximumMilliseconds)
        {
            EndPreviousLeadership();
        }

        if (Electorate is not { } electorate || HasTimedOut(electorate))
        {
            // Another candidate may reach a quorum: it should not have to compete with this ballot.
            ReturnToStandby();
        }
        else if (Proposer.Now.HasReached(nextPrepare))
        {
            SendPrepare();

            // The response includes the promised ballot and needs no disk, so it distinguishes a slow disk from a lost acceptor.
            Proposer.SendToAcceptors(PendingAcceptors, new PreElectionRequest(PreElectionRequest.WhilePreparing, Proposer.Owner));
        }
    }

    // The electorate is the set of acceptors whose promises are needed. A longer timeout applies while those that are still syncing their
    // promise would complete a quorum.
    private bool HasTimedOut(Electorate electorate)
    {
        var timeout = 2 * (Proposer.Options.ElectionMaximumMilliseconds + Proposer.FindQuorumRoundTrip());
        var expected = lastSeenSyncing.Where(each => Proposer.Now.Since(each.Value) <= timeout).Select(each => each.Key).Union(Promised);
        var waited = Proposer.Now.Since(began);
        return waited > timeout && !electorate.IsQuorum(Promised)
            && (waited > Proposer.Options.PromiseSyncMilliseconds || !electorate.IsQuorum([.. expected]));
    }

    private void SendPrepare()
    {
        nextPrepare = Proposer.Now.Plus(Proposer.Options.ResendMilliseconds);

        // A promise with large votes may be on its way (rule Q8 in protocol.md).
        var waited = Proposer.Now.Since(began);
        var silent = PendingAcceptors.Where(acceptor => waited == 0 || 2 * Proposer.Context.Links.DelayFrom(acceptor.Name) < waited);
        Proposer.SendToAcceptors(silent, new Prepare(ballot, from));
        Proposer.RequestProgress();
    }

    private void OnPromise(Promise promise)
    {
        if (Proposer.Configurations!.Contains(promise.Acceptor))
        {
            collectors.TryAdd(promise.Acceptor, new PromiseCollector(from));
            collectors[promise.Acceptor].Add(promise);
            TryBecomeLeader();
        }
    }

    private void TryBecomeLeader()
    {
        if (Electorate is not { } electorate || !electorate.IsQuorum(Promised))
        {
            return;
        }

        var promises = collectors.Values.Select(collector => collector.Complete).OfType<CompletePromise>().ToArray();
        var knownChosenTo = Slot.Max(from.Previous, Proposer.BestProgress?.AppliedTo ?? Slot.None);
        var plan = Recovery.Decide(knownChosenTo, promises, electorate);
        // A slot is uncovered if too few promises have an undamaged vote record for it. More promises are needed then.
        if (plan.UncoveredSlot is not { } slot)
        {
            Proposer.Become(new Leading(Proposer, ballot, electorate.Own, plan, electionBegan, kept));
        }
        else if (slot != reportedUncoveredSlot)
        {
            reportedUncoveredSlot = slot;
            Proposer.Report(new PrepareWaits(ballot, slot));
        }
    }

    private void EndPreviousLeadership()
    {
        if (kept is not null)
        {
            Proposer.EndLeadership(kept.From, kept.Queue, $"phase 1 in epoch {ballot.Epoch} did not succeed");
            kept = null;
        }
    }

    private void ReturnToStandby()
    {
        EndPreviousLeadership();
        Proposer.Become(new Standby(Proposer, campaignFrom: default));
    }
}
