using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Store.Values;
using Paxos.Store.Work;

namespace Paxos.Serving;

/// <summary>What learners and client nodes need of their process, beyond what all roles do.</summary>
public sealed record ServingContext(
    string Name,
    ulong IncarnationId,
    DiskId FreshDisk,
    IReadOnlyList<string> InitialAcceptors,
    ulong PinnedClusterId,
    Membership Membership,
    ProtocolOptions Options)
    : NodeContext(Name, IncarnationId, FreshDisk, InitialAcceptors, PinnedClusterId, Membership, Options)
{
    /// <summary>Durations and bounds.</summary>
    public new ProtocolOptions Options { get => (ProtocolOptions)base.Options; init => base.Options = value; }

    /// <summary>A learner's value files; null for other roles.</summary>
    public IValueFiles? ValueFiles { get; init; }

    /// <summary>
    /// The recent round trip to a member's learner, measured by the host (the I/O layer) because ticks are too coarse for it. It returns
    /// null if that is unknown or the learner is not ready. Without it, a client node chooses its learner by name alone.
    /// </summary>
    public Func<Member, TimeSpan?>? ReadLearnerRoundTrip { get; init; }

    /// <summary>Null if nobody looks.</summary>
    public IWriteObserver? WriteObserver { get; init; }

    /// <summary>The same object for all roles of the process.</summary>
    public LocalStore LocalStore { get; init; } = new();
}

/// <summary>Lets the client role measure the store of a learner in its own process, without messages.</summary>
public sealed class LocalStore
{
    /// <summary>Null if the process has no learner.</summary>
    public Func<IStoreSizes>? FindSizes { get; set; }
}
