using Paxos.Store;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// Rewrites the store's legacy error texts into clearer ones for callers. The originals are frozen: client sessions cache the results of
/// writes, so the texts are part of the snapshot hashes that learners of different versions compare.
/// </summary>
internal static class StoreErrorText
{
    private static readonly Dictionary<string, string> Rewritten = new(StringComparer.Ordinal)
    {
        ["A key that keeps its value or its lease must exist. It does not."] =
            "The key was not found: ignore_value and ignore_lease require an existing key.",
        ["Learners differ: everything is refused until the alarm ends."] =
            "The alarm CORRUPT is raised, so requests are refused. Compare the learners, then run 'paxosctl alarm disarm'.",
        ["One list of a transaction must write no key twice. It does."] = "A branch of a transaction must not write the same key twice.",
    };

    public static string Of(FailedResult failed) => failed.Error switch
    {
        StoreError.ResultForgotten => "The request was applied, but its response was lost and was too large to be cached for a retry.",
        StoreError.PrefixFull => failed.Message.Replace("\" has no room for", "\" has no capacity for", StringComparison.Ordinal),
        StoreError.Compacted => failed.Message.Replace("for those before are", "because earlier ones are", StringComparison.Ordinal),
        StoreError.AccessLimit => failed.Message.Replace("They would be", "This change would make it", StringComparison.Ordinal),
        _ when Rewritten.TryGetValue(failed.Message, out var text) => text,
        _ => failed.Message
            .Replace("A key that keeps its value must be given none", "ignore_value allows no value", StringComparison.Ordinal)
            .Replace("A key that keeps its lease must be given none", "ignore_lease allows no lease", StringComparison.Ordinal)
            .Replace("for it and those around it", "counting enclosing transactions", StringComparison.Ordinal)
            .Replace("and this one has as many", "and that limit is reached", StringComparison.Ordinal)
            .Replace("A store goes on from a revision from", "The revision to advance to must be from", StringComparison.Ordinal)
            .Replace("a key or a lease that no store can have had", "an invalid key or lease", StringComparison.Ordinal),
    };
}
