using Paxos.Primitives;

namespace Paxos.Store.Capacity;

/// <summary>
/// The largest store that the learners (its replicas) can hold. Disk limits its total size. Memory limits its size excluding separated
/// values: the large values that are kept in value files.
/// </summary>
/// <param name="Memory">Null while no learner reports it.</param>
/// <param name="Disk">Null if no disk limit is known.</param>
/// <param name="ClientNodes">The number of nodes that accept writes. They divide the free capacity among themselves.</param>
public sealed record StoreCapacity(SizeLimit? Memory, SizeLimit? Disk, int ClientNodes)
{
    // How long the memory limit of a stopped learner still applies. A restarting learner must apply what is written meanwhile. But a
    // learner that was removed for being too small must not limit the store for the 24 hours that gossip remembers it.
    private const long AwayMillisecondsMax = 5 * 60_000;

    /// <summary>The capacity before any node has reported.</summary>
    public static StoreCapacity Unknown { get; } = new(null, null, 1);

    /// <summary>The size at which the learners' disks are expected to stop writes; null if they do not tell.</summary>
    public long? DiskForecastBytes { get; init; }

    /// <summary>
    /// Uses the smallest memory and the median disk of the running learners, because one full disk must not stop the others.
    /// </summary>
    public static StoreCapacity Of(IReadOnlyList<CapacityReport> reports)
    {
        var running = reports.Where(report => report.AwayMilliseconds is null).ToList();
        var learners = running.Where(report => report.Roles.Has(Role.Learner)).OrderBy(it => it.DiskBytes ?? long.MaxValue).ToList();
        var memoryLimits =
            reports.Where(report => report.AwayMilliseconds is null or < AwayMillisecondsMax).Select(report => report.Memory);
        var medianLearner = learners.ElementAtOrDefault(learners.Count / 2);
        return new(
            memoryLimits.OfType<SizeLimit>().MinBy(memory => memory.Bytes),
            medianLearner?.DiskBytes is { } bytes ? new(LimitKind.LearnerDisk, medianLearner.Node, bytes) : null,
            Math.Max(1, running.Count(report => report.Roles.Has(Role.Client))))
        {
            DiskForecastBytes = learners.Select(it => it.DiskForecastBytes).OrderBy(it => it ?? long.MaxValue)
                .ElementAtOrDefault(learners.Count / 2),
        };
    }

    /// <summary>
    /// Estimates the total store size at which <paramref name="memoryBytes"/> is used up, at the current share of separated values.
    /// </summary>
    public static long Project(long memoryBytes, StoreSize size) => size.SeparatedBytes > 0
        ? (long)Math.Min((double)memoryBytes * size.Bytes / Math.Max(1, size.IndexBytes), 1L << 60)
        : memoryBytes;

    /// <summary>Applies <see cref="Project"/> to the smallest learner's memory.</summary>
    public SizeLimit? ProjectMemory(StoreSize size) => Memory is null ? null : Memory with { Bytes = Project(Memory.Bytes, size) };
}

/// <summary>The result of a size check of the store.</summary>
/// <param name="SeparatedBytes">The part of <paramref name="Bytes"/> that is in value files.</param>
/// <param name="HasAlarm">Whether the alarm NOSPACE is active.</param>
public readonly record struct StoreSize(long Bytes, long SeparatedBytes = 0, bool HasAlarm = false)
{
    /// <summary>The part that takes memory.</summary>
    public long IndexBytes => Bytes - SeparatedBytes;
}

/// <summary>The size at which writes stop: the quota, or less where the learners have no memory or disk for it.</summary>
/// <param name="QuotaBytes">The configured quota; 0 for none.</param>
/// <param name="Memory">From <see cref="StoreCapacity.ProjectMemory"/>.</param>
/// <param name="DiskBytes">From <see cref="StoreCapacity.DiskForecastBytes"/>.</param>
public sealed record EffectiveQuota(long QuotaBytes, SizeLimit? Memory, long? DiskBytes = null)
{
    /// <summary>The effective limit; 0 for none.</summary>
    public long Bytes => IsDisk ? DiskBytes!.Value : WithoutDisk;

    /// <summary>Whether the disk runs out first.</summary>
    public bool IsDisk => DiskBytes > 0 && (WithoutDisk == 0 || DiskBytes < WithoutDisk);

    /// <summary>Whether memory runs out before the quota is reached.</summary>
    public bool IsMemory => Memory is not null && (QuotaBytes == 0 || Memory.Bytes < QuotaBytes);

    /// <summary>What sets <see cref="Bytes"/>, as a metric's label.</summary>
    public string Source => (IsDisk, IsMemory) switch
    {
        (true, _) => "Disk",
        (_, true) => "Memory",
        _ => "Quota",
    };

    /// <summary>A warning if the quota cannot be reached; otherwise null.</summary>
    public string? Warning => IsMemory && QuotaBytes > 0
        ? $"At the current value sizes, the store refuses writes before the quota of {QuotaBytes >> 20} MiB is reached: "
            + $"{Memory!.Describe()}. Or lower quota-mebibytes to that size."
        : null;

    private long WithoutDisk => IsMemory ? Memory!.Bytes : QuotaBytes;
}
