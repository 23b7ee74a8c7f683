namespace Paxos.Protocol.FlowControl;

/// <summary>What the learners hold. Memory limits the store without the values in files, and disks limit all of it.</summary>
/// <param name="Memory">Null while no learner reports it.</param>
/// <param name="Disk">Likewise.</param>
/// <param name="ClientNodes">How many nodes take writes, each with a credit of its own.</param>
public sealed record StoreCapacity(SizeLimit? Memory, SizeLimit? Disk, int ClientNodes)
{
    // A learner counts while it restarts, because it will read what is written meanwhile. One that was taken out for being too small must
    // not hold the others back for the day that gossip remembers it.
    private const long AwayMillisecondsMax = 5 * 60_000;

    /// <summary>Before any report.</summary>
    public static StoreCapacity Unknown { get; } = new(null, null, 1);

    /// <summary>The least memory, and the disk that half of the running learners have: one full disk must not stop the others.</summary>
    public static StoreCapacity Of(IReadOnlyList<CapacityReport> reports)
    {
        var running = reports.Where(report => report.AwayMilliseconds is null).ToList();
        var learners = running.Where(report => report.Roles.Has(Role.Learner)).OrderBy(it => it.DiskBytes ?? long.MaxValue).ToList();
        var memories = reports.Where(report => report.AwayMilliseconds is null or < AwayMillisecondsMax).Select(report => report.Memory);
        var median = learners.ElementAtOrDefault(learners.Count / 2);
        return new(
            memories.OfType<SizeLimit>().MinBy(memory => memory.Bytes),
            median?.DiskBytes is { } bytes ? new(LimitKind.LearnerDisk, median.Node, bytes) : null,
            Math.Max(1, running.Count(report => report.Roles.Has(Role.Client))));
    }

    /// <summary>How large a store a memory holds if the store grows with values like those that it has.</summary>
    public static long Project(long memoryBytes, StoreSize size) => size.ApartBytes > 0
        ? (long)Math.Min((double)memoryBytes * size.Bytes / Math.Max(1, size.IndexBytes), 1L << 60)
        : memoryBytes;

    /// <summary>The same for the least memory.</summary>
    public SizeLimit? ProjectMemory(StoreSize size) => Memory is null ? null : Memory with { Bytes = Project(Memory.Bytes, size) };
}

/// <summary>What a check of the store has found.</summary>
/// <param name="ApartBytes">The part of <paramref name="Bytes"/> that is in value files.</param>
/// <param name="HasAlarm">Whether the alarm NOSPACE stands.</param>
public readonly record struct StoreSize(long Bytes, long ApartBytes = 0, bool HasAlarm = false)
{
    /// <summary>The part that takes memory.</summary>
    public long IndexBytes => Bytes - ApartBytes;
}

/// <summary>The size that compaction keeps the store below: the quota, or less where a learner has no memory for it.</summary>
/// <param name="QuotaBytes">0: none.</param>
/// <param name="Memory">From <see cref="StoreCapacity.ProjectMemory"/>.</param>
public sealed record EffectiveQuota(long QuotaBytes, SizeLimit? Memory)
{
    /// <summary>0: no limit.</summary>
    public long Bytes => IsMemory ? Memory!.Bytes : QuotaBytes;

    /// <summary>Whether memory ends before the quota does.</summary>
    public bool IsMemory => Memory is not null && (QuotaBytes == 0 || Memory.Bytes < QuotaBytes);

    /// <summary>A sentence for a quota that cannot be reached; null if it can.</summary>
    public string? Warning => IsMemory && QuotaBytes > 0
        ? $"Unless its values become larger, the store refuses writes before the quota of {QuotaBytes >> 20} MiB is reached: "
            + $"{Memory!.Describe()}. Or lower quota-mebibytes."
        : null;
}
