namespace Paxos.Store;

/// <summary>
/// A learner's settings for key-value separation, which stores large values apart from the keys, in value files. They may differ between
/// learners.
/// </summary>
public sealed record ValueLimits
{
    /// <summary>The default of <see cref="SeparationThresholdBytes"/>. Below it, a snapshot that includes all values is cheap.</summary>
    public const long SeparationThresholdBytesDefault = 32 << 20;

    /// <summary>
    /// The maximum bytes of values prefetched from disk for one read or batch of commands. It exceeds the response of any single command.
    /// </summary>
    public const int LoadedBytesMax = 16 << 20;

    /// <summary>The learner proposes key-value separation when the store's large values exceed this total size.</summary>
    public long SeparationThresholdBytes { get; init; } = SeparationThresholdBytesDefault;

    /// <summary>The maximum size of the value cache. The cache is smaller if the index leaves less memory.</summary>
    public long CacheBytes { get; init; } = long.MaxValue;

    /// <summary>
    /// The size of the write queue, beyond which the learner pauses applying commands. The same limit applies to reads in flight.
    /// </summary>
    public long QueueBytes { get; init; } = 64 << 20;

    /// <summary>The size of a value file.</summary>
    public int FileBytes { get; init; } = 64 << 20;

    /// <summary>
    /// The shortest time between two snapshots that are taken only so that value files which the previous snapshot references can be
    /// deleted.
    /// </summary>
    public int ReleaseMilliseconds { get; init; } = 5_000;

    /// <summary>The time in which all values are read once, to find damage before a caller does: a day.</summary>
    public int ScrubMilliseconds { get; init; } = 86_400_000;

    /// <summary>How many bytes of overwritten values stay cached at most, for watches that lag slightly.</summary>
    public long ReplacedBytes { get; init; } = 16 << 20;
}
