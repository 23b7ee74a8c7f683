namespace Paxos.Serving.Routing;

/// <summary>What recent calls of one kind have shown.</summary>
public enum CallOutcome
{
    /// <summary>None has succeeded just now, and none has waited for long.</summary>
    Unknown,
    Succeeds,
    Fails,
}

/// <summary>What calls through a client node have shown. The default is that of a node without the client role.</summary>
/// <param name="Reads">The linearizable ones.</param>
/// <param name="IsLearnerSilent">Whether serializable reads fail too.</param>
public readonly record struct CallEvidence(CallOutcome Reads, CallOutcome Writes, bool IsLearnerSilent = false);
