using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Serving.Health;

/// <summary>Describes in a few words what to do about nodes that do not work.</summary>
internal static class Remedy
{
    /// <summary>Text such as <c>start acceptor1 or acceptor2</c>; empty when nothing is missing.</summary>
    /// <param name="missing">The nodes that do not work.</param>
    /// <param name="needed">How many of them must work again; if not all of them, there is a choice.</param>
    /// <param name="canReplace">Whether a lost disk can be replaced, which requires a cluster that accepts writes.</param>
    public static string Describe(IReadOnlyList<MissingNode> missing, int needed, bool canReplace = false)
    {
        var conjunction = needed < missing.Count ? "or" : "and";
        var steps = missing
            .DistinctBy(node => node.Name)
            .GroupBy(node => FindStep(node.Kind, canReplace))
            .Select(group => $"{group.Key.Before} {NameList.Join([.. group.Select(NameOf)], conjunction)}{group.Key.After}")
            .ToList();
        return string.Join($", {conjunction} ", steps);
    }

    private static string NameOf(MissingNode node) =>
        node.Condition?.Duration is { } time ? $"{node.Name} (no response for {time})" : node.Name;

    // The words before and after the names. A node that is starting or catching up only needs time.
    private static (string Before, string After) FindStep(NodeCondition? condition, bool canReplace) => condition switch
    {
        null or NodeCondition.Stopping => ("start", ""),
        NodeCondition.NoSpace => ("free space on the disk of", ""),
        NodeCondition.DiskStalled => ("check the stalled disk of", ""),
        NodeCondition.Blank or NodeCondition.Quarantined or NodeCondition.Removed when !canReplace => ("bring back the data folder of", ""),
        NodeCondition.Blank => ("let the blank disk of", " join (see paxosctl acceptors)"),
        NodeCondition.Quarantined or NodeCondition.Removed => ("start", " with an empty data folder"),
        NodeCondition.Diverged => ("move aside the data folder of the wrong learner,", ""),
        NodeCondition.NameConflict => ("stop one of the two nodes named", ""),
        NodeCondition.NotServing => ("check why calls fail through", ""),
        NodeCondition.Outdated => ("upgrade", " to the cluster version"),
        _ => ("wait for", ""),
    };
}
