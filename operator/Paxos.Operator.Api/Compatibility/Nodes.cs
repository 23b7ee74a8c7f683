using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Nodes;

public static partial class NodeNames
{
    [Obsolete("Use PodRoleOf.")]
    public static string HolderOf(ClusterSpec spec, string role) => PodRoleOf(spec, role);
}
