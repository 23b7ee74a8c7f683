using Paxos.Protocol.Encoding;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>What the routines of one client node share.</summary>
internal sealed class FeederContext(FeederOptions options)
{
    private const long SuspensionMillisecondsMin = 15_000;

    private long changedDate;

    public FeederOptions Options => options;

    public Instant Now { get; set; }

    /// <summary>Unix time in milliseconds.</summary>
    public long Date { get; set; }

    public ulong ClusterId { get; set; }

    public StoreCapacity Capacity { get; set; } = StoreCapacity.Unknown;

    /// <summary>The newest result of the store; null before the first.</summary>
    public ReplicaResult? Known { get; private set; }

    /// <summary>When the replicated state was last seen to change.</summary>
    public Instant ChangedAt { get; private set; }

    /// <summary>Whether a report has arrived since this process first read the state. An earlier one may be of any age.</summary>
    public bool HasSeenReport { get; private set; }

    /// <summary>How long the last command took, which allows for a slow cluster.</summary>
    public long WriteMilliseconds { get; set; }

    /// <summary>Null unless this node is the feeder.</summary>
    public Tenure? Tenure { get; set; }

    /// <summary>Whether the configured source was seen to be a replica of this cluster.</summary>
    public bool NamesOwnReplica { get; set; }

    public ReplicaState State => Known?.State ?? ReplicaState.Initial;

    /// <summary>A node with a source also waits while it has not read the store.</summary>
    public ClusterMode Mode => Options.Source.Length > 0 && Known is not { IsBlank: false } ? ClusterMode.Waiting : State.Mode;

    /// <summary>The cluster version for which commands are encoded. An older one than the cluster's does no harm.</summary>
    public ClusterVersion Version => Known?.Version ?? ClusterVersion.Initial;

    public long Revision => Known?.Revision ?? 0;

    public SourceIdentity Source => State.IsReplica ? new(State.Source, State.SourceId, ClusterId) : new(Options.Source, 0, ClusterId);

    /// <summary>A feeder that was frozen goes on as a successor would, because what it knows, and a request for a fence, are old.</summary>
    public void ResignIfSuspended()
    {
        if (Date - changedDate > SuspensionMillisecondsMin + (4 * WriteMilliseconds))
        {
            Tenure = null;
        }
    }

    public void Observe(ReplicaResult result)
    {
        if (result.State.Sequence < State.Sequence)
        {
            return;
        }

        HasSeenReport |= Known is not null && result.State.Report != State.Report;
        if (result.State.Sequence > State.Sequence)
        {
            ChangedAt = Now;
            changedDate = Date;
        }

        Known = result with { Leases = [], Digest = null, Summaries = null };
        Tenure = Tenure?.Epoch == State.Epoch ? Tenure : null;
    }
}
