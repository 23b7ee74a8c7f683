using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Timing;
using Paxos.Serving;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Archiving;

/// <summary>A chosen batch, its true time, and the store after it.</summary>
internal sealed record TrueSlot(Batch Batch, ChainHash Hash, long Time, long Revision, ulong Digest);

internal sealed record ModelSnapshot(SnapshotManifest Manifest, IReadOnlyList<SnapshotChunk> Chunks);

/// <summary>A cluster with the real state machine, in which a list stands for consensus. The other kinds of runs test that.</summary>
internal sealed class ModelCluster
{
    private const long KeepAliveMilliseconds = 20_000;

    private static readonly long SessionLife = new ProtocolOptions().SessionTimeToLiveMilliseconds;

    private readonly ArchiveWorld world;
    private readonly Configuration configuration;
    private readonly StateMachine machine;
    private readonly List<Command> queued = [];
    private (SessionId Id, ulong Sequence, long UsedAt)? session;
    private long clusterTime = 1;
    private long keptAliveAt;
    private bool needsFence;

    /// <param name="restored">The state that it begins from; null for a blank store.</param>
    public ModelCluster(ArchiveWorld world, (KeyValueStore Store, Origin Origin)? restored = null)
    {
        this.world = world;
        Number = world.Clusters.Count;
        configuration = Configuration.Form([new ConfiguredAcceptor("acceptor", new DiskId(world.Random.NextBits(), 1))]);
        machine = new StateMachine(SessionLife, restored?.Store ?? new KeyValueStore(), new SessionTable());
        var learners = (int)world.Random.Next(1, 3);
        Clocks = [.. Enumerable.Range(0, learners == 2 ? 5 : learners).Select(_ => new SimulatedClock(world))];
        Learners = [.. Enumerable.Range(0, learners).Select(index => new ModelLearner(world, this, index, new LearnerFiles()))];
        Learners[(int)world.Random.Next(0, learners - 1)].RestoredFrom = restored?.Origin;
    }

    /// <summary>A copy of all disks, which does not run yet.</summary>
    public ModelCluster(ModelCluster original)
    {
        world = original.world;
        Number = world.Clusters.Count;
        configuration = original.configuration;
        clusterTime = original.machine.ClusterTime;
        needsFence = true;
        var (manifest, chunks) = original.TakeSnapshot();
        var decoder = new SnapshotDecoder(manifest, Id, SessionLife);
        chunks.ToList().ForEach(decoder.Add);
        machine = decoder.Finish().Machine;
        Log.AddRange(original.Log);
        Clocks = original.Clocks.ConvertAll(_ => new SimulatedClock(world));
        Learners = [.. original.Learners.Select((learner, index) => new ModelLearner(world, this, index, learner.Files))];
    }

    public ulong Id => configuration.ClusterId;

    /// <summary>Tells copies apart in the trace.</summary>
    public int Number { get; }

    public List<TrueSlot> Log { get; } = [];

    public Slot ChosenTo => new((ulong)Log.Count);

    public List<ModelLearner> Learners { get; }

    /// <summary>Those of all nodes. The first is the leader's, and the learners have the first ones.</summary>
    public List<SimulatedClock> Clocks { get; }

    public bool HasQuorum { get; set; } = true;

    /// <summary>The chance of a write in each step.</summary>
    public double WriteRate { get; set; } = 0.6;

    public long? EndedAt { get; set; }

    /// <summary>Whether a later cluster has gone on from its backups or its disks.</summary>
    public bool IsReplaced { get; set; }

    public TrueSlot this[Slot slot] => Log[(int)slot.Number - 1];

    public void Propose(ArchiveNote note)
    {
        if (HasQuorum && !world.Random.Chance(world.Noise.LostNote))
        {
            queued.Add(note);
        }
    }

    public void Tick(long milliseconds)
    {
        if (HasQuorum)
        {
            clusterTime += milliseconds;
            Commit();
        }

        needsFence = !HasQuorum;
        Learners.ForEach(learner => learner.Tick());
    }

    /// <summary>The median of the wall clocks, as one node computes it.</summary>
    public CommitDate ReadDate(int node)
    {
        var median = new MedianClock();
        var now = new Instant(world.Now);
        foreach (var other in Enumerable.Range(0, Clocks.Count).Where(index => index != node))
        {
            median.Observe($"{other}", Clocks[other].Date, roundTripMilliseconds: 0, now);
        }

        return new CommitDate(median.Read(Clocks[node].Date, now));
    }

    public ModelSnapshot TakeSnapshot()
    {
        var source = new SnapshotSource(configuration, ChosenTo, Log[^1].Hash, 0, machine.Store.Snapshot(), machine.Sessions.Freeze());
        var encoder = new SnapshotEncoder(source, chunkBytes: 1 << 10);
        var chunks = new List<SnapshotChunk>();
        while (encoder.Manifest is null)
        {
            chunks.AddRange(encoder.NextChunk(int.MaxValue) is { } bytes ? [new(bytes)] : []);
        }

        return new ModelSnapshot(encoder.Manifest, chunks);
    }

    private void Commit()
    {
        if (needsFence)
        {
            Choose(Batch.Noop);
            return;
        }

        List<Command> commands = [ReadDate(node: 0), .. queued];
        queued.Clear();
        if (world.Random.Chance(WriteRate))
        {
            AddWrite(commands);
        }
        else if (clusterTime - keptAliveAt >= KeepAliveMilliseconds)
        {
            keptAliveAt = clusterTime;
            commands.Add(new PassTime());
        }

        if (commands.Count > 1)
        {
            Choose(Batch.Decode(Batch.Of(clusterTime, commands).Bytes));
        }
    }

    private void AddWrite(List<Command> commands)
    {
        if (session is null || clusterTime - session.Value.UsedAt > SessionLife / 2)
        {
            session = (SessionId.Of(ChosenTo.Next, commands.Count), 0, clusterTime);
            commands.Add(new OpenSession(world.Random.NextBits()));
        }

        var (id, sequence, _) = session.Value;
        var put = new PutOperation(new[] { (byte)world.Random.Next('a', 'c') }, BitConverter.GetBytes(world.Random.NextBits()));
        foreach (var operation in new Operation[] { new CompactOperation(machine.Store.Revision), put })
        {
            sequence++;
            commands.Add(new Execute(id, sequence, sequence, OperationCodec.Encode(operation)));
        }

        session = (id, sequence, clusterTime);
    }

    private void Choose(Batch batch)
    {
        var slot = ChosenTo.Next;
        var last = Log.LastOrDefault();
        var store = machine.Store;
        machine.Apply(slot, batch);
        var digest = store.Revision == last?.Revision ? last.Digest : store.Digest();
        Log.Add(new TrueSlot(batch, (last?.Hash ?? ChainHash.Empty).With(slot, batch), world.Now, store.Revision, digest));
        world.Counters.Chosen++;
    }
}
