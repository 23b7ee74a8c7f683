namespace Paxos.Node.Memory;

/// <summary>How large a store the memory of a learner holds. Learners report it by gossip, and client nodes keep to the least.</summary>
/// <param name="Bytes">Whole mebibytes, as the quota counts them.</param>
/// <param name="Source">Where that learner's limit comes from.</param>
internal sealed record StoreRoom(string Learner, long Bytes, MemorySource Source)
{
    /// <summary>The limit and what raises it, as a part of a sentence.</summary>
    public string Describe() => $"the memory of {Learner} holds a store of {Bytes >> 20} MiB; for more, raise {MemoryLimit.NameOf(Source)}";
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
        ? $"Writes are refused before the quota of {QuotaBytes >> 20} MiB is reached: {Room!.Describe()}. Or lower quota-mebibytes."
        : null;

    /// <summary>The limit and what raises it, as a part of a sentence.</summary>
    public string Describe() => IsMemory ? Room!.Describe() : $"the quota is {QuotaBytes >> 10} KiB; for more, raise quota-mebibytes";
}
