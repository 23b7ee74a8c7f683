using Paxos.Primitives.Modes;
using Paxos.Serving.Messages;
using Paxos.Simulator.Lifecycle.Drills;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Lifecycle.Pairs;

/// <summary>One place of a pair, with what its owner knows of it. The clusters on its machines come and go.</summary>
internal sealed class PairSite(Region region, string name, long clockOffset)
{
    private int written;
    private ReplicaState lastState = ReplicaState.Initial;

    public string Name => name;

    public long ClockOffset => clockOffset;

    public ClusterSite Cluster => (ClusterSite)region.Sites[name];

    public bool IsUp => Cluster.IsUp;

    /// <summary>Whether the owner has chosen the other site, which this one has recorded as its partner.</summary>
    public bool IsReplaced { get; set; }

    /// <summary>Whether it has run ever since it was replaced, so that nothing could tell it.</summary>
    public bool HasRunOn { get; set; }

    /// <summary>The key of its last acknowledged write; null if its disks have changed since.</summary>
    public string? LastKey { get; set; }

    /// <summary>A copy of all its disks.</summary>
    public KeyValueStore? Backup { get; set; }

    public ReplicaState State => IsUp ? Cluster.State : lastState;

    /// <summary>Null unless all its client nodes serve, and agree.</summary>
    public ReplicaCondition? Condition =>
        Cluster.Nodes.Select(node => node.Feeder.Health.Condition).Distinct().ToList() is [var only] ? only : null;

    /// <summary>Starts a cluster with empty folders.</summary>
    public void Create(string? source)
    {
        if (region.Sites.ContainsKey(name))
        {
            Stop();
        }

        Topology topology = new([.. Topology.Together(1).Processes, .. Topology.Apart(0, 0, 0, clients: region.Pick(0, 0, 1)).Processes]);
        region.Sites[name] = new ClusterSite(region, name, topology) { ClockOffset = clockOffset };
        (IsReplaced, LastKey, Backup) = (false, null, null);
        region.Note($"empties {name}");
        Start(source);
    }

    public void Start(string? source)
    {
        Stop();
        region.Note($"starts {name}, which names {source ?? "nobody"}");
        Cluster.Start(new() { Source = source, HasSourceLogin = true });
        Cluster.AwaitOpen();
    }

    public void Boot()
    {
        if (!IsUp)
        {
            region.Counters.ReplacedBoots += IsReplaced ? 1 : 0;
            Start(Cluster.Manifest.Source);
        }
    }

    public void Stop()
    {
        if (IsUp)
        {
            region.Note($"kills {name}");
            lastState = Cluster.State;
            Cluster.Stop(isGraceful: false);
        }

        HasRunOn = false;
    }

    /// <summary>Repeats a command until its outcome is known.</summary>
    public bool Run(OwnerCommand command)
    {
        var outcome = Outcome.Unknown;
        region.RunUntil($"the outcome of {command}", 20, () => (outcome = Cluster.PickClient()!.Run(command)) != Outcome.Unknown);
        region.Note($"{command} at {name}: {outcome}");
        return outcome == Outcome.Done;
    }

    /// <summary>Whether it acknowledges a write.</summary>
    public bool Put()
    {
        var key = $"{name}{++written}";
        var isDone = Call(new PutOperation(ReplicaClients.Bytes(key), default), RequestKind.Write) is WrittenResult;
        LastKey = isDone ? key : LastKey;
        return isDone;
    }

    public bool Has(string key, RequestKind kind) =>
        Call(new RangeOperation(ReplicaClients.Bytes(key), default, 0, 0, 0), kind) is RangeResult { Count: 1 };

    public override string ToString() => IsUp ? $"{Cluster}" : $"{name} is down";

    private OperationResult? Call(Operation operation, RequestKind kind) =>
        IsUp ? region.Await<OperationResult?>(done => Cluster.Send(Region.Root, operation, kind, done)) : null;
}
