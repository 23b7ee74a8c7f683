using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Consensus.Nodes;

/// <summary>
/// The base class of all roles: message dispatch, cluster identity, gossip, and the ordering of effects. Its inputs are
/// <see cref="Recover"/>, <see cref="Receive"/> and time, and its output is <see cref="TakeEffects"/>. It is a single-threaded state
/// machine without clock or I/O, so the same code runs in production and in the simulator. A role's components use it to send, persist and
/// report.
/// </summary>
/// <param name="carriesGossip">True for exactly one role of a process: the role that sends and receives the process's gossip.</param>
public abstract class BaseNode(Role role, NodeContext context, Prng random, bool carriesGossip)
{
    private readonly List<DurableRecord> records = [];
    private readonly List<Envelope> afterDurable = [];
    private readonly List<Envelope> atOnce = [];
    private readonly List<Event> events = [];

    // Rate-limits epoch mismatch notifications: the peers that were already notified in the current resend interval.
    private readonly HashSet<NodeId> notifiedPeers = [];
    private Instant notifyIntervalStart;
    private Instant? firstTickAt;

    /// <summary>This role's address.</summary>
    public NodeId Id { get; } = new(context.Name, role);

    /// <summary>
    /// The two newest configurations (acceptor sets, numbered by epoch) that this role knows; null until it has formed or found its
    /// cluster.
    /// </summary>
    public Configurations? Configurations { get; set; }

    /// <summary>The newest of them.</summary>
    public Configuration? Configuration => Configurations?.Newest;

    /// <summary>Why this role cannot do its work, for users; empty when it can.</summary>
    public abstract string NotReadyReason { get; }

    /// <summary>The stalls of this process, which <see cref="Now"/> leaves out.</summary>
    internal StallHistory Stalls { get; } = new();

    /// <summary>The process this role runs in.</summary>
    public NodeContext Context { get; } = context;

    /// <summary>Durations and bounds.</summary>
    protected internal ConsensusOptions Options => Context.Options;

    /// <summary>The members as gossip sees them: hints only, no quorum is computed from them (rule G1 in protocol.md).</summary>
    public Membership Membership => Context.Membership;

    /// <summary>This role's own randomness.</summary>
    public Prng Random { get; } = random;

    /// <summary>The time of the newest <see cref="Tick"/> or <see cref="AdvanceClock"/>.</summary>
    public Instant Now { get; private set; }

    /// <summary>The time since the first tick.</summary>
    internal long UptimeMilliseconds => firstTickAt is { } first ? Now.Since(first) : 0;

    /// <summary>Replays one persisted record at startup. All records are replayed in order, before any message or tick.</summary>
    public virtual void Recover(DurableRecord record) =>
        throw new System.Diagnostics.UnreachableException($"{Id} has no disk, so it cannot recover a {record.GetType().Name}.");

    /// <summary>Handles one message. Drops messages from another cluster, and message types that the sender's role may not send.</summary>
    public void Receive(Envelope envelope)
    {
        if (envelope.From != NodeId.Host && envelope.Message is not GossipMessage && !MaySend(envelope.From.Role, envelope.Message))
        {
            Report(new ForbiddenMessageDropped(envelope.From, envelope.Message.GetType().Name));
            return;
        }

        if (envelope.ClusterId == Configuration?.ClusterId)
        {
            CompareEpochs(envelope);
            if (envelope.Message is GossipMessage { ClusterVersion: { } version })
            {
                Membership.LearnClusterVersion(version);
            }
        }

        if (envelope.Message is GossipMessage gossip)
        {
            if (Configuration is null || envelope.ClusterId == 0 || envelope.ClusterId == Configuration.ClusterId)
            {
                Membership.Receive(envelope.From.Name, gossip);
                if (Membership.IsOutdated(envelope.From.Name))
                {
                    Report(new OutdatedNodeIgnored(envelope.From.Name, gossip.Sender.Version, $"{Membership.OldestProgram}"));
                }
            }
            else
            {
                Report(new ForeignFrameDropped(envelope.From, envelope.ClusterId, envelope.Epoch));
            }

            return;
        }

        Invariant.Check(envelope.To == Id, $"N1: {Id} was given a message for {envelope.To}");
        if (envelope.From != NodeId.Host && Membership.IsOutdated(envelope.From.Name))
        {
            // Such a node still gossips, so that the health summary names it.
            return;
        }

        if (envelope is { Message: IdentityRequest, From.Role: Role.Learner })
        {
            OnLearnerHeard(envelope.From.Name, envelope.ClusterId);
        }

        if (envelope.From == NodeId.Host || envelope.Message is IdentityRequest or IdentityResponse
            || envelope.ClusterId == Configuration?.ClusterId)
        {
            OnMessage(envelope.From, envelope.Message);
        }
        else if (Configuration is not null && envelope.ClusterId != 0)
        {
            // Cluster id 0 is not reported: such a sender has merely not discovered its cluster yet.
            Report(new ForeignFrameDropped(envelope.From, envelope.ClusterId, envelope.Epoch));
        }
    }

    /// <summary>
    /// Moves time forward. Called every few milliseconds, and once before the first message. All timeouts are noticed here.
    /// </summary>
    /// <param name="now">Not earlier than the last one.</param>
    public void Tick(Instant now)
    {
        firstTickAt ??= now;
        AdvanceClock(now);
        if (carriesGossip)
        {
            Membership.Tick(now);
        }

        OnTick();
    }

    /// <summary>
    /// Advances time between two ticks, without firing timers. Called after the messages and before <see cref="TakeEffects"/>, so that no
    /// batch has a timestamp from before its commands arrived, which would expire a lease early (rule C2).
    /// </summary>
    /// <param name="now">Not earlier than the last one.</param>
    public void AdvanceClock(Instant now)
    {
        Invariant.Check(now.HasReached(Now), $"N2: {Id}'s clock went back from {Now.Milliseconds} to {now.Milliseconds}");
        Now = now;
    }

    /// <summary>What the host (the I/O layer) must do for the inputs since the last call.</summary>
    public Effects TakeEffects()
    {
        OnFlush();
        if (carriesGossip)
        {
            TakeGossip();
        }

        if (records.Count == 0 && afterDurable.Count == 0 && atOnce.Count == 0 && events.Count == 0)
        {
            return Effects.None;
        }

        return new Effects(Take(records), Take(afterDurable), Take(atOnce), Take(events));

        static T[] Take<T>(List<T> list)
        {
            var items = list.ToArray();
            list.Clear();
            return items;
        }
    }

    /// <summary>Records the stalls of this process. The host calls it before each tick.</summary>
    public void ObserveStalls(RoleClock clock, Instant now)
    {
        Stalls.Observe(clock, now);
        Context.Lag.StalledMilliseconds = clock.StalledMilliseconds;
    }

    /// <inheritdoc cref="MessageSenders.MaySend"/>
    protected virtual bool MaySend(Role sender, Message message) => MessageSenders.MaySend(sender, message);

    /// <summary>One message for this role.</summary>
    protected abstract void OnMessage(NodeId from, Message message);

    /// <summary>Time moved to <see cref="Now"/>.</summary>
    protected abstract void OnTick();

    /// <summary>The host is about to take the effects. What was collected while messages arrived, such as batches, is sent now.</summary>
    protected virtual void OnFlush()
    {
    }

    /// <summary>A learner asks for this role's identity. Its cluster id is 0 if it belongs to no cluster.</summary>
    protected virtual void OnLearnerHeard(string name, ulong clusterId)
    {
    }

    /// <summary>Newer <see cref="Configurations"/> are known.</summary>
    protected virtual void OnReconfigured()
    {
    }

    /// <summary>Takes over configurations of this cluster, if they are newer than the known ones.</summary>
    public void LearnConfigurations(Configurations? reported)
    {
        if (reported is null || Configurations is not { } known || reported.Newest.ClusterId != known.Newest.ClusterId)
        {
            return;
        }

        var epoch = Math.Min(known.Epoch, reported.Epoch);
        var local = known.Find(epoch);
        var remote = reported.Find(epoch);
        Invariant.Check(
            local is null || remote is null || local.Equals(remote), $"E1: epoch {epoch} is {local} here and {remote} elsewhere");
        if (reported.Epoch > known.Epoch)
        {
            Configurations = reported;
            Report(new ConfigurationLearned(reported.Newest));
            OnReconfigured();
        }
    }

    /// <summary>Requests an identity. The request includes the configurations if the acceptors were ever changed.</summary>
    public void RequestIdentity(NodeId to, ulong nonce) =>
        SendAtOnce(to, new IdentityRequest(nonce, Configurations is { Epoch: > 0 } ? Configurations : null));

    /// <summary>Makes <paramref name="record"/> durable, before every later <see cref="Send"/> leaves.</summary>
    public void Persist(DurableRecord record) => records.Add(record);

    /// <summary>Sends after everything persisted so far is durable (rule D1).</summary>
    protected internal void Send(NodeId to, Message message) => afterDurable.Add(CreateEnvelope(to, message));

    /// <summary>Sends without waiting for the disk: for messages that depend on no new record.</summary>
    public void SendAtOnce(NodeId to, Message message) => atOnce.Add(CreateEnvelope(to, message));

    /// <summary>Sends at once to every acceptor of a configuration.</summary>
    protected internal void SendToAcceptors(Configuration configuration, Message message)
    {
        for (var index = 0; index < configuration.Acceptors.Count; index++)
        {
            SendToAcceptor(configuration.Acceptors[index], message);
        }
    }

    /// <summary>Sends at once to acceptors of several configurations, in which one name may appear with two disks.</summary>
    protected internal void SendToAcceptors(IEnumerable<ConfiguredAcceptor> acceptors, Message message)
    {
        foreach (var acceptor in acceptors.DistinctBy(acceptor => acceptor.Name))
        {
            SendToAcceptor(acceptor, message);
        }
    }

    /// <summary>Sends at once to whichever process has the acceptor's name.</summary>
    protected internal void SendToAcceptor(ConfiguredAcceptor acceptor, Message message) =>
        SendAtOnce(new NodeId(acceptor.Name, Role.Acceptor), message);

    /// <summary>The round-trip time to a majority of the acceptors, in milliseconds.</summary>
    protected internal long FindQuorumRoundTrip() => Configuration!.Acceptors
        .Select(acceptor => Membership.RoundTripTo(acceptor.Name))
        .Order()
        .ElementAt(Configuration.Phase1Quorum - 1);

    /// <summary>Sends a message to the host.</summary>
    public void SendToHost(Message message) => atOnce.Add(new Envelope(Id, NodeId.Host, 0, 0, message));

    /// <summary>Reports a fact for the log and the metrics.</summary>
    public void Report(Event fact) => events.Add(fact);

    // Spreads reconfigurations. On an epoch mismatch, this role sends the peer an identity request with its configurations. A peer that is
    // behind learns them from it. A peer that is ahead sees the mismatch in turn, and sends its newer ones.
    private void CompareEpochs(Envelope envelope)
    {
        LearnConfigurations(envelope.Message switch
        {
            IdentityRequest request => request.Configurations,
            IdentityResponse { Configuration: { } newest, Previous: { } previous } => new Configurations(newest, previous),
            ProgressReport progress => progress.Reconfiguration.Configurations,
            _ => null,
        });
        if (envelope.Epoch == Configuration!.Epoch || envelope.From.Role == default)
        {
            return;
        }

        if (Now.Since(notifyIntervalStart) >= Options.ResendMilliseconds)
        {
            notifyIntervalStart = Now;
            notifiedPeers.Clear();
        }

        if (notifiedPeers.Add(envelope.From))
        {
            RequestIdentity(envelope.From, Context.IncarnationId);
        }
    }

    private Envelope CreateEnvelope(NodeId to, Message message) =>
        new(Id, to, Configuration?.ClusterId ?? 0, Configuration?.Epoch ?? 0, message);

    private void TakeGossip()
    {
        foreach (var (to, message) in Membership.TakeMessages())
        {
            // Gossip is between processes. The receiving host gives it to the role that carries its gossip.
            atOnce.Add(CreateEnvelope(new NodeId(to, default), message));
        }

        events.AddRange(Membership.TakeEvents());
    }
}

/// <summary>
/// What the host must do for a role, in this order: send <see cref="AtOnce"/>; make <see cref="Records"/> durable as one group; send
/// <see cref="AfterDurable"/> once the newest group handed over so far is durable. That is this group or, if there are no records now, an
/// earlier one that is still being written (rule D1).
/// </summary>
/// <param name="Records">What to make durable, in order. A host may merge groups but never split or reorder them.</param>
/// <param name="AfterDurable">Messages that depend on records.</param>
/// <param name="AtOnce">Messages that depend on no new record.</param>
/// <param name="Events">Facts for the log and the metrics.</param>
public sealed record Effects(
    IReadOnlyList<DurableRecord> Records,
    IReadOnlyList<Envelope> AfterDurable,
    IReadOnlyList<Envelope> AtOnce,
    IReadOnlyList<Event> Events)
{
    /// <summary>Nothing to do.</summary>
    public static Effects None { get; } = new([], [], [], []);

    /// <summary>Whether there is nothing to do.</summary>
    public bool IsEmpty => Records.Count == 0 && AfterDurable.Count == 0 && AtOnce.Count == 0 && Events.Count == 0;
}
