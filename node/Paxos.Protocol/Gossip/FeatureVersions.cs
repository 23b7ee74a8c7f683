namespace Paxos.Protocol.Gossip;

/// <summary>
/// The first version that has each feature. During a rolling upgrade, a feature stays off while gossip reports an older member.
/// </summary>
public static class FeatureVersions
{
    /// <summary>Changes of the set of acceptors.</summary>
    public static readonly Version Reconfiguration = new(0, 3, 0);

    /// <summary>Keys, values and transactions up to etcd's limits.</summary>
    public static readonly Version FullLimits = new(0, 3, 0);

    /// <summary>Users, roles and permissions.</summary>
    public static readonly Version Users = new(0, 4, 0);

    /// <summary>Quotas for key prefixes.</summary>
    public static readonly Version Quotas = new(0, 5, 0);

    /// <summary>Large values in value files.</summary>
    public static readonly Version KeyValueSeparation = new(0, 5, 0);

    /// <summary>The archive's uploader and progress in the log.</summary>
    public static readonly Version ArchiveNotes = new(0, 6, 0);

    /// <summary>The votes that a leader forwards to learners.</summary>
    public static readonly Version VoteForwarding = new(0, 6, 0);

    /// <summary>The messages that move the leadership to a nearer proposer.</summary>
    public static readonly Version LeaderPlacement = new(0, 6, 0);
}
