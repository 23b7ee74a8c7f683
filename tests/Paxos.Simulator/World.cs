using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Starting;
using Paxos.Disk;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Simulator.Checkers;
using Paxos.Simulator.Faults;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Views;

namespace Paxos.Simulator;

/// <summary>
/// One simulated cluster: processes, network, disks, time, and the checkers that watch. Single-threaded; everything random comes from
/// one generator.
/// </summary>
internal sealed class World
{
    private const long SegmentBytesLeast = 64 * 1024;

    private readonly Dictionary<string, SimulatedProcess> byName = new(StringComparer.Ordinal);
    private readonly SimulatedProcess[] withLearner;

    /// <summary>A world in which nothing runs yet.</summary>
    /// <param name="random">Where all its randomness comes from.</param>
    /// <param name="topology">Its processes.</param>
    /// <param name="options">The roles' durations and bounds.</param>
    /// <param name="trace">Where what happens is noted.</param>
    public World(Prng random, Topology topology, ProtocolOptions options, Trace trace)
    {
        Random = random;
        Topology = topology;
        Options = options;
        Trace = trace;
        SegmentBytes = SegmentBytesLeast << (int)random.Next(0, 2);
        Network = new SimulatedNetwork(this, topology.Processes.Count);
        Checkers = new CheckerSet(Counters, () => Agenda.Now, options.TrimCopies);
        if (options.TrimCopiesFollowCluster)
        {
            DiskLoss = new DiskLossChecker(Checkers, topology.NamesOf(Role.Learner).Count);
            Checkers.Add(DiskLoss);
        }

        Processes = [.. topology.Processes.Select((plan, index) => new SimulatedProcess(this, plan, index))];
        withLearner = [.. Processes.Where(process => process.Plan.Has(Role.Learner))];
        foreach (var process in Processes)
        {
            byName.Add(process.Name, process);
        }
    }

    /// <summary>Called when a client role answers a request, with the process's name.</summary>
    public event Action<string, ClientResponse>? Replied;

    /// <summary>Called with every message that leaves its sender.</summary>
    public event Action<Envelope>? Sending;

    /// <summary>Called when a process has started, and its roles have recovered.</summary>
    public event Action<SimulatedProcess>? ProcessStarted;

    /// <summary>Called when a process has crashed.</summary>
    public event Action<SimulatedProcess>? ProcessCrashed;

    /// <summary>Called when a process was to start and could not, or when a disk failed under it.</summary>
    public event Action<SimulatedProcess>? ProcessFailed;

    /// <summary>Called when an acceptor is about to trim its journal, before the first write of it.</summary>
    public event Action<SimulatedProcess>? Trimming;

    /// <summary>Called when an acceptor is about to read votes from its journal.</summary>
    public event Action<SimulatedProcess>? ReadingJournal;

    /// <summary>Called when a learner may have applied further slots.</summary>
    public event Action<Learner>? Applied;

    /// <summary>For the processes that have a state to begin from, what their host answers to a learner's request.</summary>
    public Dictionary<string, Func<LoadOrigin, Message>> Origins { get; } = [];

    /// <summary>What the hosts in <see cref="Origins"/> read.</summary>
    public StartReading StartReading { get; set; } = StartReading.RestoreSource;

    /// <summary>Selects messages that are lost, even within a process; null for none.</summary>
    public Func<Envelope, bool>? Swallows { get; set; }

    /// <summary>Virtual time.</summary>
    public Agenda Agenda { get; init; } = new();

    /// <summary>The wall clock with which leaders date their batches; null for none.</summary>
    public Func<CommitDate>? ReadDate { get; set; }

    /// <summary>The one source of randomness.</summary>
    public Prng Random { get; }

    /// <summary>Which processes there are.</summary>
    public Topology Topology { get; }

    /// <summary>The roles' durations and bounds.</summary>
    public ProtocolOptions Options { get; }

    /// <summary>Bytes of a segment of the journals: small, so that segments change often.</summary>
    public long SegmentBytes { get; set; }

    /// <summary>What happens.</summary>
    public Trace Trace { get; }

    /// <summary>What happened, counted.</summary>
    public Counters Counters { get; } = new();

    /// <summary>Those who watch.</summary>
    public CheckerSet Checkers { get; }

    /// <summary>Null if the settings fix the number of copies, and so promise nothing beyond it.</summary>
    public DiskLossChecker? DiskLoss { get; }

    /// <summary>The faults in force.</summary>
    public FaultRates Faults { get; set; } = FaultRates.None;

    /// <summary>What is slow for good; null in a run whose faults all end. With it, processes keep time as real nodes do.</summary>
    public LastingConditions? Conditions { get; set; }

    /// <summary>Which versions the processes run; null if each keeps its <see cref="SimulatedProcess.Version"/>.</summary>
    public Programs? Programs { get; set; }

    /// <summary>The time between the ticks of a process under <see cref="Conditions"/>.</summary>
    public long TickMilliseconds { get; init; } = 50;

    /// <summary>Whether learners keep large values apart.</summary>
    public bool HasValueFiles { get; init; }

    /// <summary>Whether each start of a learner with value files draws the size of its cache.</summary>
    public bool DrawsCaches { get; set; } = true;

    /// <summary>Whether the value files of one learner are damaged, so that no other learner can be done without.</summary>
    public bool DamagesValues { get; set; }

    /// <summary>The network.</summary>
    public SimulatedNetwork Network { get; }

    /// <summary>The processes, in the topology's order.</summary>
    public IReadOnlyList<SimulatedProcess> Processes { get; }

    /// <summary>The names in the newest configuration that is complete.</summary>
    public IReadOnlyList<string> PresentAcceptors => Checkers.Configurations.LastOrDefault(set => Checkers.IsComplete(set.Epoch)) is { } it
        ? [.. it.Acceptors.Select(acceptor => acceptor.Name)]
        : Topology.Acceptors;

    /// <summary>A process by name, or null.</summary>
    public SimulatedProcess? Find(string name) => byName.TryGetValue(name, out var process) ? process : null;

    /// <summary>The learners that run.</summary>
    public IEnumerable<Learner> Learners()
    {
        foreach (var process in withLearner)
        {
            if (process.NodeOf(Role.Learner) is Learner learner)
            {
                yield return learner;
            }
        }
    }

    /// <summary>Milliseconds for which a process still stands still.</summary>
    public long PauseLeft(string name) => byName[name].PauseLeft;

    /// <summary>Starts every process that does not run.</summary>
    public void StartAll()
    {
        foreach (var process in Processes.Where(process => !process.IsUp && !process.IsLeftDead))
        {
            process.Start();
        }
    }

    /// <summary>Sends what a role asked for: to the process around it, or over the network.</summary>
    public void Route(Envelope envelope)
    {
        Checkers.Sent(envelope);
        Sending?.Invoke(envelope);
        if (envelope.To == NodeId.Host)
        {
            Note(TraceKind.Host, envelope.From, envelope.To, [], envelope.Message);
            if (envelope.Message is ClientResponse reply)
            {
                Replied?.Invoke(envelope.From.Name, WithoutLoss(reply));
            }
            else if (envelope.Message is JournalReadRequest request)
            {
                byName[envelope.From.Name].DiskOf(Role.Acceptor).Read(request);
            }
            else if (envelope.Message is ViewWork work)
            {
                byName[envelope.From.Name].RunLater(() => work.Run());
            }
            else if (envelope.Message is ValueWork values)
            {
                byName[envelope.From.Name].Values.Take(values);
            }
            else if (envelope.Message is LoadOrigin load)
            {
                byName[envelope.From.Name].RunLater(() => Origins[envelope.From.Name](load));
            }
            else if (envelope.Message is not AcceptorsResponse)
            {
                byName[envelope.From.Name].Snapshots.Take(envelope.Message);
            }

            return;
        }

        if (Swallows?.Invoke(envelope) != true)
        {
            Network.Send(envelope);
        }
    }

    /// <summary>Notes something at the present time.</summary>
    public void Note(TraceKind what, NodeId subject, NodeId other, ReadOnlySpan<byte> bytes, object? detail) =>
        Trace.Note(Agenda.Now, what, subject, other, bytes, detail);

    /// <summary>A process tells that it has started.</summary>
    public void Started(SimulatedProcess process) => ProcessStarted?.Invoke(process);

    /// <summary>A process tells that it has crashed; the kernel of the others notices closed connections after a while.</summary>
    public void Crashed(SimulatedProcess process)
    {
        Counters.Crashes++;
        ProcessCrashed?.Invoke(process);
        foreach (var other in Processes.Where(other => other != process && other.IsUp))
        {
            if (!Network.IsCut(process.Index, other.Index) && Random.Chance(Faults.LinkLossNoticed))
            {
                LoseLink(other, process.Name, Random.Next(0, 50));
            }
        }
    }

    /// <summary>A process could not start: its disk failed, or it died on the way.</summary>
    /// <exception cref="ViolationException">The disk is only full, which must keep no acceptor from starting.</exception>
    public void NotStarted(SimulatedProcess process, Exception failure)
    {
        var isFull = failure is DiskException { Cause: DiskErrorCause.Space };
        if (isFull && process.Plan.Has(Role.Acceptor) && process.DiskOf(Role.Acceptor).DurableState is not null)
        {
            throw new ViolationException("recovery", $"{process.Name} cannot start on a full disk: {failure.Message}");
        }

        Counters.FailedStarts++;
        Fail(process);
    }

    /// <summary>An acceptor's journal is about to be trimmed.</summary>
    public void Trims(NodeId acceptor) => Trimming?.Invoke(byName[acceptor.Name]);

    /// <summary>An acceptor's journal is about to be read.</summary>
    public void ReadsJournal(SimulatedProcess process) => ReadingJournal?.Invoke(process);

    /// <summary>A learner has asked for records.</summary>
    public void Applies(Learner learner) => Applied?.Invoke(learner);

    /// <summary>A disk failed: its process ends, as in production.</summary>
    public void DiskFailed(string name, Exception failure)
    {
        var process = byName[name];
        Note(TraceKind.Disk, new NodeId(name, default), default, [], failure.Message);
        Counters.DiskFailures++;
        process.Crash(isPowerLost: false);
        Fail(process);
    }

    // A learner may lack a value while the others are down. To the application that is as if it had not answered.
    private ClientResponse WithoutLoss(ClientResponse reply) =>
        HasValueFiles && reply.Kind == ClientResponseKind.Done
        && OperationResultCodec.Decode(reply.Result) is FailedResult { Error: StoreError.ValueLost } lost
            ? new ClientResponse(reply.RequestId, ClientResponseKind.Unavailable, default, lost.Message)
            : reply;

    private void Fail(SimulatedProcess process)
    {
        if (ProcessFailed is null)
        {
            throw new ViolationException("recovery", $"{process.Name} died of its disk, and nothing is wrong with it");
        }

        ProcessFailed(process);
    }

    /// <summary>A process's kernel reports a connection to another one closed.</summary>
    public void LoseLink(SimulatedProcess process, string peer, long delay)
    {
        Counters.LinksLost++;
        var incarnation = process.Incarnation;
        Agenda.After(delay, () =>
        {
            if (process.Incarnation != incarnation)
            {
                return;
            }

            foreach (var role in process.Plan.Roles)
            {
                process.Tell(role, new LinkLost(peer));
            }
        });
    }
}
