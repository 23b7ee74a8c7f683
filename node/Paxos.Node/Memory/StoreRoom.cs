namespace Paxos.Node.Memory;

/// <summary>How large a store the memory of a learner holds. Learners report it by gossip, and client nodes keep to the least.</summary>
/// <param name="Bytes">Whole mebibytes, as the quota counts them.</param>
/// <param name="Source">Where that learner's limit comes from.</param>
internal sealed record StoreRoom(string Learner, long Bytes, MemorySource Source)
{
    /// <summary>Whether it is the learner's disk that ends there, and not its memory.</summary>
    public bool IsDisk { get; init; }

    /// <summary>The limit and what raises it, as a part of a sentence.</summary>
    public string Describe() => IsDisk
        ? $"the disk of {Learner} is nearly full; delete keys and compact old revisions, or enlarge it"
        : $"the memory of {Learner} holds a store of {Bytes >> 20} MiB; for more, raise {MemoryLimit.NameOf(Source)}";
}

/// <summary>The rooms of the learners. Memory limits the store without the values that are kept apart, and disks all of it.</summary>
internal sealed record StoreRooms(StoreRoom? Memory, StoreRoom? Disk)
{
    public static StoreRooms Unknown { get; } = new(null, null);

    /// <summary>How large a store the memory holds if that grows with values like those that it has.</summary>
    public static long Project(long roomBytes, long storeBytes, long apartBytes) =>
        apartBytes > 0 ? (long)Math.Min((double)roomBytes * storeBytes / Math.Max(1, storeBytes - apartBytes), 1L << 60) : roomBytes;

    /// <summary>The same for the least memory.</summary>
    public StoreRoom? Project(long storeBytes, long apartBytes) =>
        Memory is null ? null : Memory with { Bytes = Project(Memory.Bytes, storeBytes, apartBytes) };

    /// <summary>The room that has the least left, whatever is written next, with the bytes that count against it.</summary>
    public (StoreRoom? Room, long Bytes) FindTightest(long storeBytes, long apartBytes) =>
        Disk is null || Memory?.Bytes + apartBytes <= Disk.Bytes ? (Memory, storeBytes - apartBytes) : (Disk, storeBytes);
}

/// <summary>The size beyond which writes are refused: the quota, or less where a learner has no room for it.</summary>
/// <param name="QuotaBytes">0: none.</param>
internal sealed record StoreLimit(long QuotaBytes, StoreRoom? Room)
{
    /// <summary>0: no limit.</summary>
    public long Bytes => IsMemory ? Room!.Bytes : QuotaBytes;

    /// <summary>Whether memory ends before the quota does.</summary>
    public bool IsMemory => Room is not null && (QuotaBytes == 0 || Room.Bytes < QuotaBytes);

    /// <summary>A sentence for a quota that cannot be reached; null if it can.</summary>
    public string? Warning => IsMemory && QuotaBytes > 0
        ? $"Unless its values become larger, the store refuses writes before the quota of {QuotaBytes >> 20} MiB is reached: "
            + $"{Room!.Describe()}. Or lower quota-mebibytes."
        : null;

    /// <summary>The limit and what raises it, as a part of a sentence.</summary>
    public string Describe() => IsMemory ? Room!.Describe() : $"the quota is {QuotaBytes >> 10} KiB; for more, raise quota-mebibytes";
}
