using Paxos.Api.Yaml;

namespace Paxos.Deployment.Validation;

/// <summary>An error or a warning about a resource.</summary>
/// <param name="Rule">
/// The name of the broken rule, such as <c>acceptors-odd</c>. It never changes, and the CEL rules use the same names.
/// </param>
/// <param name="Path">The field, such as <c>spec.acceptors.replicas</c>; empty for the whole document.</param>
/// <param name="Text">The message, with path, value and rule.</param>
public sealed record Finding(Severity Severity, string Rule, string Path, string Text)
{
    /// <summary>The position in the text; null if the resource was not read from text.</summary>
    public TextPosition? Position { get; init; }

    /// <summary>Another field that the rule depends on; empty if there is none.</summary>
    internal string OtherPath { get; init; } = "";

    /// <summary>Returns the message after its position.</summary>
    public override string ToString() => Position is { } position ? $"{position}: {Text}" : Text;
}

public enum Severity
{
    /// <summary>The resource cannot be used.</summary>
    Error,

    /// <summary>The resource can be used.</summary>
    Warning,
}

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
