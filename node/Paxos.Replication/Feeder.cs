using Paxos.Consensus.Gossip;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Replication;

/// <summary>
/// A client node's part in replicating another cluster; see replica.md. The host runs all <see cref="Routines"/> side by side, one call of
/// each at a time, and gives one input at a time.
/// </summary>
public sealed class Feeder
{
    public const string CertificateAdvice = "serves nobody, because it shows its source a certificate, and has neither users nor "
        + "client-cert-auth: require certificates on its client ports, or enable authentication at the source";

    private readonly FeederContext context;
    private readonly FeederElection election;

    /// <summary>A feeder that has not read the store yet.</summary>
    public Feeder(FeederOptions options)
    {
        context = new FeederContext(options);
        election = new FeederElection(context);
        Routines =
        [
            election, new SourceMonitor(context), new ChangeStream(context), new Switchover(context), new StoreComparison(context),
            new Resynchronization(context), new FenceKeeper(context), new PartnerWait(context), new PartnerWatch(context),
            new HistoryCopy(context),
        ];
    }

    /// <summary>The routines.</summary>
    public IReadOnlyList<FeederRoutine> Routines { get; }

    /// <summary>The newest result of the store; null before the first.</summary>
    public ReplicaResult? Known => context.Known;

    /// <summary>The verdict on the replication.</summary>
    public ReplicaHealth Health => ReplicaHealth.Of(context, election);

    public ClusterMode Mode => context.Mode;

    public bool IsResynchronizing => ResyncRules.IsRunning(context);

    /// <summary>What the own cluster can hold, by gossip.</summary>
    public StoreCapacity Capacity { get => context.Capacity; set => context.Capacity = value; }

    /// <inheritdoc cref="FeederContext.Members"/>
    public IReadOnlyList<Member> Members { get => context.Members; set => context.Members = value; }

    /// <inheritdoc cref="FeederContext.HoldsRequests"/>
    public bool IsAskingPartner => context.HoldsRequests;

    /// <inheritdoc cref="FeederContext.HasAskedPartner"/>
    public bool HasAskedPartner => context.HasAskedPartner;

    /// <inheritdoc cref="FeederContext.HearsPartner"/>
    public bool HearsPartner => context.HearsPartner;

    /// <summary>Whether this cluster would be a primary with its old data after a loss of all its disks.</summary>
    public bool RestoresItself => !context.HasSetting && Members.Any(member => member.Health.HasRestoreSource);

    /// <summary>What a waiting cluster waits for; null in other modes.</summary>
    public StartDecision? Start => Mode == ClusterMode.Waiting ? election.Start.Decision : null;

    public IReadOnlyList<ReplicaAdvice> Advice => context.State.IsRetired
        ? [ReplicaAdvice.UndoRetirement]
        : ReplicaHealth.Advise(Health.Condition, Mode, Start, context.IsPaired, context.IsDenied);

    /// <summary>Why the node must refuse every caller unless the store has authentication enabled; null if it need not.</summary>
    public string? Closure => context switch
    {
        _ when !ModeRules.KnowsRights(Mode, context.State) =>
            $"this replica serves nobody until it has a copy of its source's users: {Health.Sentence}{LostSourceAdvice}",
        _ when IsMoreOpenThanSource => $"this replica {CertificateAdvice}",
        _ => null,
    };

    /// <summary>Whether callers whom the source would refuse could use this node, unless the store has users.</summary>
    public bool IsMoreOpenThanSource => context.Options.LacksCertificateCheck && ModeRules.Of(Mode).Users == UserOwner.Source;

    /// <summary>See <see cref="SourceEvidence.AgeMilliseconds"/>. Only the date covers a suspended machine.</summary>
    internal long ObservationAgeMilliseconds => Math.Max(Health.LagMilliseconds, context.Date - context.State.Report.CurrentAt);

    private string LostSourceAdvice => context.State is { Fault: not null, Report.Problem.Condition: ReplicaCondition.SourceUnreachable }
        ? ". The source does not respond; to promote this replica, restart a client node with initial-root-password-file"
        : "";

    /// <summary>The time until the cluster undoes its fence by itself; 0 if that is due, or will not happen.</summary>
    public long FenceMillisecondsLeft => context.State.HasFenceDeadline ? context.State.FindFenceTimeLeft(context.Date) : 0;

    /// <summary>Sets what the host knows. It precedes every other input.</summary>
    /// <param name="date">Unix time in milliseconds.</param>
    public void Update(Instant now, long date, ulong clusterId)
    {
        context.Now = now;
        context.Date = date;
        context.ClusterId = clusterId;
        context.ResignIfSuspended();
    }

    /// <summary>Takes a result that the host has obtained for another purpose.</summary>
    public void Observe(ReplicaResult result) => context.Observe(result);

    /// <summary>Says that the cluster may have been fenced. A cluster that accepts writes does not poll, so that it can be idle.</summary>
    public void Refresh() => election.IsStale = true;

    /// <summary>What another cluster's probe gets. It must not take a primary that has only started for one that writes.</summary>
    public SourceProbe Present(ReplicaResult own, string urls, ulong callerId)
    {
        context.Hear(callerId);
        var waits = !own.State.IsReplica && (!HasAskedPartner || ModeRules.ModeOf(own, context.HasSetting) == ClusterMode.AwaitingPartner);
        return SourceProbe.Of(context.ClusterId, urls, own) with
        {
            Name = context.Options.ClusterName,
            Replica = own.State with { AwaitsPartner = waits },
            Learners = [.. Members.Where(it => it.IsRunning && it.Roles.Has(Role.Learner)).Select(it => it.Details.IncarnationId)],
        };
    }

    public SourceEvidence ToEvidence(ProbeSource? probe, IReadOnlyList<string> runningMembers) =>
        new(probe, runningMembers, ObservationAgeMilliseconds)
        {
            OwnId = context.ClusterId,
            HasSetting = context.HasSetting,
            Date = context.Date,
        };

    public ReplicaPlan PlanNewCopy(ReplicaResult known, ProbeSource probe) =>
        ReplicaPlans.Reinitialize(known, probe, context.Options.ClusterName);

    public ReplicaPlan PlanEndOfRetirement(ReplicaResult known, IReadOnlyList<string> urls, IReadOnlyList<string> running) =>
        RetirementPlans.Undo(known, urls, running, context.Date);

    public ReplicaPlan PlanResync(ProbeSource probe) => ResyncRules.Plan(context, probe);

    /// <summary>A rehearsal whose calls the host makes. Each of its steps is an input.</summary>
    public Rehearsal Rehearse(RequestFence request) => new(context, request.OwnUrls, request.Options, isDryRun: true);
}
