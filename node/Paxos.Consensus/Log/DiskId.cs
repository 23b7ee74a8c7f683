namespace Paxos.Consensus.Log;

/// <summary>
/// The identity of an acceptor's or learner's disk: 128 random bits, made durable before any message contains them. Quorums are counted by
/// it, never by a name or an address, so a replaced disk is a new acceptor.
/// </summary>
public readonly record struct DiskId(ulong High, ulong Low) : IComparable<DiskId>
{
    /// <summary>No disk.</summary>
    public static DiskId None => default;

    /// <inheritdoc/>
    public int CompareTo(DiskId other) => (High, Low).CompareTo((other.High, other.Low));

    /// <summary>32 hexadecimal digits.</summary>
    public override string ToString() => $"{High:x16}{Low:x16}";
}

/// <summary>The state of an acceptor's disk in cluster formation. It never moves back.</summary>
public enum DiskState
{
    /// <summary>It has an identity, but no configuration.</summary>
    Blank = 1,

    /// <summary>It has recorded a configuration that contains it, and does not vote yet.</summary>
    Recorded = 2,

    /// <summary>Every acceptor of the configuration has recorded it, so this one promises and votes.</summary>
    Active = 3,
}
