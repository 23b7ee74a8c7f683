using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

public sealed partial class Feeder
{
    [Obsolete("The node refuses requests by the cluster's mode.")]
    public bool HoldsWrites => Mode == ClusterMode.Waiting;
}

public static partial class ReplicaPlans
{
    [Obsolete("The node also asks the source, and considers when the fence was last seen.")]
    public static ReplicaPlan Promote(ReplicaResult known, IReadOnlyList<string> respondingMembers, bool isForced) =>
        PromotionPlans.Promote(known, new(isForced), new(Probe: null, respondingMembers, known.State.Report.LagMilliseconds));
}
