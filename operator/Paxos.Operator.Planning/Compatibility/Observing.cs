namespace Paxos.Operator.Planning.Observing;

public sealed partial class ClusterView
{
    [Obsolete("Use LastDisruptedAt.")]
    public DateTimeOffset RolledAt => LastDisruptedAt;
}
