using Paxos.Consensus.Accepting;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Roles;

/// <summary>
/// The acceptor role: promises ballots and votes for batches (Lamport, "Paxos Made Simple", section 2.2). One promise covers all slots. A
/// response is sent only once it is durable (rule D1 in protocol.md), so this is the only role whose disk delays a write.
/// </summary>
public sealed class Acceptor : BaseNode
{
    private readonly VoteLog votes;
    private readonly VoteLoader loader;
    private readonly VoteSender sender;
    private readonly VoteRepair repair;
    private readonly LeaderContact leader;
    private readonly VersionRecorder version;
    private bool isStarted;

    /// <summary>An acceptor of the process described by <paramref name="context"/>.</summary>
    public Acceptor(NodeContext context, Prng random, bool carriesGossip)
        : base(Role.Acceptor, context, random, carriesGossip)
    {
        Disk = new AcceptorDisk(this);
        votes = new VoteLog(Options);
        loader = new VoteLoader(this, votes);
        sender = new VoteSender(this, votes);
        repair = new VoteRepair(this, votes);
        version = new VersionRecorder(this);
        leader = new LeaderContact(this, votes);
        context.LocalRoles.AddAcceptor(() => Disk.MayVoteIn(Promised.Epoch) ? new Confirmation(Promised, Disk.Id) : null);
    }

    /// <summary>The disk's identity and state. The acceptor promises and votes only while that state allows it.</summary>
    public AcceptorDisk Disk { get; }

    /// <summary>The highest ballot promised, durable or about to be.</summary>
    public Ballot Promised { get; private set; }

    /// <summary>The highest watermark (commit index) received from any leader: slots up to it are chosen.</summary>
    public Slot ChosenTo => votes.ChosenTo;

    /// <summary>Votes up to this slot are forgotten.</summary>
    public Slot TrimmedTo => votes.TrimmedTo;

    /// <summary>The highest slot voted in.</summary>
    public Slot HighestVote => votes.Highest;

    /// <summary>How many slots it holds a vote for.</summary>
    public int VoteCount => votes.Count;

    /// <summary>The memory used by votes: all that are not known to be chosen, and a bounded number of recent chosen ones.</summary>
    public long VoteBytesInMemory => votes.TailBytes;

    /// <summary>How many slots' votes are damaged on its disk and not yet repaired.</summary>
    public int FaultyCount => votes.FaultyCount;

    /// <summary>Whether its disk has free space for votes.</summary>
    public bool HasSpace { get; private set; } = true;

    /// <summary>The name of the leader that sends it messages; empty when none does.</summary>
    public string Leader => leader.Name;

    /// <inheritdoc/>
    public override string NotReadyReason
    {
        get
        {
            if (Disk.NotReadyReason.Length > 0)
            {
                return Disk.NotReadyReason;
            }

            if (HasSpace)
            {
                return string.Empty;
            }

            return "the disk has no space for votes";
        }
    }

    /// <summary>Reads one message's worth of votes from a slot on, for disaster recovery. They are not necessarily chosen.</summary>
    /// <param name="onRead">
    /// Receives the votes, possibly after a journal read: an empty list if there are no more, or null if too many reads are queued.
    /// </param>
    public void ReadVotes(Slot first, Action<IReadOnlyList<Vote>?> onRead)
    {
        var firstOnDisk = votes.FindUnloaded(new SlotRange(first, new Slot(ulong.MaxValue)));
        var read = votes.Read(new SlotRange(first, firstOnDisk?.Previous ?? new Slot(ulong.MaxValue)), Options.ChunkBytesMax).First().Votes;
        if (read.Count > 0 || firstOnDisk is not { } next)
        {
            onRead(read);
        }
        else if (!loader.TryWait(next, requester: null, bytes: 0, () => ReadVotes(next, onRead)))
        {
            onRead(null);
        }
    }

    /// <inheritdoc/>
    public override void Recover(DurableRecord record)
    {
        switch (record)
        {
            case PromiseRecord promise:
                Promised = Ballot.Max(Promised, promise.Ballot);
                break;
            case VoteRecord vote:
                Promised = Ballot.Max(Promised, vote.Ballot);
                votes.RaiseChosenTo(vote.ChosenTo);
                votes.Set(new Vote(vote.Slot, vote.Ballot, vote.Batch, IsChosen: false));
                break;
            case ChosenRecord chosen:
                votes.Set(new Vote(chosen.Slot, Ballot.Zero, chosen.Batch, IsChosen: true));
                break;
            case TrimRecord trim:
                votes.TrimTo(Slot.Max(TrimmedTo, trim.TrimmedTo));
                break;
            case ClusterVersionRecord raised:
                version.Recover(raised);
                break;
            case FaultyRecord damaged:
                Promised = Ballot.Max(Promised, damaged.Highest);
                if (damaged.Slots is { } slots)
                {
                    votes.MarkFaulty(slots);
                }

                break;
            default:
                Disk.Recover(record);
                break;
        }

        votes.Evict();
    }

    /// <inheritdoc/>
    protected override void OnTick()
    {
        if (!isStarted)
        {
            // A leader may have been active before this restart. Record contact with an unnamed leader, so that pre-votes are rejected for
            // one election timeout.
            isStarted = true;
            leader.Record(string.Empty);
        }

        Disk.Tick();
        votes.Tick(Now);
        if (Disk.MayVote)
        {
            repair.Tick();
            version.Update();
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case LinkLost lost:
                leader.OnLinkLost(lost);
                break;
            case DiskSpaceChanged space:
                HasSpace = space.HasSpace;
                break;
            case FetchResponse response:
                repair.OnFetchResponse(response);
                break;
            case JournalReadResponse response:
                loader.OnRead(response);
                break;
            case JournalReadFailed failed:
                loader.OnReadFailed(failed);
                break;
            default:
                if (!Disk.OnMessage(from, message) && Disk.MayVote)
                {
                    OnProposerOrLearner(from, message);
                }

                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnFlush()
    {
        votes.Evict();
        loader.Flush();
    }

    /// <inheritdoc/>
    protected override void OnLearnerHeard(string name, ulong clusterId) => Disk.OnLearnerHeard(name, clusterId);

    /// <inheritdoc/>
    protected override void OnReconfigured() => Disk.OnReconfigured();

    private void OnProposerOrLearner(NodeId from, Message message)
    {
        if (FindBallot(message) is { } ballot && ballot < Promised)
        {
            SendAtOnce(from, new Nack(ballot, Promised, Disk.Id));
            return;
        }

        if (FindBallot(message) is { Epoch: var epoch } && !Disk.MayVoteIn(epoch))
        {
            return;
        }

        switch (message)
        {
            case Prepare prepare:
                OnPrepare(from, prepare);
                break;
            case Accept accept:
                OnAccept(from, accept);
                break;
            case Confirm confirm:
                OnConfirm(from, confirm);
                break;
            case Trim trim:
                TrimTo(from, trim.Ballot, trim.ChosenTo, trim.TrimTo);
                Send(from, new Trimmed(trim.Ballot, Disk.Id, TrimmedTo));
                break;
            case PreElectionRequest request:
                leader.OnPreElectionRequest(from, request, Disk.Id, Promised);
                break;
            case NominateSuccessor nomination when nomination.Ballot == Promised:
                leader.OnNominateSuccessor(nomination);
                break;
            case VotesRequest request when !votes.IsLoaded(request.Slots.First):
                DeferUntilLoaded(from, request, request.Slots.First);
                break;
            case VotesRequest request:
                sender.OnVotesRequest(from, request, Disk.Id, Promised);
                break;
        }
    }

    // The message is handled again when the journal has been read. If too many wait it is lost, as it could be in the network.
    private void DeferUntilLoaded(NodeId from, Message message, Slot firstOnDisk)
    {
        var bytes = (message as Accept)?.Batches.Sum(batch => (long)batch.Bytes.Length) ?? 0;
        loader.TryWait(firstOnDisk, message is VotesRequest ? from : null, bytes, () => OnMessage(from, message));
    }

    // The ballot of a message that only its leader or candidate may send; null for other messages.
    private static Ballot? FindBallot(Message message) => message switch
    {
        Prepare prepare => prepare.Ballot,
        Accept accept => accept.Ballot,
        Confirm confirm => confirm.Ballot,
        Trim trim => trim.Ballot,
        _ => null,
    };

    private void OnPrepare(NodeId from, Prepare prepare)
    {
        PersistPromise(prepare.Ballot);
        leader.Record(from.Name);
        sender.SendPromise(from, prepare, Disk.Id);
    }

    private void OnAccept(NodeId from, Accept accept)
    {
        leader.Record(from.Name, accept.Ballot, accept.Counter, accept.ChosenTo);
        TrimTo(from, accept.Ballot, accept.ChosenTo, accept.TrimTo);
        if (!HasSpace)
        {
            SendAtOnce(from, new NoSpace(accept.Ballot, Disk.Id, leader.CounterFor(accept)));
            return;
        }

        var slot = accept.First;
        foreach (var batch in accept.Batches)
        {
            if (!votes.IsLoaded(slot))
            {
                // VoteFor compares with the slot's previous vote, which must first be read from the journal (rule V3).
                var handledCount = (int)(slot.Number - accept.First.Number);
                DeferUntilLoaded(from, accept with { First = slot, Batches = [.. accept.Batches.Skip(handledCount)] }, slot);
                break;
            }

            if (slot > TrimmedTo)
            {
                VoteFor(accept.Ballot, slot, batch);
            }

            slot = slot.Next;
        }

        // A repeated Accept appends nothing and waits for the same disk write, so its response never overtakes the first one's.
        var first = Slot.Max(accept.First, TrimmedTo.Next);
        if (first > accept.First)
        {
            Send(from, new Trimmed(accept.Ballot, Disk.Id, TrimmedTo));
        }

        if (first < slot)
        {
            var accepted = new Accepted(accept.Ballot, Disk.Id, new SlotRange(first, slot.Previous), leader.CounterFor(accept));
            Send(from, accepted);
            if (Context.LocalRoles.LearnerCountsVotes)
            {
                Send(Id with { Role = Role.Learner }, accepted);
            }
        }
    }

    private void VoteFor(Ballot ballot, Slot slot, Batch batch)
    {
        var oldVote = votes.Find(slot);
        Invariant.Check(oldVote is null || oldVote.Ballot <= ballot, $"A2: slot {slot} has a vote at {oldVote?.Ballot}, above {ballot}");
        if (oldVote is not null && oldVote.Ballot == ballot)
        {
            Invariant.Check(oldVote.Batch.Equals(batch), $"A3: slot {slot} at {ballot} has {oldVote.Batch} and {batch} is proposed");
            return;
        }

        Invariant.Check(
            oldVote is not { IsChosen: true } || oldVote.Batch.Equals(batch),
            $"L2: slot {slot} is chosen and {ballot} proposes another batch");
        if (votes.IsFaulty(slot))
        {
            Report(new FaultySlotRepaired(slot));
        }

        // The record of a vote is a record of the promise, too.
        RaisePromise(ballot);
        votes.Set(new Vote(slot, ballot, batch, IsChosen: false));
        Persist(new VoteRecord(ballot, slot, batch, ChosenTo));
        Context.SlotObserver?.OnVoted(ballot, slot, batch);
    }

    // Confirms the leader for heartbeats and reads, without a disk write. The ballot was checked against a promise that may not be durable
    // yet, which is safe: that can only cause extra rejections.
    private void OnConfirm(NodeId from, Confirm confirm)
    {
        leader.Record(from.Name, confirm.Ballot, confirm.Counter, confirm.ChosenTo);

        // A leader that may propose nothing, because too many disks are full, learns only from this that one has space again.
        SendAtOnce(from, HasSpace
            ? new Confirmed(confirm.Ballot, Disk.Id, confirm.Counter)
            : new NoSpace(confirm.Ballot, Disk.Id, confirm.Counter));
    }

    // Rule T2: a trim also durably promises its ballot, so that older leaders are rejected. Otherwise an older leader would take a Trimmed
    // response as proof that its own batch was chosen, although a newer leader may have chosen another.
    private void TrimTo(NodeId from, Ballot ballot, Slot chosenTo, Slot trimTo)
    {
        if (trimTo <= TrimmedTo)
        {
            return;
        }

        if (trimTo > chosenTo)
        {
            Report(new TrimRefused(from.Name, trimTo, chosenTo));
            return;
        }

        PersistPromise(ballot);
        Persist(new TrimRecord(trimTo));
        votes.TrimTo(trimTo);
        Report(new VotesTrimmed(trimTo));
    }

    private void PersistPromise(Ballot ballot)
    {
        if (ballot != Promised)
        {
            RaisePromise(ballot);
            Persist(new PromiseRecord(ballot));
        }
    }

    private void RaisePromise(Ballot ballot)
    {
        Invariant.Check(ballot >= Promised, $"A1: the promise {Promised} would fall to {ballot}");
        Invariant.Check(ballot.Epoch <= Disk.Identity!.Configuration!.Epoch, $"E6: {ballot} is of an epoch that the disk does not know");
        Promised = ballot;
    }
}
