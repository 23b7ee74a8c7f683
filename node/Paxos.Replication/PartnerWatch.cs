using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>On every client node of a primary: calls each URL of <c>replica-of</c>, and applies <see cref="PairRules"/>.</summary>
internal sealed class PartnerWatch(FeederContext context) : FeederRoutine(context)
{
    private const long IntervalMilliseconds = 2_000;
    private const long WaitingIntervalMilliseconds = 250;

    // An etcd succeeds nobody, and each new login costs a password hash.
    private const long SlowIntervalMilliseconds = 20_000;

    private protected override bool IsObsolete => !IsNeeded();

    // Without the setting, a promoted cluster still calls its former source, which may have no way to call it.
    private (string Urls, ulong ClusterId) Target => Context.HasSetting
        ? (Context.Options.Source, 0)
        : (State.Partner?.ClusterId == State.SourceId ? State.Source : "", State.SourceId);

    private protected override IEnumerable<FeederCall> Run()
    {
        if (!IsNeeded())
        {
            Context.Probes = [];
            yield return new Pause(IdleMilliseconds, IsNeeded);
            yield break;
        }

        var before = Context.Self;
        var (urls, clusterId) = Target;
        var probes = EtcdMembers.Split(urls).Distinct().Select(url => new ProbeSource { Target = At(url, clusterId) }).ToList();
        yield return new CallPartners(probes);
        Context.Probes = probes;
        foreach (var other in Context.Reached.DistinctBy(it => it.ClusterId).ToList())
        {
            Context.Hear(other.ClusterId);
            foreach (var call in Meet(before, other))
            {
                yield return call;
            }
        }

        // A cluster that knows no partner waits for none that is silent. One that knows its partner has logged a wait instead.
        Context.HasAskedPartner |= !Context.IsPaired;
        var isSlow = probes.TrueForAll(probe => probe.Failure is { } failure
            ? failure.NeedsLogin || failure.Condition == ReplicaCondition.SourceIsSelf
            : probe.Result.Kind == SourceKind.Etcd);
        var pause = Context.HoldsRequests ? WaitingIntervalMilliseconds : isSlow ? SlowIntervalMilliseconds : IntervalMilliseconds;
        yield return new Pause(pause, () => State.Sequence != before.Replica.Sequence);
    }

    private protected override IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem) =>
        [new Pause(IntervalMilliseconds, () => false)];

    private IEnumerable<FeederCall> Meet(SourceProbe before, SourceProbe other)
    {
        if (PairRules.Decide(before, other, Context.Date) is { } own)
        {
            yield return new StoreCall(own);
        }
        else if (PairRules.Decide(other, Context.Self, Context.Date) is { } theirs)
        {
            // This cluster's term only rises, so the command needs no newer state of it.
            yield return new CallPartners([new CommandSource(theirs) { Target = At(other.Urls, other.ClusterId) }]);
            Context.Probes = [];
        }
    }

    private SourceIdentity At(string url, ulong clusterId) => new(url, clusterId, Context.ClusterId);

    private bool IsNeeded() => Context.Known is { IsBlank: false, State.IsReplica: false } && Target.Urls.Length > 0;
}
