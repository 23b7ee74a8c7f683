using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Runs on every client node: reads the replica's state, makes a new cluster a replica, and takes over from a feeder that is silent or
/// cannot reach the source. On the feeder it writes the heartbeat.
/// </summary>
internal sealed class FeederElection(FeederContext context) : FeederRoutine(context)
{
    public const long HeartbeatMilliseconds = 1_000;

    private const long TakeoverMillisecondsMin = 3_000;
    private const long TakeoverMillisecondsMax = 60_000;

    // Callers are refused until this node sees that the users have arrived.
    private const long RightsPollMilliseconds = 200;
    private const long FirstReadPollMilliseconds = 50;

    private Instant readableSince;

    public ReplicaStart Start { get; } = new();

    /// <summary>Whether the state of a cluster that accepts writes should be read again.</summary>
    public bool IsStale { get; set; }

    /// <summary>Why this node cannot use its store; null if it can.</summary>
    public ReplicaProblem? Problem { get; private set; }

    /// <summary>
    /// The silence after which the feeder is replaced. It allows for slow writes, or nodes would depose each other forever.
    /// </summary>
    public long TakeoverMilliseconds => Math.Min(TakeoverMillisecondsMin + (4 * State.Report.WriteMilliseconds), TakeoverMillisecondsMax);

    private protected override IEnumerable<FeederCall> Run() => Context.Tenure is { } tenure ? SendHeartbeat(tenure) : StandBy();

    private protected override IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem)
    {
        if (failed is StoreCall)
        {
            Problem = problem;
            readableSince = Context.Now;
        }

        if (failed is ProbeSource && Context.Mode == ClusterMode.Waiting)
        {
            Start.OnFailure(problem);
        }

        // Requests wait for the first read.
        if (Context.Known is null)
        {
            return [new Pause(FirstReadPollMilliseconds, () => Context.Known is not null)];
        }

        var sequence = State.Sequence;
        if (failed is StoreCall && !Context.HasSetting && !State.IsReplica)
        {
            return [WaitAsPrimary(IdleMilliseconds)];
        }

        return [new Pause(HeartbeatMilliseconds, HasChanged)];

        bool HasChanged() => sequence == 0 && State.IsReplica;
    }

    private IEnumerable<FeederCall> SendHeartbeat(Tenure tenure)
    {
        var report = tenure.CreateReport();
        var condition = tenure.Problem?.Condition;
        var urls = tenure.Probe is { } probe ? EtcdMembers.Follow(probe.Urls, tenure.Members) ?? probe.Urls : State.Source;
        yield return new StoreCall(new ReportProgress(urls, report) { Epoch = tenure.Epoch });
        Problem = null;
        yield return new Pause(HeartbeatMilliseconds, () => Context.Tenure != tenure || HasNews());

        bool HasNews() => tenure.Problem?.Condition != condition || tenure.Report.Compared != report.Compared
            || tenure.Report.AwaitsPromotion != report.AwaitsPromotion;
    }

    private IEnumerable<FeederCall> StandBy()
    {
        IsStale = false;
        var askedAt = Context.Now;
        yield return new StoreCall(new ReadReplicaState());
        Problem = null;
        foreach (var call in State.IsReplica ? ConsiderTakeover(askedAt) : CheckSetting())
        {
            yield return call;
        }
    }

    private IEnumerable<FeederCall> CheckSetting()
    {
        if (Context.Mode != ClusterMode.Waiting)
        {
            yield return WaitAsPrimary(IdleMilliseconds);
            yield break;
        }

        var probe = new ProbeSource();
        yield return probe;
        Start.OnProbe(probe.Result, Context.Self);
        yield return Start.Decision == StartDecision.Copy
            ? new StoreCall(new StartReplica(Context.Options.Source))
            : WaitAsPrimary(SourceMonitor.IntervalMilliseconds);
    }

    private Pause WaitAsPrimary(long milliseconds) => new(milliseconds, () => IsStale || State.IsReplica);

    private IEnumerable<FeederCall> ConsiderTakeover(Instant askedAt)
    {
        var seen = State;
        var isSilent = Math.Min(askedAt.Since(Context.ChangedAt), askedAt.Since(readableSince)) >= TakeoverMilliseconds;
        if (seen.Feeder.Length > 0 && seen.Feeder != Context.Options.Name && !isSilent)
        {
            if (!seen.Report.IsCutOff)
            {
                var pause = ModeRules.KnowsRights(seen.Mode, seen) ? HeartbeatMilliseconds : RightsPollMilliseconds;
                yield return new Pause(pause, () => State.Epoch != seen.Epoch);
                yield break;
            }

            yield return new ProbeSource();

            // The source may have been away for both, so the feeder gets time to notice that it is back.
            yield return new Pause(TakeoverMilliseconds, () => State.Epoch != seen.Epoch);
            yield return new StoreCall(new ReadReplicaState());
            if (!State.Report.IsCutOff)
            {
                yield break;
            }
        }

        // A fence that was requested while there was no feeder may be of any age.
        if (seen is { Stage: ReplicaStage.Checking, Feeder: "" })
        {
            yield return new StoreCall(new RequestUnfence());
        }

        var claim = new StoreCall(new ClaimFeeder(Context.Options.Name, seen.Epoch));
        yield return claim;
        Context.Tenure = State.Epoch == claim.Result.State.Epoch ? new Tenure(Context) : null;
    }
}
