using Paxos.Protocol.Log;

namespace Paxos.Protocol.Roles;

public sealed partial class Learner
{
    [Obsolete("Use WantsValueSeparation.")]
    public bool WantsValuesApart => WantsValueSeparation;

    [Obsolete("Use IsRestorePending.")]
    public bool IsBeginning => IsRestorePending;

    [Obsolete("Use IntactSnapshotAt.")]
    public Slot WholeSnapshotAt => IntactSnapshotAt;

    [Obsolete("Use MayProposeValueSeparation and ForcesLowDiskMode.")]
    public void SetSurroundings(bool mayKeepValuesApart, bool isDiskShort)
    {
        MayProposeValueSeparation = mayKeepValuesApart;
        ForcesLowDiskMode = isDiskShort;
    }
}
