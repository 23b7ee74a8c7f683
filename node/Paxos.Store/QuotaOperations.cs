namespace Paxos.Store;

/// <summary>
/// A size limit for the live keys under a prefix, excluding their history. Bytes are counted as for the size of the store.
/// </summary>
/// <param name="BytesMax">Above 0; in a <see cref="SetQuotaOperation"/>, 0 removes the quota.</param>
public sealed record PrefixQuota(ReadOnlyMemory<byte> Prefix, long BytesMax)
{
    /// <summary>The maximum number of quotas in a store, so that a list of all fits into a message.</summary>
    public const int CountMax = 1_024;

    /// <summary>The longest prefix.</summary>
    public const int PrefixBytesMax = 256;

    /// <summary>The largest limit, so that no sum overflows.</summary>
    public const long LimitMax = 1L << 50;

    /// <summary>
    /// Whether the operator manages it: it is declared in a PaxosCluster resource, and removed when no longer listed there.
    /// </summary>
    public bool IsManaged { get; init; }
}

/// <summary>A quota with the bytes that its keys take.</summary>
public sealed record QuotaUse(PrefixQuota Quota, long Bytes);

/// <summary>Sets, changes or removes a quota, without raising the revision.</summary>
public sealed record SetQuotaOperation(PrefixQuota Quota) : Operation;

/// <summary>Lists the quotas of those prefixes that the caller may read entirely.</summary>
public sealed record QuotasOperation : Operation;

/// <summary>Quotas, sorted by prefix. After a <see cref="SetQuotaOperation"/> it has only the quota that was set, or none.</summary>
public sealed record QuotasResult(long Revision, IReadOnlyList<QuotaUse> Quotas) : OperationResult;
