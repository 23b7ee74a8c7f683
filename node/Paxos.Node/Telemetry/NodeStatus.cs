using System.Globalization;
using System.IO.Hashing;
using System.Text;
using Paxos.Api.Status;
using Paxos.Consensus.Log;
using Paxos.Primitives.Modes;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Health;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Node.Telemetry;

/// <summary>Provides the node's status to everything that reports it.</summary>
internal interface INodeStatusSource
{
    /// <summary>
    /// The newest status. May be read from any thread, often, and never blocks: the node publishes an immutable record at least once a
    /// second, also when nothing has changed.
    /// </summary>
    public NodeStatus Current { get; }

    /// <summary>The same, up to a second old. Unlike <see cref="Current"/>, it does not make the node publish more often.</summary>
    public NodeStatus Last => Current;

    /// <summary>For probes, which come all day. Only a node that is not ready publishes more often for them.</summary>
    public NodeStatus ForProbe => Last is { Ready: true } last ? last : Current;

    /// <summary>A status made after this call; the newest one if the node's loop is too busy for that.</summary>
    public Task<NodeStatus> ReadFreshAsync(CancellationToken cancellationToken) => Task.FromResult(Current);
}

/// <summary>
/// This node's status: the single source of <c>/status.json</c>, the web UI, <c>/metrics</c>, <c>/readyz</c> and the admin service. It adds
/// the facts that stay in the process to the report that others read.
/// </summary>
internal sealed record NodeStatus : NodeReport
{
    /// <summary>The largest store that fits into the memory of the smallest learner; null until a learner reports its capacity.</summary>
    public SizeLimit? StoreMemory { get; init; }

    public EffectiveQuota EffectiveQuota => new(QuotaBytes, StoreMemory, StoreDiskBytes);

    /// <summary>Whether the store has capacity for writes (<c>Taken</c>: it has). <see cref="Service"/> describes it as text.</summary>
    public WriteVerdict Writes { get; init; } = WriteVerdict.Taken;

    /// <summary>The members added through etcd's member API. Only client nodes know them.</summary>
    public ExpectMembers Expected { get; init; } = ReconfigurationState.Initial.Expected;

    /// <summary>All that the node claims about its health.</summary>
    public Assessment Assessment { get; init; } = Assessment.Starting;

    /// <summary>How far a restore has come; null unless one runs.</summary>
    public string? Progress { get; init; }

    /// <summary>Whether this is a client node that has begun the wait for its cluster's partner, or need not.</summary>
    public bool HasAskedPartner { get; init; }

    /// <summary>Whether this is a client node of a primary that hears its partner.</summary>
    public bool HearsPartner { get; init; }

    /// <summary>Whether this node is what etcd calls a learner: a member that votes only after its promotion.</summary>
    public bool AwaitsPromotion =>
        Expected.Members.Any(member => member.AwaitsPromotion && member.Name == Name) && Acceptors.All(acceptor => acceptor.Name != Name);

    public ulong ClusterNumber => ulong.Parse(ClusterId, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    /// <summary>The cluster's mode; null unless this is a client node that knows it.</summary>
    public ClusterMode? KnownMode { get; init; }

    /// <summary>Whether the archive is unhealthy for a reason other than startup.</summary>
    public bool ArchiveNeedsAttention { get; init; }

    /// <summary>The learner's quotas with their prefixes, which the report leaves out.</summary>
    public IReadOnlyList<QuotaUse> QuotaUses { get; init; } = [];

    /// <summary>Whether the learner's store has authentication enabled, so that only authorized users may see the prefixes.</summary>
    public bool HidesQuotaPrefixes { get; init; }

    /// <summary>What <see cref="Service"/> is made from.</summary>
    public ClusterHealth Cluster => Assessment.Cluster;

    public override LearnerMemory? StoreRoom => StoreMemory is { } it ? new(it.Node, it.Bytes, $"{CapacityMapping.SourceOf(it)}") : null;

    public override string Condition => Assessment.Condition.ToString();

    public override string Reason => Progress ?? Assessment.Reason;

    public override bool Ready => Assessment.IsReady;

    public override ServiceStatus Service => new(Cluster.State.ToString(), Cluster.MayFail, Cluster.Sentence);

    public override HealthStatus Health => new(
        Assessment.ServesReads,
        Assessment.ServesWrites,
        Assessment.Mode?.ToString(),
        [.. Assessment.Problems.Select(problem => problem.Text)],
        Assessment.BrokenLinks);

    public override IReadOnlyList<string> Alarms => [.. Assessment.Alarms.Select(NameOf)];

    public override string? Mode => KnownMode?.ToString();

    /// <summary>It is slow to read, so that happens on demand.</summary>
    public override long ResidentBytes => base.ResidentBytes > 0 ? base.ResidentBytes : Environment.WorkingSet;

    /// <summary>
    /// A node's member id in etcd's API. All nodes compute the same id, it differs between clusters, and it is never 0 ("no member").
    /// </summary>
    public ulong MemberIdOf(string name) => Expected.Members.FirstOrDefault(member => member.Name == name)?.Id
        ?? Math.Max(1, XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(name), (long)ClusterNumber));

    /// <summary>The name that etcd gives to an alarm.</summary>
    public static string NameOf(AlarmKind alarm) => alarm == AlarmKind.StoreFull ? "NOSPACE" : alarm.ToString().ToUpperInvariant();

    /// <summary>The round in <c>epoch.round.owner</c>.</summary>
    public static ulong RoundOf(string ballot) => ulong.Parse(ballot.Split('.')[1], CultureInfo.InvariantCulture);
}
