using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Placing;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;

namespace Paxos.Consensus.Roles;

/// <summary>What a proposer is doing.</summary>
public enum ProposerActivity
{
    /// <summary>It watches the leader and campaigns when there is none.</summary>
    Standby = 1,

    /// <summary>It collects promises for its ballot.</summary>
    Preparing = 2,

    /// <summary>It sequences commands.</summary>
    Leading = 3,
}

/// <summary>
/// Proposes batches under its own ballots (Lamport, "Paxos Made Simple", section 3: one distinguished proposer runs phase 1 once for all
/// slots, and phase 2 for each). It keeps nothing on disk: a ballot holds random bits chosen at process start, so no ballot is ever used
/// twice.
/// </summary>
public sealed class Proposer : AdoptingNode
{
    private ProposerState state;

    /// <summary>A proposer of the process described by <paramref name="context"/>.</summary>
    public Proposer(NodeContext context, Prng random, bool carriesGossip)
        : base(Role.Proposer, context, random, carriesGossip)
    {
        Owner = NodeContext.ToBallotOwner(context.Name, context.IncarnationId);
        QuorumTimeout = new SilenceTimeout(this, Options.QuorumTimeoutMilliseconds);
        Damping = new FlapDamping(this);
        Challenges = new ChallengeDamping(this);
        state = new Standby(this, campaignFrom: default);
    }

    /// <inheritdoc/>
    public override string NotReadyReason
    {
        get
        {
            if (NotAdoptedReason.Length > 0)
            {
                return NotAdoptedReason;
            }

            if (Leader.Length == 0)
            {
                return "no leader is known";
            }

            return string.Empty;
        }
    }

    /// <summary>What it is doing.</summary>
    public ProposerActivity Activity => state switch
    {
        Leading => ProposerActivity.Leading,
        Preparing => ProposerActivity.Preparing,
        _ => ProposerActivity.Standby,
    };

    /// <summary>The id of this proposer and this run of its process, which its ballots carry as <see cref="Ballot.Owner"/>.</summary>
    public ulong Owner { get; }

    /// <summary>The highest ballot that it used or received.</summary>
    public Ballot HighestBallot { get; private set; }

    /// <summary>The name of the leader as far as it knows; empty when it knows none.</summary>
    public string Leader { get; private set; } = string.Empty;

    /// <summary>The commit index: its own while leading, otherwise the last one received from a leader.</summary>
    public Slot ChosenTo => state is Leading leading ? leading.Phase2.ChosenTo : ReportedChosenTo;

    /// <summary>While leading: the next slot to propose in; otherwise <see cref="Slot.None"/>.</summary>
    public Slot NextSlot => state is Leading leading ? leading.Phase2.NextSlot : Slot.None;

    /// <summary>While leading: slots proposed and not yet chosen.</summary>
    public int InFlightCount => state is Leading leading ? leading.Phase2.InFlightCount : 0;

    /// <summary>While leading: commands that wait to be proposed.</summary>
    public int QueuedCount => state is Leading leading ? leading.Queue.Count : 0;

    /// <summary>While leading: votes up to here may be forgotten; otherwise <see cref="Slot.None"/>.</summary>
    public Slot TrimTo => state is Leading leading ? leading.Trimming.Tracker.TrimTo : Slot.None;

    /// <summary>While leading: the learners whose durable snapshots trimming waits for; empty when it waits for none.</summary>
    public string TrimWaitsFor => state is Leading leading ? leading.Trimming.Tracker.WaitsFor : string.Empty;

    /// <summary>On how many learners the trimmed slots are certain to be; null unless it leads and knows.</summary>
    public int? TrimCopies => (state as Leading)?.Trimming.CopiesKept;

    /// <summary>While leading: the status of the acceptors; otherwise null.</summary>
    public AcceptorsReport? Acceptors => (state as Leading)?.Reconfiguration.CreateReport();

    /// <summary>How long the last election that it won took, in milliseconds from the pre-election to the leadership.</summary>
    public long LastElectionMilliseconds { get; internal set; }

    /// <summary>The progress report of the most advanced learner. All slots that it has applied are chosen.</summary>
    internal ProgressReport? BestProgress { get; private set; }

    /// <summary>How long it waits for a quorum while it leads. The backoff carries over to its next leadership.</summary>
    internal SilenceTimeout QuorumTimeout { get; }

    /// <summary>The backoff between automatic leadership transfers.</summary>
    internal FlapDamping Damping { get; }

    /// <summary>The backoff between attempts to replace a late leader.</summary>
    internal ChallengeDamping Challenges { get; }

    /// <summary>
    /// Whether a user requested its last campaign, so that automatic leader placement must not undo it. The flag survives an epoch switch
    /// (a change of the acceptors).
    /// </summary>
    internal bool IsPinned { get; set; }

    internal Slot ReportedChosenTo { get; set; }

    /// <summary>Whether it has seen any leader since the process started.</summary>
    internal bool HasKnownLeader { get; private set; }

    internal bool IsStopping { get; private set; }

    /// <summary>The highest ballot round seen. Rounds keep rising across epochs, because etcd's clients see them as Raft terms.</summary>
    internal ulong HighestRound { get; private set; }

    internal void Become(ProposerState next) => state = next;

    internal void SkipRound() => HighestRound++;

    internal void RecordBallot(Ballot ballot)
    {
        HighestBallot = Ballot.Max(HighestBallot, ballot);
        HighestRound = Math.Max(HighestRound, ballot.Round);
    }

    /// <summary>
    /// The acceptors whose promises phase 1 needs: those of the epoch and, until its start marker is applied, those of the previous epoch
    /// too (rule E3 in protocol.md). This uses <see cref="BestProgress"/>, to be consistent with the first slot of phase 1.
    /// </summary>
    internal Electorate? FindElectorate(uint epoch)
    {
        return Configurations!.FindElectorate(epoch, BestProgress?.Reconfiguration ?? ReconfigurationState.Initial);
    }

    internal void FollowLeader(string name, Ballot ballot)
    {
        RecordBallot(ballot);
        if (name != Leader)
        {
            Leader = name;
            if (name.Length > 0)
            {
                HasKnownLeader = true;
                Report(new LeaderChanged(name, ballot));
            }
        }
    }

    /// <summary>Asks learners how far they have applied: those slots are chosen, so phase 1 can leave them out.</summary>
    internal void RequestProgress()
    {
        foreach (var learner in Membership.AliveWith(Role.Learner))
        {
            SendAtOnce(new NodeId(learner, Role.Learner), new ProgressRequest());
        }
    }

    /// <summary>Rejects commands, and names the leader.</summary>
    internal void Reject(NodeId from, IEnumerable<Command> commands, RejectionReason reason) =>
        SendAtOnce(from, new Rejected(reason, Leader, CommandQueue.FindKeys(commands)));

    /// <summary>Queues commands for a slot, and rejects those that do not fit.</summary>
    internal void Enqueue(CommandQueue queue, NodeId from, Submit submit)
    {
        List<Command>? rejected = null;
        for (var index = 0; index < submit.Commands.Count; index++)
        {
            if (!queue.TryAdd(from, submit.Commands[index]))
            {
                (rejected ??= []).Add(submit.Commands[index]);
            }
        }

        if (rejected is not null)
        {
            Reject(from, rejected, RejectionReason.Overloaded);
        }
    }

    internal void RejectQueued(CommandQueue queue, RejectionReason reason)
    {
        foreach (var commands in queue.Drain())
        {
            Reject(commands.Key, commands, reason);
        }
    }

    internal void EndLeadership(Ballot ballot, CommandQueue queue, string reason)
    {
        Report(new LeadershipLost(ballot, reason));
        FollowLeader(string.Empty, ballot);
        RejectQueued(queue, RejectionReason.NotLeader);
    }

    /// <inheritdoc/>
    protected override void OnRoleMessage(NodeId from, Message message)
    {
        if (message is ProgressReport progress && (BestProgress is null || progress.AppliedTo > BestProgress.AppliedTo))
        {
            BestProgress = progress;
        }

        IsStopping |= message is Stopping;
        if (message is AcceptorsRequest request && state is not Leading)
        {
            SendToHost(new AcceptorsResponse(request.RequestId, null, null));
        }
        else if (Configuration is not null)
        {
            state.OnMessage(from, message);
        }
        else if (message is Submit submit)
        {
            Reject(from, submit.Commands, RejectionReason.NotLeader);
        }
    }

    /// <inheritdoc/>
    protected override void OnRoleTick()
    {
        if (Configuration is not null)
        {
            state.OnTick();
        }
    }

    /// <inheritdoc/>
    protected override void OnFlush()
    {
        if (Configuration is not null)
        {
            state.OnFlush();
        }
    }
}

/// <summary>Standby, Preparing or Leading: what exists only in one state of a proposer is a member of that state's class.</summary>
internal abstract class ProposerState(Proposer proposer)
{
    protected Proposer Proposer { get; } = proposer;

    public abstract void OnMessage(NodeId from, Message message);

    public abstract void OnTick();

    /// <summary>Called at the end of an event loop iteration, to send what has accumulated.</summary>
    public virtual void OnFlush()
    {
    }
}
