using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>What a client node learns while it is the feeder of one epoch.</summary>
internal sealed class Tenure
{
    private const int SamplesMax = 1_024;

    private readonly FeederContext context;

    // Revisions of the source that the replica has not reached yet, with the time at which each was requested.
    private readonly Queue<(long Revision, Instant At, long Date)> unreached = new();
    private Instant currentAt;
    private long currentDate;

    public Tenure(FeederContext context)
    {
        this.context = context;
        Epoch = context.State.Epoch;
        Fence = new FenceProgress(context, this);
        Leases = new LeaseCopy(context);
        Report = context.State.Report with { IsCutOff = false };
        NeedsLogin = Report.Problem is { NeedsLogin: true };
        currentAt = context.Now.Plus(Report.CurrentAt == 0 ? 0 : -Math.Max(Report.LagMilliseconds, context.Date - Report.CurrentAt));
        currentDate = DateOf(currentAt);
    }

    public long Epoch { get; }

    public FenceProgress Fence { get; }

    public LeaseCopy Leases { get; }

    /// <summary>The members of an etcd, as last listed.</summary>
    public IReadOnlyList<SourceMember> Members { get; set; } = [];

    /// <summary>The next report, except for what <see cref="CreateReport"/> computes.</summary>
    public FeederReport Report { get; set; }

    /// <summary>The result of the last probe; null before the first, and after one that failed.</summary>
    public SourceProbe? Probe { get; set; }

    /// <summary>The current problem of each routine that has one.</summary>
    public SortedDictionary<FeederTask, ReplicaProblem> Problems { get; } = [];

    /// <summary>The routines that have succeeded at least once.</summary>
    public SortedSet<FeederTask> Succeeded { get; } = [];

    /// <summary>The quotas that were last copied; null before the first copy.</summary>
    public IReadOnlyList<PrefixQuota>? Quotas { get; set; }

    /// <summary>
    /// Whether the source demanded a login when it last answered that question. Its silence is no answer, so it does not open a stopped
    /// replica (rule U4 in protocol.md).
    /// </summary>
    public bool NeedsLogin { get; set; }

    /// <summary>This feeder's problem, or else the one that it has inherited from the previous feeder.</summary>
    public ReplicaProblem? Problem => (Problems.Values.FirstOrDefault() ?? Report.Problem) switch
    {
        var problem when !NeedsLogin || context.State.Fault is null => problem,
        null => ReplicaProblem.LoginRequired(context.State.Source),
        var problem => problem with { NeedsLogin = true },
    };

    /// <summary>How often the source was away. Each time, it may have returned with another history.</summary>
    public long Breaks { get; set; }

    /// <summary>The value of <see cref="Breaks"/> before the last <see cref="HistoryCheck"/> that passed.</summary>
    public long? CheckedBreaks { get; set; }

    /// <summary>Whether anything may be copied from the source.</summary>
    public bool MayFollow => IsInContact && (CheckedBreaks == Breaks || context.State.Stage == ReplicaStage.Copying);

    /// <summary>Whether the source responds, and is to be followed if its history continues the replica's.</summary>
    public bool IsInContact =>
        Probe is not null && !Report.AwaitsPromotion && context.State is { Fault: null, Mode: not ClusterMode.Superseded };

    /// <summary>Drops the inherited problem after a successful probe, unless a routine that copies may still run into it.</summary>
    public void ReviewInheritedProblem()
    {
        var stage = context.State.Stage;
        var hasCopied = Succeeded.Contains(FeederTask.Changes)
            && (stage == ReplicaStage.Copying || Succeeded.Contains(FeederTask.Switchover));
        if (hasCopied || !IsInContact || stage > ReplicaStage.Streaming)
        {
            Report = Report with { Problem = null };
        }
    }

    public void AddSample(long revision, Instant requestedAt)
    {
        if (unreached.Count < SamplesMax)
        {
            unreached.Enqueue((revision, requestedAt, DateOf(requestedAt)));
        }
    }

    public FeederReport CreateReport()
    {
        var isFollowing = context.State is { Fault: null, Stage: not ReplicaStage.Copying };
        while (isFollowing && unreached.TryPeek(out var sample) && sample.Revision <= context.Revision)
        {
            (_, currentAt, currentDate) = unreached.Dequeue();
        }

        // The monotonic clock stands still while a virtual machine is paused.
        var age = Math.Max(context.Now.Since(currentAt), context.Date - currentDate);

        // The time between two probes is not lag.
        return Report with
        {
            LagMilliseconds = Math.Max(0, age - SourceMonitor.IntervalMilliseconds),
            CurrentAt = context.Date - age,
            Problem = ToLoggable(Problem),
            WriteMilliseconds = context.WriteMilliseconds,
        };
    }

    // A log of the cluster version 0.8 lacks that condition. ReplicaHealth translates it back.
    private ReplicaProblem? ToLoggable(ReplicaProblem? problem) =>
        problem?.Condition == ReplicaCondition.SourceRefuses && !PairRules.NamesPartner(context.Self)
            ? problem with { Condition = ReplicaCondition.Lagging }
            : problem;

    private long DateOf(Instant instant) => context.Date - context.Now.Since(instant);
}

/// <summary>The routines of the feeder. If several have a problem, the first one's is reported.</summary>
internal enum FeederTask
{
    Monitor,
    Changes,
    Switchover,
    Keeper,
    Resync,
    Comparison,
    History,
}
