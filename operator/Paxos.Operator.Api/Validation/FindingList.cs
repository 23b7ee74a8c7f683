namespace Paxos.Operator.Api.Validation;

public sealed class FindingList
{
    private readonly List<Finding> all = [];

    /// <summary>The findings in the order in which they were added.</summary>
    public IReadOnlyList<Finding> All => all;

    /// <param name="text">A sentence with path, rule and value.</param>
    /// <param name="otherPath">Another field that the rule depends on.</param>
    public void AddError(string rule, string path, string text, string otherPath = "") =>
        all.Add(new Finding(Severity.Error, rule, path, text) { OtherPath = otherPath });

    /// <summary>Adds an error about two fields.</summary>
    public void AddError(string rule, (string Path, object Value) one, (string Path, object Value) other, string must, string reason) =>
        AddError(rule, one.Path, $"{one.Path} {must} {other.Path}, {reason}. They are {one.Value} and {other.Value}.", other.Path);

    /// <param name="text">A sentence with path, value and consequence.</param>
    public void AddWarning(string rule, string path, string text) => all.Add(new Finding(Severity.Warning, rule, path, text));
}
