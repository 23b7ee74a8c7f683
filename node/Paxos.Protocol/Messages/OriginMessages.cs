using Paxos.Protocol.Log;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Messages;

// Between a learner and its host, about the state that a new cluster begins from. One load is under way at a time.

/// <summary>Asks for the state; the response is <see cref="OriginLoaded"/> or <see cref="OriginNotLoaded"/>.</summary>
/// <param name="Decided">The origin that the log names; null while it names none, and the host's settings choose.</param>
public sealed record LoadOrigin(Origin? Decided) : Message
{
    /// <summary>Takes the large values out of memory during the load. It is the host's until the response.</summary>
    public ValueSpill? Spill { get; init; }

    /// <summary>The cluster that is to begin.</summary>
    public ulong ClusterId { get; init; }
}

/// <summary>The host has a state.</summary>
/// <param name="Store">Has passed <see cref="OriginStep.Prepare"/>, and is the learner's from now on.</param>
public sealed record OriginLoaded(BeginFrom Command, KeyValueStore Store) : Message
{
    /// <summary>The state of <see cref="Origin.Empty"/>. It has no users, so its key of tokens is never used.</summary>
    public static OriginLoaded CreateEmpty()
    {
        var store = new KeyValueStore();
        OriginStep.Prepare(store, Origin.Empty.NextRevision, keepsTimeLeft: false);
        return new OriginLoaded(new BeginFrom(Origin.Empty, new byte[BeginFrom.TokenKeyBytes]), store);
    }
}

/// <summary>The host cannot load the state now.</summary>
/// <param name="Reason">For users.</param>
public sealed record OriginNotLoaded(string Reason) : Message;

/// <summary>A learner's store has begun from an earlier state.</summary>
public sealed record StoreBegun(Origin Origin, int Keys) : Event;
