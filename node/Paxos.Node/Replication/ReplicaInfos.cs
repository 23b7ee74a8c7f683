using Paxos.Node.Protos;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication;

/// <summary>Translates what a feeder knows into the status of replica.proto.</summary>
internal static class ReplicaInfos
{
    public static ReplicaInfo Describe(Feeder feeder, string configuredSource, ulong ownId)
    {
        var known = feeder.Known!;
        var health = feeder.Health;
        var mode = feeder.Mode;

        // The API has no stage before the copy.
        known = mode == ClusterMode.Waiting ? known with { State = known.State with { Stage = ReplicaStage.Copying } } : known;
        var state = known.State;
        return new ReplicaInfo
        {
            Stage = (ReplicaInfo.Types.Stage)state.Stage,
            State = health.Condition.ToString(),
            Healthy = health.IsHealthy,
            Sentence = health.Sentence,
            Advice = { feeder.Advice.Select(step => step.ToString()) },
            Source = state.Source.Length > 0 ? state.Source : configuredSource,
            SourceClusterId = state.SourceId,
            SourceIsEtcd = state is { SourceId: not 0, Report.Kind: SourceKind.Etcd },
            Revision = known.Revision,
            SourceRevision = state is { IsReplica: true, SourceId: not 0 } ? Math.Max(known.Revision, state.Report.SourceRevision) : 0,
            Keys = known.Keys,
            LagMilliseconds = health.LagMilliseconds,
            ComparedUnixMilliseconds = state.Report.Compared.At,
            ComparedRevision = state.Report.Compared.Revision,
            ComparedKeys = state.Report.Compared.Keys,
            ComparingKeys = state.Report.ComparingKeys,
            Resynchronizing = feeder.IsResynchronizing,
            Feeder = state.Feeder,
            FenceFailure = state.FenceFailure,
            FenceBlocker = ReplicaPlans.Fence(known, health, source: null, ownId, ownUrls: "").Blocker,
            PromotionBlocker = PromotionPlans.Promote(known, new(IsForced: false), feeder.ToEvidence(probe: null, [])).Blocker,
            CurrentUnixMilliseconds = mode is ClusterMode.Standby or ClusterMode.Switching ? state.Report.CurrentAt : 0,
            FenceMillisecondsLeft = feeder.FenceMillisecondsLeft,
            EtcdMembers = { state.HoldsFence ? EtcdMembers.Split(state.Report.Members) : [] },
            ClusterId = ownId,
            Partner = state.Partner?.ToString() ?? "",
            PartnerClusterId = state.Partner?.ClusterId ?? 0,
            Retired = state.IsRetired,
            Promotions = { state.History.Entries.Select(Describe) },
        };
    }

    private static PromotionInfo Describe(Promotion promotion) => new()
    {
        Lineage = promotion.Lineage,
        Term = promotion.Term,
        Kind = promotion.Kind.ToString(),
        ClusterId = promotion.ClusterId,
        PreviousRevision = promotion.PreviousRevision,
        FirstRevision = promotion.FirstRevision,
        UnixMilliseconds = promotion.Date,
    };
}
