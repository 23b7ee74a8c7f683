using Paxos.Primitives;

namespace Paxos.Store;

/// <summary>How a cluster became the primary. The numbers are serialized, and the names are shown.</summary>
public enum PromotionKind
{
    /// <summary>It was the primary when its first standby called, or when it forgot its partner.</summary>
    Start = 0,

    Switchover = 1,
    Failover = 2,

    /// <summary>An exercise of version 0.8. It has begun a new lineage, so it stops no other cluster.</summary>
    Detachment = 3,
}

/// <summary>The beginning of a term, in which one cluster may write.</summary>
/// <param name="Date">Unix time in milliseconds.</param>
public sealed record Promotion(PromotionKind Kind, ulong ClusterId, long Date)
{
    /// <summary>The id that a store shares with its replicas, as PostgreSQL's system identifier is.</summary>
    public ulong Lineage { get; init; }

    /// <summary>It comes from the clock, so that promotions that know nothing of each other are ordered.</summary>
    public long Term { get; init; }

    /// <summary>The last revision that the cluster has taken from the previous term.</summary>
    public long PreviousRevision { get; init; }

    /// <summary>The revision of the term's first write.</summary>
    public long FirstRevision { get; init; }

    /// <summary>How many revisions were left out before the term.</summary>
    public long Jump => FirstRevision - PreviousRevision - 1;

    /// <summary>Whether both are of one lineage, and this is the later one.</summary>
    public bool Outranks(Promotion other) => Lineage == other.Lineage && (Term, ClusterId).CompareTo((other.Term, other.ClusterId)) > 0;
}

/// <summary>The promotions through which a store's data has passed, oldest first. It is empty until one is recorded.</summary>
public readonly record struct PromotionHistory(ValueList<Promotion> Entries)
{
    /// <summary>Older ones are dropped. The last one alone decides who may write.</summary>
    public const int CountMax = 32;

    public Promotion? Last => Entries is [.., var last] ? last : null;

    public PromotionHistory With(Promotion next) => new(new(Entries.TakeLast(CountMax - 1).Append(next)));

    /// <summary>Adds a promotion, with its lineage and a term above all known ones.</summary>
    /// <param name="sourceId">A source that had no history has begun the lineage, and will name it by its own id.</param>
    public PromotionHistory Promote(Promotion request, long knownTerm, ulong sourceId)
    {
        var term = Math.Max(request.Date, Math.Max(knownTerm, Math.Max(request.Term, Last?.Term ?? 0)) + 1);
        var lineage = (request.Kind, Last) switch
        {
            (PromotionKind.Detachment, _) => request.ClusterId ^ (ulong)term,

            // An exercise has turned into a real failover.
            (PromotionKind.Failover, { Kind: PromotionKind.Detachment } last) when last.ClusterId == request.ClusterId =>
                Entries is [.., var before, _] ? before.Lineage : sourceId,
            _ => Last?.Lineage ?? (sourceId == 0 ? request.ClusterId : sourceId),
        };
        return With(request with { Lineage = lineage, Term = term });
    }

    /// <summary>
    /// The revision above which this history's store has what the other's lacks, with its jumps counted as shared; null if the two have
    /// not forked from a common entry.
    /// </summary>
    public long? FindSharedRevision(PromotionHistory other)
    {
        var (mine, theirs) = (ListAfterFork(other), other.ListAfterFork(this));
        return Entries.Any(other.Entries.Contains) && mine.Count + theirs.Count > 0
            ? mine.Take(1).Concat(theirs.Take(1)).Min(it => it.PreviousRevision) + mine.Sum(it => it.Jump)
            : null;
    }

    private List<Promotion> ListAfterFork(PromotionHistory other) =>
        [.. Entries.Reverse().TakeWhile(it => !other.Entries.Contains(it)).Reverse()];
}

/// <summary>The other cluster of a pair.</summary>
/// <param name="Name">It comes from that cluster's settings, and so outlives its disks. Empty if the cluster has not told it.</param>
public sealed record Partner(string Name, ulong ClusterId)
{
    public const int NameLengthMax = 512;

    public override string ToString() => Name.Length > 0 ? Name : $"cluster {ClusterId:x16}";
}

/// <summary>What a primary at the cluster version 0.8 has seen of a standby in its term.</summary>
/// <param name="Url">The URL of <c>replica-of</c> at which it was seen; empty if it has only called.</param>
/// <param name="ClusterId">0 if the cluster at that URL is no standby.</param>
public readonly record struct KnownStandby(string Url, ulong ClusterId)
{
    /// <summary>One for each URL of the setting, and as many that have only called.</summary>
    public const int CountMax = 32;
}

/// <summary>The time in which another cluster was the primary before this one knew it. Dates are Unix times in milliseconds.</summary>
/// <param name="EndedTerm">This cluster's term.</param>
/// <param name="KnownTerm">The other cluster's last one.</param>
public sealed record Supersession(long EndedTerm, long KnownTerm, ulong ClusterId, long From, long To);
