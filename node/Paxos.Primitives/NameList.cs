namespace Paxos.Primitives;

/// <summary>Names as a list in a sentence.</summary>
public static class NameList
{
    /// <summary>Separates the names by commas, with a conjunction before the last one.</summary>
    public static string Join(IReadOnlyList<string> names, string conjunction) => names.Count < 2
        ? string.Concat(names)
        : $"{string.Join(", ", names.SkipLast(1))} {conjunction} {names[^1]}";
}
