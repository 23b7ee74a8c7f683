namespace Paxos.Serving.Health;

/// <summary>The cluster's availability. A larger value is worse.</summary>
public enum ClusterHealthState
{
    /// <summary>It serves reads and writes, and at least one more node may fail.</summary>
    Serves = 1,

    /// <summary>It serves reads and writes; the next failure may stop it.</summary>
    ServesWithoutSpare = 2,

    /// <summary>It serves reads and refuses writes.</summary>
    ReadsOnly = 3,

    /// <summary>It serves nothing.</summary>
    DoesNotServe = 4,
}

/// <summary>Whether the cluster serves, as one node concludes from what all nodes report.</summary>
/// <param name="State">The result in one word.</param>
/// <param name="MayFail">How many nodes of any kind may fail at once without a change of <paramref name="State"/>.</param>
/// <param name="Sentence">The state as text, with the reason and what to do.</param>
public sealed record ClusterHealth(ClusterHealthState State, int MayFail, string Sentence)
{
    /// <summary>The health before a node has heard from the others.</summary>
    public static ClusterHealth Starting { get; } = new(
        ClusterHealthState.DoesNotServe, 0, "does not serve: this node is starting and has not reached the others yet");

    /// <summary>Whether the sentence names something that is slow, or a timeout that is too short.</summary>
    public bool IsSlow { get; init; }

    /// <summary>Whether it is known why nothing can be committed anywhere, while reads need not fail.</summary>
    internal bool ExplainsFailingWrites { get; init; }

    /// <summary>The sentence without its verdict: the reason and what to do.</summary>
    internal string Explanation => Sentence[(Sentence.IndexOf(": ", StringComparison.Ordinal) + 2)..];

    /// <summary>Appends clauses to the sentence.</summary>
    public ClusterHealth With(IEnumerable<string> clauses) => this with { Sentence = string.Join("; ", clauses.Prepend(Sentence)) };
}
