using Paxos.Protocol.Log;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Simulator.Replicating;

/// <summary>A cluster as one linearizable store with its client nodes. An etcd is the same store behind etcd's alarm and watch.</summary>
internal sealed class StoreCluster(ReplicaWorld world, string name)
{
    private static readonly Caller Root = new(CallerKind.Name, AccessTable.Root);

    public string Name => name;

    public ulong Id { get; set; } = world.Random.NextBits();

    /// <summary>Whether its first fence or forced promotion raises the cluster version. Otherwise it keeps the old encodings.</summary>
    public bool IsUpgraded => Id % 2 == 0;

    public bool IsEtcd { get; init; }

    /// <summary>Whether it hides changes of passwords, as etcd 3.4 does.</summary>
    public bool HidesPasswords { get; init; }

    public KeyValueStore Store { get; set; } = new();

    public ReplicaState State => Store.Replica;

    public List<FeederNode> Nodes { get; } = [];

    /// <summary>etcd's alarms CORRUPT.</summary>
    public SortedSet<ulong> Alarms { get; } = [];

    /// <summary>What every call from another cluster gets; null if they are served.</summary>
    public ReplicaProblem? Refusal { get; set; }

    /// <summary>Whether etcd reports the alarm NOSPACE.</summary>
    public bool IsFull { get; set; }

    public bool HasSilentMember { get; set; }

    /// <summary>How many times to live each replica has read.</summary>
    public Dictionary<ulong, int> LeaseReads { get; } = [];

    public bool IsStopped { get; set; }

    /// <summary>How long a replica's read of single keys waits for the disk. Leases are listed from memory.</summary>
    public long KeyReadMilliseconds { get; set; }

    /// <summary>Whether a read of a watch takes all that has arrived, so that no revision comes in parts.</summary>
    public bool KeepsRevisionsWhole { get; set; }

    /// <summary>Counts the restarts, each of which ends all watches.</summary>
    public int Incarnation { get; set; }

    /// <summary>A revision of which watches get only the changes after the first.</summary>
    public long LossyRevision { get; set; }

    /// <summary>The revisions of <see cref="ChangeTwice"/>.</summary>
    public SortedSet<long> TwiceChanged { get; } = [];

    /// <summary>How many of a source's keys and changes were written to the log, with those that the store already had.</summary>
    public long LoggedEntries { get; private set; }

    /// <summary>A blank cluster does not count, because its client nodes hold writes back.</summary>
    public bool AcceptsWrites => !State.IsReplica && Alarms.Count == 0 && (!Store.IsBlank || world.Clusters[0] == this);

    /// <summary>Runs an operation as root, or as a node, through the encodings of the log.</summary>
    public OperationResult Run(Operation operation, bool asNode = false)
    {
        if (OperationRules.IsReadOnly(operation))
        {
            return Transmit(Store.Read(Caller.Wrap(asNode ? Caller.Node : Root, operation)));
        }

        Store.PassTime(world.Agenda.Now, untilRevision: Alarms.Count > 0 ? 0 : long.MaxValue);
        world.Judge.Check(this);
        var before = State;
        Store.RaiseVersion((operation as ReplicaOperation)?.Version ?? Store.Version);
        var result = Store.Apply(OperationCodec.Decode(OperationCodec.Encode(Caller.Wrap(asNode ? Caller.Node : Root, operation))));
        Store.Sweep();
        world.Counters.Resynchronizations += operation is ApplyDifference && result is ReplicaResult { IsAccepted: true } ? 1 : 0;
        LoggedEntries += (operation as ApplyChanges)?.Changes.Count ?? (operation as CopyKeys)?.Keys.Count ?? 0;
        if (operation is not ReportProgress)
        {
            world.Note(name, $"{operation.GetType().Name}: {result.GetType().Name} {Store.Revision} {State.Stage} term {State.Term} "
                + $"epoch {State.Epoch} {State.FenceFailure}");
        }

        world.Judge.OnCommand(this, operation, before, result);
        if (world.Random.Chance(operation is ApplyChanges { IsComplete: false } or StageDifference or ApplyDifference ? 0.2 : 0.005))
        {
            Store = Clone();
        }

        return Transmit(result);
    }

    /// <summary>As etcd can: deletes and then puts each key in one revision, or the reverse. The store keeps the last change.</summary>
    public void ChangeTwice(IReadOnlyList<(byte[] Key, bool EndsWithPut)> keys)
    {
        var revision = Store.Revision + 1;
        foreach (var (key, endsWithPut) in keys)
        {
            Store.KeySpace.Repeat(endsWithPut ? new(key, key, revision, revision, Version: 1) : new(key, default, 0, revision, Version: 0));
        }

        Store.KeySpace.EndRevision();
        world.Judge.Check(this);
        TwiceChanged.Add(revision);
    }

    /// <summary>The store as a learner would load it from a snapshot.</summary>
    public KeyValueStore Clone()
    {
        world.Counters.StagedSnapshots += Store.Snapshot().Metadata.StagedChanges.Count > 0 ? 1 : 0;
        var acceptors = Configuration.Form([new ConfiguredAcceptor(name, new DiskId(1, 1))]);
        var source = new SnapshotSource(acceptors, Slot.First, ChainHash.Empty, 0, Store.Snapshot(), new SessionTable().Freeze());
        var encoder = new SnapshotEncoder(source, chunkBytes: 4_096);
        var chunks = new List<SnapshotChunk>();
        while (encoder.Manifest is null)
        {
            if (encoder.NextChunk(int.MaxValue) is { } chunk)
            {
                chunks.Add(new SnapshotChunk(chunk));
            }
        }

        return new ReplayedState(encoder.Manifest, chunks).Store;
    }

    public override string ToString() => $"{name} at {Store.Revision}, {State.Stage}, {Alarms.Count} alarms, '{State.FenceFailure}': "
        + string.Join("; ", Nodes.Select(node => node.Health.Sentence).Distinct());

    private static OperationResult Transmit(OperationResult result) => OperationResultCodec.Decode(OperationResultCodec.Encode(result));
}
