using Paxos.Linearizability.Text;
using Paxos.Store;

namespace Paxos.Linearizability.Etcd;

/// <summary>One watch with all that it received. A watch that reconnects is several of these.</summary>
internal sealed record WatchCall : Call
{
    /// <summary>The keys, the first revision, and whether previous values were asked for.</summary>
    public required ChangesOperation Asked { get; init; }

    /// <summary>In the order of their arrival.</summary>
    public required IReadOnlyList<WatchAnswer> Answers { get; init; }

    /// <summary>Whether it named no revision. Its first answer is then the revision of its creation, dated as the call.</summary>
    public bool BeginsAtPresent => Answers is [{ Progress: > 0 } first, ..] && first.At == InvokedAt;

    /// <inheritdoc/>
    public override string ToString() => StoreText.Format(this);
}

/// <summary>One response to a watch: events, a report of progress, or the end by a compaction.</summary>
/// <param name="At">When it arrived.</param>
internal sealed record WatchAnswer(long At, IReadOnlyList<Change> Events)
{
    /// <summary>The revision up to which all events are said to be sent; 0 in other responses.</summary>
    public long Progress { get; init; }

    /// <summary>The revision of the compaction that has ended the watch; 0 in other responses.</summary>
    public long CompactRevision { get; init; }
}
