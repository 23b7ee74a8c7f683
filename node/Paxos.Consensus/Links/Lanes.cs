using System.Diagnostics.CodeAnalysis;

namespace Paxos.Consensus.Links;

/// <summary>The queues of a link. Each keeps its order. All but the first take turns in the <see cref="SendWindow"/>.</summary>
public enum Lane
{
    /// <summary>Heartbeats, votes, probes and other short messages without users' data. They never wait for the window.</summary>
    Control = 0,

    /// <summary>Short requests and responses, such as the renewal of a lease.</summary>
    [SuppressMessage("Naming", "CA1720", Justification = "It is about the length of a message, and names no type.")]
    Short = 1,

    /// <summary>The leader's batches.</summary>
    Log = 2,

    /// <summary>Long requests, responses and promises.</summary>
    Bulk = 3,

    /// <summary>What a learner fetches.</summary>
    CatchUp = 4,
}

/// <summary>The numbers that both ends of a link agree on.</summary>
public static class Lanes
{
    public const int Count = (int)Lane.CatchUp + 1;

    /// <summary>The size from which a message counts as long.</summary>
    public const int LongBytes = 4 << 10;
}
