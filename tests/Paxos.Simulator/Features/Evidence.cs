namespace Paxos.Simulator.Features;

/// <summary>Which features had an effect in a run. A switch proves nothing: faults may keep a cluster from ever using a feature.</summary>
internal static class Evidence
{
    private static readonly (Feature Feature, Func<Counters, bool> IsShown)[] Rules =
    [
        (Feature.Faults, it => it.Crashes > 0 && it.Dropped + it.Duplicated + it.Held > 0),
        (Feature.AcceptorChanges, it => it.AcceptorChanges > 0),
        (Feature.Users, it => it.UsersAllowed > 0 && it.UsersDenied > 0),
        (Feature.Views, it => it.Slices > 0),
        (Feature.Quotas, it => it.QuotaRefusals > 0),
        (Feature.ValueFiles, it => it.ValuesRead > 0),
        (Feature.Distance, it => it.EarlySlots > 0),
        (Feature.OldClock, it => it.OldWrites > 0),
        (Feature.Slowness, it => it.SlowWrites > 0),
        (Feature.Leases, it => it.LeasesEnded + it.LeasesJudged > 0),
        (Feature.Watches, it => it.Changes + it.EventsJudged > 0),
        (Feature.Compaction, it => it.Compactions > 0),
        (Feature.Archive, it => it.Restores > 0),
        (Feature.Standby, it => it.ReplicatedRevisions > 0),
        (Feature.Switchover, it => it.Switchovers > 0),
        (Feature.TwoVersions, it => it.TwoVersionSteps + it.Downgrades > 0),
    ];

    /// <summary>The features that the counters of one run show.</summary>
    public static Feature Of(Counters counters) =>
        Rules.Where(rule => rule.IsShown(counters)).Aggregate(Feature.None, (sum, rule) => sum | rule.Feature);
}
