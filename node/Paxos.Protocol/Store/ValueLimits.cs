namespace Paxos.Protocol.Store;

/// <summary>How a learner holds large values. Learners may differ in all of it.</summary>
public sealed record ValueLimits
{
    /// <summary>Large values in a store from which they are kept apart. Below it, a whole snapshot costs little.</summary>
    public const long ApartBytesDefault = 32 << 20;

    /// <summary>What one read or batch loads beforehand at most. It is more than the answer of any single command.</summary>
    public const int LoadedBytesMax = 16 << 20;

    /// <summary>The learner proposes to keep large values apart when the store has more of them than this.</summary>
    public long ApartBytes { get; init; } = ApartBytesDefault;

    /// <summary>The most memory for values that are in files too. It is less where the index leaves less.</summary>
    public long CacheBytes { get; init; } = long.MaxValue;

    /// <summary>The values that may wait for the disk, beyond which no batch is applied; as much again for those that are read.</summary>
    public long QueueBytes { get; init; } = 64 << 20;

    /// <summary>The size of a value file.</summary>
    public int FileBytes { get; init; } = 64 << 20;

    /// <summary>The shortest time between two snapshots that are made only to free value files.</summary>
    public int ReleaseMilliseconds { get; init; } = 5_000;

    /// <summary>The time in which all values are read once, to find damage before a caller does: a day.</summary>
    public int ScrubMilliseconds { get; init; } = 86_400_000;

    /// <summary>The bytes of replaced values that stay cached: more than a watch is behind while its caller reads.</summary>
    public long ReplacedBytes { get; init; } = 16 << 20;
}
