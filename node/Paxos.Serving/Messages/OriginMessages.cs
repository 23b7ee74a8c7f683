using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Store.Engine;

namespace Paxos.Serving.Messages;

// Messages between a learner and its host (the I/O layer) for restoring a new cluster from a backup. The "origin" is the restore source,
// and to "begin" from it is to restore it. One load is in progress at a time.

/// <summary>
/// Asks the host to load the restore source; the response is <see cref="OriginLoaded"/>, <see cref="OriginNotLoaded"/> or
/// <see cref="NothingToRestore"/>.
/// </summary>
/// <param name="Decided">
/// The restore source committed in the Paxos log; null if none is yet, in which case the host uses its configured source.
/// </param>
public sealed record LoadOrigin(Origin? Decided) : Message
{
    /// <summary>Spills large values to disk during the load. The host owns it until the response.</summary>
    public ValueSpill? Spill { get; init; }

    /// <summary>The id of the new cluster.</summary>
    public ulong ClusterId { get; init; }
}

/// <summary>The host has loaded the restore source.</summary>
/// <param name="Command">The log command that commits this restore.</param>
/// <param name="Store">
/// The store as made ready for the new cluster by <see cref="OriginStep.Prepare"/>. The learner owns it from now on.
/// </param>
public sealed record OriginLoaded(BeginFrom Command, KeyValueStore Store) : Message
{
    /// <summary>The result for an empty restore source. The store has no users, so its token signing key is never used.</summary>
    public static OriginLoaded CreateEmpty()
    {
        var store = new KeyValueStore();
        OriginStep.Prepare(store, Origin.Empty.NextRevision, keepsTimeLeft: false);
        return new OriginLoaded(new BeginFrom(Origin.Empty, new byte[BeginFrom.TokenKeyBytes]), store);
    }
}

/// <summary>The host could not load the restore source. The learner retries later.</summary>
/// <param name="Reason">The error text for users.</param>
public sealed record OriginNotLoaded(string Reason) : Message
{
    /// <summary>Why the cluster waits for its owner; <see cref="StartDecision.Restore"/> if something could not be read.</summary>
    public StartDecision Decision { get; init; } = StartDecision.Restore;
}

/// <summary>The learner has no restore source, and its archive has no current history, so it may serve a blank store.</summary>
public sealed record NothingToRestore : Message;

/// <summary>A learner has restored its store.</summary>
public sealed record StoreBegun(Origin Origin, int Keys) : Event;
