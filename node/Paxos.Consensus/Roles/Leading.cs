using Paxos.Consensus.Electing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Placing;
using Paxos.Consensus.Proposing;
using Paxos.Consensus.Reconfiguring;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Roles;

/// <summary>
/// The proposer's state while it leads at one ballot: runs phase 2 for the batches that phase 1 recovered and then for new ones, serves
/// read indexes, and steps down when it cannot make progress (which affects only liveness, never safety). An epoch is one configuration of
/// acceptors. Cluster time is the replicated clock by which leases expire. The fence is a run of no-op slots that a new leader gets chosen
/// before its own commands.
/// </summary>
internal sealed class Leading : ProposerState
{
    private readonly Ballot ballot;

    // The acceptor set of this ballot.
    private readonly Configuration own;

    // The last slot that phase 1 recovered, and the last slot of the fence.
    private readonly Slot recoveredTo;
    private readonly Slot fencedTo;
    private readonly ClusterClock clock;
    private readonly ReadIndexes reads;
    private readonly AcceptorContacts acceptors;
    private readonly LearnerContacts learners;
    private readonly LeadershipTransfer transfer;
    private readonly LeaderPlacement placement;
    private readonly Pipeline pipeline;
    private readonly VoteForwarding forwarding;
    private readonly VersionRaiser version;
    private Instant nextHeartbeat;

    /// <param name="kept">The queued commands and reads carried over from the previous epoch; null after a normal election.</param>
    public Leading(Proposer proposer, Ballot ballot, Configuration own, RecoveryPlan plan, Instant electionBegan, EpochSwitch? kept)
        : base(proposer)
    {
        Invariant.Check(own.Epoch == ballot.Epoch, $"E2: {ballot} would count its votes in {own}");
        this.ballot = ballot;
        this.own = own;
        recoveredTo = plan.RecoveredTo;

        // Cluster time does not advance until the first slot is chosen, so an empty log needs no fence.
        fencedTo = recoveredTo == Slot.None ? Slot.None : recoveredTo.Plus((ulong)proposer.Options.FenceSlots);
        clock = new ClusterClock(plan.Batches.Select(batch => batch.ClusterTime).Append(proposer.BestProgress?.ClusterTime ?? 0).Max());
        Queue = kept?.Queue ?? new CommandQueue(proposer.Options);
        reads = new ReadIndexes(own.Acceptors.Count, own.Phase2Quorum, proposer.Options.WaitingReadsMax, recoveredTo);
        acceptors = new AcceptorContacts(proposer, own, proposer.QuorumTimeout);
        learners = new LearnerContacts(proposer);
        version = new VersionRaiser(proposer, isNewCluster: recoveredTo == Slot.None);
        Trimming = new LogTrimming(proposer, ballot, own, learners);
        transfer = new LeadershipTransfer(proposer, ballot);
        // Damping is the backoff between automatic leadership transfers. IsPinned means that a user chose this leader.
        placement = new LeaderPlacement(proposer, proposer.Damping, proposer.IsPinned);
        Phase2 = new Phase2(proposer, ballot, own, plan, reads, Trimming, learners, proposer.Now.Since(electionBegan));
        pipeline = new Pipeline(proposer, Phase2);
        forwarding = new VoteForwarding(proposer, ballot, own, Phase2, acceptors);

        // Reconfiguration commands ignore the in-flight limit, so they may lie beyond the next leader's fence. Therefore they have no
        // timestamp.
        Reconfiguration = new Reconfiguration(proposer, ballot, own, Phase2, Trimming, command => Propose(clusterTime: 0, [command]));
        Reconfiguration.OnProgress(proposer.BestProgress);

        proposer.LastElectionMilliseconds = proposer.Now.Since(electionBegan);
        proposer.FollowLeader(proposer.Id.Name, ballot);
        proposer.Report(new LeadershipWon(ballot, plan.Base, recoveredTo, proposer.LastElectionMilliseconds));
        SendHeartbeats();
        Phase2.ReportChosenTo();
        foreach (var (first, batches) in plan.Split(proposer.Options.ChunkBytesMax))
        {
            Phase2.Propose(first, batches);
        }

        Reconfiguration.StartEpoch();
        kept?.Reads.ForEach(read => reads.Add(read.Learner, read.Nonce, Phase2.ChosenTo));
    }

    public CommandQueue Queue { get; }
    public Phase2 Phase2 { get; }
    public LogTrimming Trimming { get; }
    public Reconfiguration Reconfiguration { get; }

    public override void OnMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case Accepted accepted when accepted.Ballot == ballot:
                OnAccepted(accepted);
                break;
            case Confirmed confirmed when confirmed.Ballot == ballot:
                OnAcceptorResponse(confirmed.Acceptor, confirmed.Counter, hasSpace: true);
                break;
            case NoSpace noSpace when noSpace.Ballot == ballot:
                OnAcceptorResponse(noSpace.Acceptor, noSpace.Counter, hasSpace: false);
                break;
            case Trimmed trimmed when trimmed.Ballot == ballot:
                Trimming.OnTrimmed(trimmed, knownTo: Slot.Max(Phase2.ChosenTo, recoveredTo));
                AdvanceChosenTo();
                break;
            case SnapshotStatusResponse response when response.Ballot == ballot:
                Trimming.Tracker.OnSnapshotStatus(from, response);
                break;
            case ProgressReport progress:
                clock.RaiseTo(progress.ClusterTime);
                learners.OnProgress(from, progress);
                Reconfiguration.OnProgress(progress);
                break;
            case ReadIndexRequest request when IsConfirmedWithoutRound(request):
                SendReadIndex(from, request.Nonce, forwarding.ReadIndex);
                break;
            case Submit submit:
                OnSubmit(from, submit);
                break;
            case ReadIndexRequest request:
                reads.Add(from, request.Nonce, forwarding.ReadIndex);
                break;
            default:
                OnLeadershipMessage(from, message);
                break;
        }
    }

    public override void OnTick()
    {
        if (Proposer.Now.HasReached(nextHeartbeat))
        {
            SendHeartbeats();
        }

        Phase2.Resend();
        version.Tick(Queue);
        Trimming.Tick(Phase2.ChosenTo, Reconfiguration.AwaitedTrim);
        Reconfiguration.Tick();
        transfer.Tick();
        forwarding.Tick(pipeline.IsLatencyBound);
        if (acceptors.HaveTimedOut)
        {
            // Lengthen the adaptive timeout for this proposer's next leadership.
            Proposer.QuorumTimeout.Observe(Proposer.QuorumTimeout.Milliseconds);
            StepDown("no phase-2 quorum of acceptors responds", campaignFrom: default);
        }
        else if (learners.HaveTimedOut(Phase2.ChosenTo))
        {
            StepDown(
                "no learner acknowledges chosen slots",
                Proposer.Now.Plus(Proposer.Options.LearnerTimeoutPenaltyMilliseconds));
        }
        else if (!transfer.IsPending && !Proposer.IsStopping && Reconfiguration.IsSwitchDue())
        {
            SwitchEpoch();
        }
        else if (!transfer.IsPending)
        {
            TransferToBetterLeader();
        }
    }

    public override void OnFlush()
    {
        // Rule C4 in protocol.md: cluster time pauses while nothing can be chosen or applied, because no lease can be renewed then.
        var isCommitting = Phase2.ChosenTo > Slot.None && acceptors.HasQuorumSpace && !Phase2.IsOverdue;
        clock.Advance(Proposer.Now, isRunning: isCommitting && !Proposer.Context.LocalRoles.IsLearnerBusy);
        pipeline.MeasureCommit();
        if (Queue.Count > 0 && acceptors.HasQuorumSpace)
        {
            ProposeQueued();
        }

        if (!Phase2.IsChosenToReported)
        {
            Phase2.ReportChosenTo();
        }

        forwarding.Flush();
        placement.Heartbeats.OnConfirmed(reads.Confirmed);
        if (reads.NeedsConfirm)
        {
            ConfirmReads();
        }
    }

    // Rule C2 (no lease expires early): a former leader may have left batches with later timestamps at acceptors outside the phase-1
    // quorum. If a later leader recovered them after this one's commands, cluster time would jump. So no-ops are chosen in their slots
    // first (the fence).
    private void ProposeQueued()
    {
        if (Phase2.NextSlot <= fencedTo)
        {
            Phase2.Propose(Phase2.NextSlot, [.. Enumerable.Repeat(Batch.Noop, (int)(fencedTo.Next.Number - Phase2.NextSlot.Number))]);
        }

        while (Phase2.ChosenTo >= fencedTo && pipeline.IsBatchDue(Queue))
        {
            pipeline.OnProposed(Phase2.NextSlot);
            Propose(clock.Milliseconds, Queue.TakeBatch(Proposer.Context.ReadDate?.Invoke(), pipeline.FindLinkLimit(Queue)));
        }
    }

    private void Propose(long clusterTime, IReadOnlyList<Command> commands) =>
        Phase2.Propose(Phase2.NextSlot, [Batch.Of(clusterTime, commands)]);

    // Once a change of the acceptors is decided, round trips are not comparable: the other proposers measure to the new acceptors.
    private void TransferToBetterLeader()
    {
        if (own.Epoch != Proposer.Configuration!.Epoch)
        {
            return;
        }

        if (placement.Tick(isBlocked: acceptors.NeedsSilentAcceptor || Phase2.IsOverdue) is { } successor)
        {
            transfer.Start(successor);
        }
    }

    private void SwitchEpoch()
    {
        // Learners apply this ballot's batches only on a commit index from the same ballot (rule L4). Send it now, or they would have to
        // fetch those batches.
        Phase2.ReportChosenTo();
        Queue.ForgetInFlight();
        var kept = new EpochSwitch(ballot, Phase2.ChosenTo, Queue, [.. reads.Unreleased]);
        Proposer.Become(new Preparing(Proposer, ballot.Epoch + 1, Proposer.Now, kept));
    }

    private void OnLeadershipMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case Nack nack when nack.Rejected == ballot && nack.Promised > ballot:
                Proposer.RecordBallot(nack.Promised);
                StepDown($"an acceptor promised {nack.Promised}", campaignFrom: default);
                break;
            case Heartbeat heartbeat when heartbeat.Ballot > ballot:
                StepDown($"{from.Name} leads with {heartbeat.Ballot}", campaignFrom: default);
                Proposer.FollowLeader(from.Name, heartbeat.Ballot);
                break;
            case LinkLost lost:
                Trimming.Tracker.Forget(lost.Name);
                Reconfiguration.Probes.OnLinkLost(lost);
                break;
            case IdentityResponse identity:
                Reconfiguration.Probes.OnIdentityResponse(from, identity);
                break;
            case AcceptorsRequest request:
                Reconfiguration.OnRequest(request);
                break;
            case TransferLeadership request:
                transfer.Start(request.Target, request.IsPinned);
                break;
            case RoundTripResponse response:
                placement.OnResponse(from.Name, response);
                break;
            case CommandsInquiry inquiry when Queue.FindAbsent(inquiry.Commands) is [_, ..] absent:
                Proposer.SendAtOnce(from, new CommandsAbsent(inquiry.Client, absent, Phase2.ChosenTo));
                break;
            case RouteProbe probe when !acceptors.NeedsSilentAcceptor:
                Proposer.SendAtOnce(from, new RouteProbeResponse(probe.Client, probe.SentAt));
                break;
            case Stopping:
                transfer.Start(string.Empty);
                break;
        }
    }

    // Rule R2: a read needs no confirmation round if the acceptors in the learner's process and in this one have both confirmed after the
    // reads started, and form a quorum.
    private bool IsConfirmedWithoutRound(ReadIndexRequest request)
    {
        var confirmed = AddConfirmed(AddConfirmed(default, request.Confirmation), Proposer.Context.LocalRoles.Confirm());
        return confirmed.Count >= own.Phase2Quorum && Phase2.ChosenTo >= recoveredTo;
    }

    private AcceptorSet AddConfirmed(AcceptorSet confirmed, Confirmation? confirmation) =>
        confirmation is { } it && it.Promised == ballot && own.IndexOf(it.Acceptor) is >= 0 and var index
            ? confirmed.With(index)
            : confirmed;

    private void OnAccepted(Accepted accepted)
    {
        var index = OnAcceptorResponse(accepted.Acceptor, accepted.Counter, hasSpace: true);
        if (index >= 0)
        {
            acceptors.RecordVote(index, accepted.Slots.Last);
            Phase2.CountVotes(index, accepted.Slots);
            AdvanceChosenTo();
        }
    }

    // An older learner could not decode the time.
    private void SendReadIndex(NodeId learner, ulong nonce, Slot slot) => Proposer.SendAtOnce(learner, new ReadIndexResponse(nonce, slot)
    {
        ClusterTime = Proposer.Membership.RunsProgramAfter(learner.Name, ClusterVersion.Previous) ? clock.Milliseconds : null,
    });

    // Each response also shows that the acceptor has promised no higher ballot. Returns the acceptor's index, or -1 for a non-member.
    private int OnAcceptorResponse(DiskId acceptor, ulong counter, bool hasSpace)
    {
        var index = own.IndexOf(acceptor);
        if (index < 0)
        {
            return index;
        }

        foreach (var (learner, response) in reads.OnAcceptorResponse(index, counter))
        {
            SendReadIndex(learner, response.Nonce, response.Slot);
        }

        Reconfiguration.Probes.OnContact(index, hasSpace);
        // Record returns true if the quorum has just run out of disk space.
        if (acceptors.Record(index, hasSpace))
        {
            Proposer.RejectQueued(Queue, RejectionReason.NoSpace);
        }

        return index;
    }

    private void AdvanceChosenTo()
    {
        while (Phase2.AdvanceChosenTo() is { } chosen)
        {
            Queue.Forget(chosen);
        }

        reads.OnChosen(Phase2.ChosenTo);
    }

    private void OnSubmit(NodeId from, Submit submit)
    {
        if (transfer.IsPending)
        {
            Proposer.Reject(from, submit.Commands, RejectionReason.NotLeader);
        }
        else if (!acceptors.HasQuorumSpace)
        {
            // A copy of a command in flight is not rejected, because the first copy may still be chosen.
            Proposer.Reject(from, submit.Commands.Where(command => !Queue.Contains(command)), RejectionReason.NoSpace);
        }
        else
        {
            Proposer.Enqueue(Queue, from, submit);
        }
    }

    private void SendHeartbeats()
    {
        nextHeartbeat = Proposer.Now.Plus(Proposer.Options.HeartbeatMilliseconds);
        Proposer.SendToAcceptors(own, new Confirm(ballot, reads.NextCounter(), Phase2.ChosenTo));
        if (!Phase2.Links.IsAnyFull)
        {
            placement.Heartbeats.OnSent(reads.Counter, Queue.Count + Queue.InFlightCount, Phase2.InFlightBytes);
        }

        learners.NotifyUnheard();
        foreach (var other in Proposer.Context.OthersWith(Role.Proposer))
        {
            Proposer.SendAtOnce(other, new Heartbeat(ballot, Phase2.ChosenTo));
        }

        if (Proposer.Now.Since(Phase2.ReportedAt) >= Proposer.Options.ProgressReportMilliseconds)
        {
            Phase2.ReportChosenTo();
        }
    }

    // Confirms with the fastest quorum only, because each further acceptor costs two messages. If one of them fails, the next batch or
    // heartbeat, which goes to all acceptors, confirms the reads and finds another quorum.
    private void ConfirmReads()
    {
        var confirm = new Confirm(ballot, reads.NextConfirm(), Phase2.ChosenTo);
        for (var index = 0; index < own.Acceptors.Count; index++)
        {
            if (reads.Fastest.Count == 0 || reads.Fastest.Contains(index))
            {
                Proposer.SendToAcceptor(own.Acceptors[index], confirm);
            }
        }
    }

    private void StepDown(string reason, Instant campaignFrom)
    {
        Proposer.Challenges.OnLeadershipEnded(isVoluntary: transfer.IsPending);
        Proposer.EndLeadership(ballot, Queue, reason);
        Proposer.Become(new Standby(Proposer, campaignFrom));
    }
}
