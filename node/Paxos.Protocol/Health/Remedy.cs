namespace Paxos.Protocol.Health;

/// <summary>Describes in a few words what to do about nodes that do not work.</summary>
internal static class Remedy
{
    private const string Lost = nameof(Lost);

    /// <summary>Text such as <c>start acceptor1 or acceptor2</c>; empty when nothing is missing.</summary>
    /// <param name="missing">The nodes that do not work.</param>
    /// <param name="needed">How many of them must work again; if not all of them, there is a choice.</param>
    /// <param name="canReplace">Whether a lost disk can be replaced, which requires a cluster that accepts writes.</param>
    public static string Describe(IReadOnlyList<MissingNode> missing, int needed, bool canReplace = false)
    {
        var conjunction = needed < missing.Count ? "or" : "and";
        var steps = missing
            .DistinctBy(node => node.Name)
            .GroupBy(node => RemedyKindOf(node.Condition.Name, canReplace))
            .Select(group => DescribeStep(group.Key, JoinNames([.. group.Select(NameOf)], conjunction)))
            .ToList();
        return string.Join($", {conjunction} ", steps);
    }

    /// <summary>The names as a list in a sentence, with a conjunction before the last one.</summary>
    public static string JoinNames(IReadOnlyList<string> names, string conjunction) => names.Count < 2
        ? string.Concat(names)
        : $"{string.Join(", ", names.SkipLast(1))} {conjunction} {names[^1]}";

    // Maps conditions with the same remedy to one key. The empty key means that the node is down and must be started. A node that is
    // starting or catching up only needs time.
    private static string RemedyKindOf(string condition, bool canReplace) => condition switch
    {
        nameof(NodeCondition.Stopping) => "",
        nameof(NodeCondition.Starting) or nameof(NodeCondition.Forming) => nameof(NodeCondition.CatchingUp),
        nameof(NodeCondition.Blank) or nameof(NodeCondition.Quarantined) or nameof(NodeCondition.Removed) when !canReplace => Lost,
        nameof(NodeCondition.Removed) => nameof(NodeCondition.Quarantined),
        _ => condition,
    };

    private static string NameOf(MissingNode node) => node.Condition is { Name: nameof(NodeCondition.DiskStalled), Detail.Length: > 0 }
        ? $"{node.Name} (no response for {node.Condition.Detail})"
        : node.Name;

    private static string DescribeStep(string kind, string names) => kind switch
    {
        "" => $"start {names}",
        nameof(NodeCondition.NoSpace) => $"free space on the disk of {names}",
        nameof(NodeCondition.DiskStalled) => $"check the stalled disk of {names}",
        Lost => $"bring back the data folder of {names}",
        nameof(NodeCondition.Blank) => $"let the blank disk of {names} join (see paxosctl acceptors)",
        nameof(NodeCondition.Quarantined) => $"start {names} with an empty data folder",
        nameof(NodeCondition.Diverged) => $"empty the data folder of the wrong learner, {names}",
        nameof(NodeCondition.NameConflict) => $"stop one of the two nodes named {names}",
        nameof(NodeCondition.NotServing) => $"check why calls fail through {names}",
        _ => $"wait for {names}",
    };
}
