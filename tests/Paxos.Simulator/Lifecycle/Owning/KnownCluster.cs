namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>What the owner has done to one cluster and seen of it, from its empty folders until it loses them.</summary>
internal sealed class KnownCluster(string site, DateTimeOffset createdAt)
{
    public string Site => site;

    public DateTimeOffset CreatedAt => createdAt;

    /// <summary>The settings of each of its starts.</summary>
    public List<Manifest> Manifests { get; } = [];

    public Manifest Manifest => Manifests[^1];

    public bool IsUp { get; set; }

    /// <summary>Whether it will never run again.</summary>
    public bool IsLost => LostAt is not null;

    public DateTimeOffset? LostAt { get; set; }

    /// <summary>When it was last seen unable to talk to another cluster.</summary>
    public DateTimeOffset DisturbedAt { get; set; }

    /// <summary>0 until a status has shown it.</summary>
    public ulong Id { get; set; }

    /// <summary>Null if it did not respond to the last look.</summary>
    public SiteStatus? Status { get; set; }

    /// <summary>The cluster that it was last seen to follow; null for a primary.</summary>
    public KnownCluster? Source { get; set; }

    /// <summary>The standby whose fence the owner believes to be in progress.</summary>
    public KnownCluster? FencedBy { get; set; }

    /// <summary>Whether its standby was promoted by force while it was down.</summary>
    public bool IsReplaced { get; set; }

    /// <summary>The partner that it was last seen to record.</summary>
    public KnownCluster? Partner { get; set; }

    /// <summary>The cluster of which it must learn before its first write, if it has recorded that one, or its settings name it.</summary>
    public KnownCluster? Successor { get; set; }

    /// <summary>The promotion that was requested, until its first write.</summary>
    public Promotion? Promotion { get; set; }

    /// <summary>Null until its first write.</summary>
    public Lineage? Lineage { get; set; }

    /// <summary>The restore setting with which it took its first write.</summary>
    public RestoreSource? RestoredFrom { get; set; }

    /// <summary>Whether its last put was acknowledged.</summary>
    public bool TakesWrites { get; set; }

    /// <summary>The newest write that it was seen to have.</summary>
    public Write? Newest { get; set; }

    /// <summary>What the healthy archive of its predecessor had.</summary>
    public Write? Archived { get; init; }

    /// <summary>What its first state must include, by a dry run or by a healthy archive.</summary>
    public Write? Owed { get; set; }

    /// <summary>The rights that it knows at least.</summary>
    public Rights Rights { get; set; }

    public DateTimeOffset RightsSince { get; set; }

    /// <summary>One for each look, since its present copy began.</summary>
    public List<Sighting> Sightings { get; } = [];

    /// <summary>Whether every one of its starts named a source.</summary>
    public bool IsBornStandby => Manifests.TrueForAll(manifest => manifest.Source is not null);

    /// <summary>Its source, or itself. During a switch two clusters name each other.</summary>
    public KnownCluster FindPrimary()
    {
        var cluster = this;
        for (var hops = 0; hops < Sites.Ours.Count && cluster.Lineage?.Writer != cluster && cluster.Source is { } next; hops++)
        {
            cluster = next;
        }

        return cluster;
    }

    public override string ToString() => $"{site} ({Status?.Text ?? "silent"})";
}

/// <summary>An acknowledged write. Each has a key of its own, so it also stands for the state that it has left.</summary>
/// <param name="Previous">The newest write that its cluster had before.</param>
/// <param name="Rights">Those in force at its cluster.</param>
internal sealed record Write(int Key, Write? Previous, KnownCluster Cluster, Lineage Lineage, Rights Rights)
{
    public required DateTimeOffset SentAt { get; init; }

    public required DateTimeOffset DoneAt { get; init; }

    /// <summary>The writes of a state, newest first. Null is the empty state.</summary>
    public static IEnumerable<Write> ListAll(Write? state)
    {
        for (; state is not null; state = state.Previous)
        {
            yield return state;
        }
    }

    public static bool Includes(Write? state, Write? write) => write is null || ListAll(state).Any(it => it.Key == write.Key);

    public static string Describe(Write? state) => state?.ToString() ?? "no write";

    public override string ToString() => $"write {Key} (at {Cluster.Site}, {DoneAt:HH:mm:ss.f})";
}

/// <summary>The right to continue a history. A switch hands it on; force, an explicit restore or a blank start makes another.</summary>
internal sealed class Lineage
{
    public KnownCluster? Writer { get; set; }
}

/// <param name="Owed">What the promoted cluster must have.</param>
internal sealed record Promotion(KnownCluster? From, bool IsForced, Write? Owed);

/// <param name="Held">The newest write that a cluster had.</param>
/// <param name="Current">The newest write of its primary.</param>
internal readonly record struct Sighting(DateTimeOffset At, Write? Held, Write? Current);

/// <summary>The owner only ever takes rights away, so each value forbids what those before it do.</summary>
internal enum Rights
{
    Open,
    NeedsLogin,
    GuestRevoked,
}
