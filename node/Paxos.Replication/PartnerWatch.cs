using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>On every client node of a primary: asks each URL of <c>replica-of</c>, and follows <see cref="PartnerRules"/>.</summary>
internal sealed class PartnerWatch(FeederContext context) : FeederRoutine(context)
{
    private const long IntervalMilliseconds = 2_000;
    private const long WaitingIntervalMilliseconds = 500;

    // An etcd succeeds nobody, and each new login costs a password hash.
    private const long SlowIntervalMilliseconds = 20_000;

    // A partner that was no standby is asked for this long after a start.
    private const long AskingMilliseconds = 2_000;

    private Instant? askingSince;
    private Instant? waitingSince;

    private protected override bool IsObsolete => !IsNeeded();

    private protected override IEnumerable<FeederCall> Run()
    {
        waitingSince = State.AwaitsPartner ? waitingSince ?? Context.Now : null;
        if (!IsNeeded())
        {
            Context.Partners = [];
            yield return new Pause(IdleMilliseconds, IsNeeded);
            yield break;
        }

        askingSince ??= Context.Now;
        var own = Context.Known!;
        var probes = EtcdMembers.Split(Context.Options.Source).Distinct().Select(url => new ProbeSource { Target = At(url) }).ToList();
        yield return new CallPartners(probes);
        Context.Partners = probes;
        var isStarting = own.State.AwaitsPartner || !Context.HasAskedPartner;
        if ((FindDemotion(own, probes, isStarting) ?? (ReplicaOperation?)FindWait(own.State, probes, isStarting)) is { } command)
        {
            yield return new StoreCall(command);
            yield break;
        }

        if (!Context.HasAskedPartner && !PartnerRules.ListHeard(probes).Any() && Context.Now.Since(askingSince.Value) < AskingMilliseconds)
        {
            yield return new Pause(WaitingIntervalMilliseconds / 2, () => Context.HasAskedPartner);
            yield break;
        }

        Context.HasAskedPartner = true;
        foreach (var call in own.State.AwaitsPartner ? [] : Supersede(own, probes).Concat(RecordStandbys(own, probes)))
        {
            yield return call;
        }

        var isSlow = probes.TrueForAll(probe => probe.Failure is { } failure
            ? failure.NeedsLogin || failure.Condition == ReplicaCondition.SourceIsSelf
            : probe.Result.Kind == SourceKind.Etcd);
        var pause = own.State.AwaitsPartner ? WaitingIntervalMilliseconds : isSlow ? SlowIntervalMilliseconds : IntervalMilliseconds;
        yield return new Pause(pause, () => State.Epoch != own.State.Epoch || State.AwaitsPartner != own.State.AwaitsPartner);
    }

    private protected override IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem) =>
        [new Pause(WaitingIntervalMilliseconds, () => false)];

    private DemoteSource? FindDemotion(ReplicaResult own, List<ProbeSource> probes, bool isStarting) => PartnerRules.ListHeard(probes)
        .Select(other => PartnerRules.FindDemotion(own, Context.ClusterId, other, isStarting, Context.Date))
        .FirstOrDefault(demotion => demotion is not null);

    private SetPartnerWait? FindWait(ReplicaState own, List<ProbeSource> probes, bool isStarting)
    {
        var hasTimeLeft = !(Context.Now.Since(waitingSince ?? Context.Now) >= Context.Options.PartnerWaitMilliseconds);
        var awaitsStandby = hasTimeLeft && PartnerRules.FindSilentStandby(own, probes) is not null;
        var waits = isStarting && (awaitsStandby || PartnerRules.FindWaitingSuccessor(own, probes) is not null);
        return waits == own.AwaitsPartner ? null : new(own.Sequence, waits);
    }

    // The other cluster may not name this one, or may not reach it.
    private IEnumerable<FeederCall> Supersede(ReplicaResult own, List<ProbeSource> probes) =>
        from other in PartnerRules.ListHeard(probes).DistinctBy(it => it.ClusterId)
        let demotion = PartnerRules.FindDemotionOf(other, own.State, Context.ClusterId, Context.Date)
        where demotion is not null
        select new CallPartners([new CommandSource(demotion) { Target = At(other.Urls) }]);

    private IEnumerable<FeederCall> RecordStandbys(ReplicaResult own, List<ProbeSource> probes) =>
        PartnerRules.ListNewRecords(own.State, Context.ClusterId, probes).Select(it => new StoreCall(it));

    private SourceIdentity At(string url) => new(url, ClusterId: 0, Context.ClusterId);

    // Removing the setting ends a wait.
    private bool IsNeeded() =>
        Context.Known is { IsBlank: false, State.IsReplica: false } && (Context.Options.Source.Length > 0 || State.AwaitsPartner);
}
