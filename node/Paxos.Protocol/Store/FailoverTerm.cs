namespace Paxos.Protocol.Store;

/// <summary>
/// A fence raises the term by one, whereas a failover raises it to its bumped revision, rounded down. So an old primary sees by its
/// standby's term that it was replaced.
/// </summary>
internal static class FailoverTerm
{
    /// <summary>The bits of a term that count the fences since the last failover.</summary>
    public const long FenceMask = (1 << 20) - 1;

    /// <summary>The term of a failover to this revision, or of the last failover before this term; 0 for none.</summary>
    public static long Below(long number) => number & ~FenceMask;
}
