using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Replication;

/// <summary>What the routines of one client node share.</summary>
public sealed class FeederContext(FeederOptions options)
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
    internal Tenure? Tenure { get; set; }

    /// <summary>The own cluster's members, by gossip.</summary>
    public IReadOnlyList<Member> Members
    {
        get;
        set
        {
            field = value;
            HasAskedPartner = HasAskedPartner || value.Any(member => member is { IsRunning: true, Health.HasAskedPartner: true });
        }
    } = [];

    /// <summary>At a primary: the last probe of each URL of the setting.</summary>
    public IReadOnlyList<ProbeSource> Partners { get; set; } = [];

    /// <summary>See <see cref="HealthReport.HasAskedPartner"/>.</summary>
    public bool HasAskedPartner { get; set; } = options.Source.Length == 0;

    /// <summary>When a report last said that the source responds, or else when this process first read the state.</summary>
    public Instant SourceHeardAt { get; private set; }

    public ReplicaState State => Known?.State ?? ReplicaState.Initial;

    public ClusterMode Mode => ModeRules.ModeOf(Known, hasSetting: Options.Source.Length > 0);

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

        var isHeard = result.State.Sequence > State.Sequence && !result.State.Report.IsCutOff;
        SourceHeardAt = Known is null || isHeard ? Now : SourceHeardAt;
        HasAskedPartner |= !PartnerRules.MustAsk(result);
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
