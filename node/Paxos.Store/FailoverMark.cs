namespace Paxos.Store;

/// <summary>
/// How a primary without a history of promotions learns of a failover: its standby raises <see cref="ReplicaState.Term"/> to the new
/// revision without its low bits, which count fences. A primary has no history until a standby has made itself known to it.
/// </summary>
public static class FailoverMark
{
    private const long FenceCountMask = (1 << 20) - 1;

    /// <summary>The mark in a revision or a term; 0 for none.</summary>
    public static long Of(long number) => number & ~FenceCountMask;

    public static bool IsMark(long term) => term > 0 && term == Of(term);

    /// <summary>The second command of a failover to this revision.</summary>
    public static ResumeSource? CreateCommand(long revision) => Of(revision) is > 0 and var mark ? new(SuccessorId: 0, mark) : null;

    /// <summary>
    /// The lowest revision for a failover of a cluster without a history; 0 for any. Its mark must be above the revision of the cluster
    /// that made the last mark, and the clock needs ten seconds from one mark to the next.
    /// </summary>
    /// <param name="highest">The highest known revision or mark. A new copy knows of its source's failover only by the revision.</param>
    public static long FindRevisionMin(ReplicaState state, long highest) =>
        state.History.Last is null && Of(highest) is > 0 and var mark ? mark + (2 * (FenceCountMask + 1)) : 0;

    /// <summary>The term in which a primary is superseded by its former standby's mark; null if it is not.</summary>
    public static long? Find(ReplicaResult own, ulong ownId, ReplicaState other) =>
        other.SourceId == ownId && other.Rules.AcceptsWrites && Of(other.Term) > Math.Max(own.Revision, own.State.Term)
            ? Of(other.Term)
            : null;
}
