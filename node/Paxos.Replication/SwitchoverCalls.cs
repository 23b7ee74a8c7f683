namespace Paxos.Replication;

/// <summary>Asks each URL whether a member of etcd runs there. It needs no quorum, and does not fail.</summary>
/// <param name="AwaitsStop">Whether to keep a stream open to each, because etcd refuses connections seconds before it has stopped.</param>
public sealed record CheckMembers(IReadOnlyList<string> Urls, bool AwaitsStop = false) : SourceCall<IReadOnlyList<MemberFinding>>
{
    /// <summary>Whether a member is asked for its id even if a stream shows that it runs.</summary>
    public bool NeedsIds { get; init; }
}

/// <summary>Asks a source of this store to call this cluster. The result says why it cannot, and is empty if it can.</summary>
public sealed record CheckWayBack(string OwnUrls) : SourceCall<string>
{
    /// <summary>Whether the source has no source in its settings, and so would start as a primary after a loss of its disks.</summary>
    public bool LacksSetting { get; set; }

    /// <inheritdoc cref="Feeder.RestoresItself"/>
    public bool RestoresItself { get; set; }
}

/// <summary>A voter or learner of etcd, with its advertised client URLs.</summary>
public sealed record SourceMember(ulong Id, IReadOnlyList<string> Urls);

/// <param name="MemberId">0 if the member has not told it.</param>
public sealed record MemberFinding(string Url, MemberState State, ulong MemberId = 0);

public enum MemberState
{
    Running,

    /// <summary>Its host refuses connections.</summary>
    Stopped,

    /// <summary>Nothing responds, or something else does.</summary>
    Silent,
}
