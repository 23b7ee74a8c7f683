using Paxos.Store;

namespace Paxos.Replication;

/// <summary>The settings of a client node's feeder.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Source">The URLs of the setting <c>replica-of</c>, separated by commas; empty without it.</param>
public sealed record FeederOptions(string Name, string Source)
{
    /// <summary>The name by which the other cluster of a pair records this one.</summary>
    public string ClusterName { get; init; } = "";

    /// <summary>The largest key with its value. The promoted cluster would refuse to update a larger one.</summary>
    public int EntryBytesMax { get; init; } = StoreLimits.EntryBytesMax;

    /// <summary>The size of a command, unless one entry is larger.</summary>
    public int CommandBytes { get; init; } = 1 << 20;

    /// <summary>The maximum number of keys that one range requests from the source.</summary>
    public int PageKeys { get; init; } = 2_000;

    /// <summary>
    /// How many past revisions the first copy includes, so that quiet watches can resume at the replica. The limit protects etcd, which
    /// reads all remaining history for every 1,000 revisions that it sends.
    /// </summary>
    public long HistoryRevisions { get; init; } = 10_000;

    /// <summary>The time between two comparisons.</summary>
    public long ComparisonPauseMilliseconds { get; init; } = 600_000;

    /// <summary>The most that the background comparison reads from the source in a day; 0 turns it off.</summary>
    public long ComparisonDailyBytes { get; init; } = 32L << 30;

    /// <summary>Whether a replica is resynchronized without a request although its source may have been restored.</summary>
    public bool ResyncsWithoutProof { get; init; }

    /// <summary>Whether the node shows its source a certificate, and admits callers without one.</summary>
    public bool LacksCertificateCheck { get; init; }

    /// <summary>For how long a primary waits for a silent partner; null for no limit.</summary>
    public long? PartnerWaitMilliseconds { get; init; }

    /// <summary>The store's quota; 0 for none.</summary>
    public long QuotaBytes { get; init; }

    /// <summary>The intended size of a response from the source.</summary>
    internal long PageBytes => 4L * CommandBytes;

    /// <summary>Up to this many leases, a fence reads every time to live again during its pause.</summary>
    internal int LeasesPerRound { get; init; } = 256;

    /// <summary>A random key for tokens, with which the feeder enables authentication if the source demands a login.</summary>
    public ReadOnlyMemory<byte> TokenKey { get; init; }
}
