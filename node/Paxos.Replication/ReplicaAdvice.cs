namespace Paxos.Replication;

/// <summary>A step that a replica's status advises. The names are public, in <c>paxosctl replica status -w json</c>.</summary>
public enum ReplicaAdvice
{
    /// <summary>Check the source, the network and the setting <c>replica-of</c>.</summary>
    ReachSource,

    /// <summary>Correct the certificates, the password or the user's role.</summary>
    GiveLogin,

    /// <summary>Only if the source has the data that is needed.</summary>
    Reinitialize,

    /// <summary>Like <see cref="Reinitialize"/>, but the replica can be promoted meanwhile.</summary>
    Resynchronize,

    Promote,
    UndoFence,

    /// <summary>Only if the source is lost, or has the worse data.</summary>
    ForcePromote,

    /// <summary>Promote the source by force, if it was this cluster's standby.</summary>
    PromoteSource,

    /// <summary>Only if the source is lost: remove it from the settings, and restore a backup.</summary>
    Restore,

    /// <summary>Only if the primary's partner is gone for good: run <c>replica forget</c> at the primary.</summary>
    Forget,

    /// <summary>Only if etcd is not to replace this cluster after all.</summary>
    UndoRetirement,
}
