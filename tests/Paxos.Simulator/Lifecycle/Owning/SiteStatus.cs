using System.Text.RegularExpressions;
using Paxos.Backup.Format;
using Paxos.Consensus.Starting;
using Paxos.Primitives.Modes;
using Paxos.Replication;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>What the statuses of a site say.</summary>
/// <param name="At">When they were read.</param>
/// <param name="Text">Their sentences, for people.</param>
internal sealed partial record SiteStatus(DateTimeOffset At, ulong ClusterId, string Text)
{
    /// <summary>Whether the store has not started: it is blank and waits, or is being restored.</summary>
    public bool IsWaiting { get; init; }

    /// <summary>Why it waits. <see cref="StartDecision.Restore"/> stands for a restore source that cannot be loaded.</summary>
    public StartDecision? Start { get; init; }

    /// <summary>Whether it is a replica with an incomplete copy, whatever its condition.</summary>
    public bool IsCopying { get; init; }

    public ReplicaCondition Replication { get; init; }

    /// <summary>Whether it passes the probe by which applications find the primary.</summary>
    public bool IsWritable { get; init; }

    /// <summary>Whether it has a history of promotions, which it cannot while a member of either cluster has the older version.</summary>
    public bool HasHistory { get; init; }

    /// <summary>The recorded partner; 0 if there is none, as while a member has the older version.</summary>
    public ulong PartnerId { get; init; }

    /// <summary>Whether the other cluster refuses this one's login.</summary>
    public bool IsDenied { get; init; }

    /// <summary>0 for a primary, also for one that was promoted.</summary>
    public ulong SourceId { get; init; }

    public TimeSpan Lag { get; init; }

    public bool IsArchiveHealthy { get; init; }

    /// <summary>Whether the archive's status asks for a key that the key file lacks.</summary>
    public bool LacksKey { get; init; }

    /// <summary>Whether the archive's status asks to abandon another history.</summary>
    public bool HasRivals { get; init; }

    /// <summary>Whether it takes nothing from its source until it has resynchronized, or copies again.</summary>
    public bool HasStopped => Replication is ReplicaCondition.SourceCompacted or ReplicaCondition.SourceRestored
        or ReplicaCondition.Diverged or ReplicaCondition.Superseded or ReplicaCondition.SourceRefuses;

    /// <summary>Whether the replica's status names this step.</summary>
    public bool Advises(ReplicaAdvice step)
    {
        var started = IsCopying ? ClusterMode.Copying : ClusterMode.Standby;
        return ReplicaHealth.Advise(Replication, IsWaiting ? ClusterMode.Waiting : started, Start, PartnerId != 0, IsDenied).Contains(step);
    }

    /// <summary>The histories in the commands <c>backup abandon</c> of its sentences.</summary>
    public List<HistoryId> ListObstacles() =>
    [
        .. AbandonCommand().Matches(Text).Select(it => new HistoryId(
            Archive.ParseClusterId(it.Groups[1].Value)!.Value, HistoryId.ParseTimeline(it.Groups[2].Value)!.Value)),
    ];

    /// <summary>The same without what changes all the time.</summary>
    public SiteStatus Summarize() => this with { At = default, Text = "", Lag = default };

    [GeneratedRegex(@"backup abandon --archive \S+ --cluster-id (\w+) --timeline (\w+) --force")]
    private static partial Regex AbandonCommand();
}
