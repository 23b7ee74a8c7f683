using Paxos.Consensus.Log;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Lifecycle;

/// <summary>An etcd, or a cluster of this store, with the faults that it can have as a source.</summary>
internal abstract class Site(string name)
{
    /// <summary>It is also the site's URL.</summary>
    public string Name => name;

    public abstract ulong Id { get; set; }

    public abstract bool IsUp { get; }

    /// <summary>The newest state, for checkers.</summary>
    public abstract KeyValueStore Store { get; }

    public ReplicaState State => Store.Replica;

    public abstract bool AcceptsWrites { get; }

    /// <summary>The client nodes that serve. An etcd has none.</summary>
    public virtual List<ClientNode> Nodes => [];

    /// <summary>Whether it refuses the connections of other sites.</summary>
    public bool IsStopped { get; set; }

    /// <summary>What every call from another site gets; null if they are served.</summary>
    public ReplicaProblem? Refusal { get; set; }

    /// <summary>How long a replica's read of single keys waits for the disk. Leases are listed from memory.</summary>
    public long KeyReadMilliseconds { get; set; }

    /// <summary>Whether a read of a watch takes all that has arrived, so that no revision comes in parts.</summary>
    public bool KeepsRevisionsWhole { get; set; }

    /// <summary>A revision of which watches get only the changes after the first.</summary>
    public long LossyRevision { get; set; }

    /// <summary>Counts the starts, each of which ends all watches.</summary>
    public int Incarnation { get; protected set; }

    public abstract void Start(Manifest manifest);

    public abstract void Stop(bool isGraceful);

    /// <summary>Starts again with an older state and the same id, as from snapshots of all its volumes.</summary>
    public abstract void RollBack(KeyValueStore backup);

    /// <summary>A call at a client port.</summary>
    /// <param name="respond">Gets null if the call fails without a result.</param>
    public abstract void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond);

    /// <summary>Runs an operation, as root unless it is a node's. Meanwhile the other sites see nothing of this one.</summary>
    public abstract OperationResult Run(Operation operation);

    public abstract SiteStatus? ReadStatus();

    /// <summary>The store as a learner would load it from a snapshot.</summary>
    public KeyValueStore CopyStore()
    {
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
}
