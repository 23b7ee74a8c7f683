using System.Diagnostics;
using Paxos.Api.Text;
using Paxos.Api.Yaml;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Validation;

namespace Paxos.Deployment.Reading;

/// <summary>Collects the errors in a document. The text of each names the path, the value and the rule.</summary>
internal sealed class FindingCollector
{
    private const int ShortenedLengthMax = 80;

    private readonly List<Finding> findings = [];
    private readonly HashSet<string> faultyPaths = [];

    public IReadOnlyList<Finding> Findings => findings;

    /// <summary>Whether a field, or an object that contains it, has an error.</summary>
    public bool IsFaulty(string path) => path.Length > 0
        && faultyPaths.Any(faultyPath => faultyPath == path || path.StartsWith(faultyPath + '.', StringComparison.Ordinal));

    public void Add(string rule, string path, string text, TextPosition position)
    {
        findings.Add(new Finding(Severity.Error, rule, path, text) { Position = position });

        // The path of an item ends with its key in brackets. One wrong item makes the whole map or list faulty.
        var bracket = path.IndexOf('[', StringComparison.Ordinal);
        faultyPaths.Add(bracket < 0 ? path : path[..bracket]);
    }

    public void AddUnknown(string name, string path, IEnumerable<string> known, TextPosition position)
    {
        var hint = WordSuggestion.FindNearest(name, known) is { } nearest
            ? $"Did you mean '{nearest}'?"
            : $"Its fields are {string.Join(", ", known)}.";
        var owner = path.Length == 0 ? "A PaxosCluster" : path;
        Add("unknown-field", ObjectSchema.Join(path, name), $"{owner} has no field '{Shorten(name)}'. {hint}", position);
    }

    public void AddDuplicate(string path, TextPosition position) =>
        Add("duplicate-key", path, $"{path} is set more than once. Remove the duplicate.", position);

    /// <summary>Adds a missing field, or, if that is an object, each field that it must have.</summary>
    public void AddMissing(FieldSchema field, string path, TextPosition position)
    {
        var name = ObjectSchema.Join(path, field.Name);
        if (field.Type != FieldType.Section)
        {
            Add("required", name, $"{name} is missing. It must be {field.Rule}.", position);
            return;
        }

        foreach (var missing in field.Fields!.Fields.Where(candidate => candidate.IsRequired))
        {
            AddMissing(missing, name, position);
        }
    }

    public void AddEmpty(FieldSchema field, string path, TextPosition position)
    {
        var alternative = field.IsRequired ? "" : ", or be omitted";
        Add("type", path, $"{path} must be {RuleOf(field)}{alternative}. It is empty.", position);
    }

    public void AddWrong(string rule, FieldSchema field, string path, DocumentNode value)
    {
        var expected = value is DocumentScalar scalar && field.Type == FieldType.Text ? field.RuleFor(scalar.Text) : RuleOf(field);
        Add(rule, path, $"{path} must be {expected}. It is {Describe(value, field)}.", value.Position);
    }

    public void AddWrongItem(FieldSchema field, string path, DocumentNode value) => Add(
        value is DocumentScalar { IsText: true } ? "pattern" : "type",
        path,
        $"{path} must be {ItemRuleOf(field)}. It is {Describe(value, field)}.",
        value.Position);

    public void AddTooMany(FieldSchema field, string path, int count, TextPosition position) =>
        Add("items", path, $"{path} must have at most {field.ItemsMax} items. It has {count}.", position);

    /// <summary>Returns a user's text as one line of limited length.</summary>
    public static string Shorten(string text)
    {
        var line = string.Concat(text.Select(character => char.IsControl(character) ? ' ' : character));
        return line.Length <= ShortenedLengthMax ? line : $"{line[..ShortenedLengthMax]}…";
    }

    private static string ItemRuleOf(FieldSchema field) => field.Fields is { } item
        ? $"a mapping of the fields {string.Join(", ", item.Fields.Select(inner => inner.Name))}"
        : field.PatternText ?? "a string, quoted if it looks like a number or a boolean";

    private static string RuleOf(FieldSchema field) => field.Type switch
    {
        FieldType.TextList => $"a list, each item {field.PatternText}",
        FieldType.Number when field.Unit.Length > 0 => $"{field.Rule} ({field.Unit})",
        _ => field.Rule,
    };

    private static string Describe(DocumentNode value, FieldSchema field) => value switch
    {
        DocumentMapping => "a mapping",
        DocumentSequence => "a list",
        DocumentScalar { IsPlain: false } scalar when field.Type is FieldType.Number or FieldType.Boolean =>
            $"the string \"{Shorten(scalar.Text)}\"; remove the quotes",
        DocumentScalar { IsText: false } scalar when field.Type is FieldType.Text or FieldType.TextMap or FieldType.TextList =>
            $"{Shorten(scalar.Text)}, which YAML does not read as a string; put it in quotes",
        DocumentScalar { IsFraction: true } scalar when field.Type is FieldType.Quantity =>
            $"{Shorten(scalar.Text)}, which Kubernetes accepts only in quotes",
        DocumentScalar { IsPlain: true } scalar when field.Type is FieldType.Number or FieldType.Boolean => Shorten(scalar.Text),
        DocumentScalar scalar => $"'{Shorten(scalar.Text)}'",
        _ => throw new UnreachableException($"Unexpected YAML node type {value.GetType()}."),
    };
}
