using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

public sealed partial class Feeder
{
    [Obsolete("The node refuses requests by the cluster's mode.")]
    public bool HoldsWrites => Mode == ClusterMode.Waiting;
}
