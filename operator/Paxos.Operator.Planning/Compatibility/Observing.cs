using System.Runtime.CompilerServices;

namespace Paxos.Operator.Planning.Observing;

public sealed partial class ClusterView
{
    [Obsolete("Use LastDisruptedAt.")]
    public DateTimeOffset RolledAt => LastDisruptedAt;
}

public sealed partial record NodeReport
{
    public sealed partial record AcceptorReport
    {
        [Obsolete("Use the constructor with DiskFullInSeconds.")]
        [OverloadResolutionPriority(-1)]
        public AcceptorReport(string DiskId, string DiskState, long TrimmedTo)
            : this(DiskId, DiskState, TrimmedTo, DiskFullInSeconds: null)
        {
        }

        [Obsolete("Use the properties.")]
        public void Deconstruct(out string DiskId, out string DiskState, out long TrimmedTo)
        {
            DiskId = this.DiskId;
            DiskState = this.DiskState;
            TrimmedTo = this.TrimmedTo;
        }
    }

    public sealed partial record LearnerReport
    {
        [Obsolete("Use the constructor with Quotas.")]
        [OverloadResolutionPriority(-1)]
        public LearnerReport(string DiskId, long AppliedTo, long SnapshotSlot)
            : this(DiskId, AppliedTo, SnapshotSlot, Quotas: null)
        {
        }

        [Obsolete("Use the properties.")]
        public void Deconstruct(out string DiskId, out long AppliedTo, out long SnapshotSlot)
        {
            DiskId = this.DiskId;
            AppliedTo = this.AppliedTo;
            SnapshotSlot = this.SnapshotSlot;
        }
    }
}
