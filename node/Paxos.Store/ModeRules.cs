using Paxos.Primitives.Modes;

namespace Paxos.Store;

/// <summary>What a mode allows; see modes.md. Learners refuse commands by it, so a released row must not change.</summary>
/// <param name="AcceptsWrites">Whether applications may write, and leases expire.</param>
/// <param name="ServesReads">Whether applications may read and watch.</param>
/// <param name="IsRestorable">Whether a backup of this state can be restored, and the state rescued or promoted.</param>
public readonly record struct ModeRules(bool AcceptsWrites, bool ServesReads, UserOwner Users, bool IsRestorable)
{
#pragma warning disable CS8524 // Without a default arm, the compiler reports a new mode or stage that has no row.
    public static ModeRules Of(ClusterMode mode) => mode switch
    {
        ClusterMode.Waiting => new(AcceptsWrites: false, ServesReads: false, UserOwner.Nobody, IsRestorable: false),
        ClusterMode.Restoring => new(AcceptsWrites: false, ServesReads: false, UserOwner.Nobody, IsRestorable: false),
        ClusterMode.Copying => new(AcceptsWrites: false, ServesReads: false, UserOwner.Source, IsRestorable: false),
        ClusterMode.Standby => new(AcceptsWrites: false, ServesReads: true, UserOwner.Source, IsRestorable: true),
        ClusterMode.Switching => new(AcceptsWrites: false, ServesReads: true, UserOwner.Source, IsRestorable: true),
        ClusterMode.Primary => new(AcceptsWrites: true, ServesReads: true, UserOwner.Cluster, IsRestorable: true),
        ClusterMode.Superseded => new(AcceptsWrites: false, ServesReads: true, UserOwner.Cluster, IsRestorable: true),
        ClusterMode.AwaitingPartner => new(AcceptsWrites: false, ServesReads: true, UserOwner.Cluster, IsRestorable: true),
    };

    /// <summary>The mode of a store that has started.</summary>
    public static ClusterMode ModeOf(ReplicaState state) => state.Stage switch
    {
        ReplicaStage.Primary when state.IsRetired => ClusterMode.Superseded,
        ReplicaStage.Primary => state.AwaitsPartner ? ClusterMode.AwaitingPartner : ClusterMode.Primary,
        ReplicaStage.Copying or ReplicaStage.Replaying => ClusterMode.Copying,
        ReplicaStage.Streaming or ReplicaStage.Checking when state.IsDemotedByFailover => ClusterMode.Superseded,
        ReplicaStage.Streaming => state.Report.AwaitsPromotion ? ClusterMode.Switching : ClusterMode.Standby,
        ReplicaStage.Checking or ReplicaStage.Fencing or ReplicaStage.Fenced or ReplicaStage.Unfencing => ClusterMode.Switching,
    };

    /// <summary>The mode at a client node. With <c>replica-of</c> a blank store waits, and an exercise is no primary.</summary>
    /// <param name="known">Null while the node has not read the store.</param>
    public static ClusterMode ModeOf(ReplicaResult? known, bool hasSetting) => known switch
    {
        null or { IsBlank: true } => hasSetting ? ClusterMode.Waiting : ClusterMode.Primary,
        { State.IsDetached: true } when hasSetting => ClusterMode.AwaitingPartner,
        _ => known.State.Mode,
    };

    /// <summary>Whether a store without authentication is meant to be open (rule U4 in protocol.md).</summary>
    public static bool KnowsRights(ClusterMode mode, ReplicaState state) => Of(mode).Users switch
    {
        UserOwner.Nobody => false,
        UserOwner.Source => (mode != ClusterMode.Copying || state.Users.At != 0) && state.Report.Problem is not { NeedsLogin: true },
        UserOwner.Cluster => true,
    };
#pragma warning restore CS8524
}
