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

    // A standby that runs ends the wait sooner, so after an ordinary start no request is refused.
    private const long HoldMilliseconds = 3_000;

    // A standby calls twice a second, and a primary every two seconds.
    private const long HearingMilliseconds = 6_000;

    private long changedDate;
    private Instant? heardAt;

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

    /// <summary>When the feeder's report was last seen to change, or else since when this process knows that it is a replica's.</summary>
    public Instant ReportedAt { get; private set; }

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
            PartnerSeenAt = value.Any(member => member is { IsRunning: true, Health.HearsPartner: true }) ? Now : PartnerSeenAt;
        }
    } = [];

    /// <summary>At a primary: the last probe of each URL that it calls.</summary>
    public IReadOnlyList<ProbeSource> Probes { get; set; } = [];

    /// <summary>The clusters that have responded to those.</summary>
    public IEnumerable<SourceProbe> Reached => Probes.Where(probe => probe.Failure is null).Select(probe => probe.Result);

    /// <summary>Whether the partner runs, and refuses this primary's login.</summary>
    public bool IsDenied => Probes.Any(probe => probe.Failure is { NeedsLogin: true });

    /// <summary>See <see cref="HealthReport.HasAskedPartner"/>.</summary>
    public bool HasAskedPartner { get; set; }

    /// <summary>When this process first saw the present wait for the partner.</summary>
    public Instant WaitSeenAt { get; private set; }

    /// <summary>When any node last heard the partner, or else since when this process knows that it is a paired primary's.</summary>
    public Instant PartnerSeenAt { get; private set; }

    /// <summary>See <see cref="HealthReport.HearsPartner"/>.</summary>
    public bool HearsPartner => heardAt is { } at && Now.Since(at) < HearingMilliseconds;

    /// <summary>Whether requests that need a primary wait, instead of being served or refused.</summary>
    public bool HoldsRequests => !HasAskedPartner || (IsPaired && State.AwaitsPartner && Now.Since(WaitSeenAt) < HoldMilliseconds);

    public bool HasSetting => options.Source.Length > 0;

    public bool IsPaired => PairRules.IsPaired(State, options.Source);

    /// <summary>This cluster as another one sees it. It must have been read.</summary>
    public SourceProbe Self => SourceProbe.Of(ClusterId, urls: "", Known!) with { Name = options.ClusterName };

    public ReplicaState State => Known?.State ?? ReplicaState.Initial;

    public ClusterMode Mode => ModeRules.ModeOf(Known, HasSetting);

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

    /// <summary>Notes that another cluster has called or responded.</summary>
    public void Hear(ulong clusterId)
    {
        if (State is { IsReplica: false, Partner: { } partner } && partner.ClusterId == clusterId)
        {
            heardAt = PartnerSeenAt = Now;
        }
    }

    public void Observe(ReplicaResult result)
    {
        if (result.State.Sequence < State.Sequence)
        {
            return;
        }

        WaitSeenAt = State.AwaitsPartner ? WaitSeenAt : Now;
        PartnerSeenAt = IsPaired ? PartnerSeenAt : Now;
        HasAskedPartner |= !PairRules.IsPaired(result.State, options.Source)
            && (result.IsBlank || !PairRules.MustAskFirst(result.State, options.Source));
        HasSeenReport |= Known is not null && result.State.Report != State.Report;
        ReportedAt = State.IsReplica && result.State.Report == State.Report ? ReportedAt : Now;
        if (result.State.Sequence > State.Sequence)
        {
            ChangedAt = Now;
            changedDate = Date;
        }

        Known = result with { Leases = [], Digest = null, Summaries = null };
        Tenure = Tenure?.Epoch == State.Epoch ? Tenure : null;
    }
}
