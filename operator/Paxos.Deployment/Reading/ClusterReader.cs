using Paxos.Api.Text;
using Paxos.Api.Yaml;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using YamlDotNet.Core;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Reads a resource strictly: a field that is not in the schema is an error. All errors are reported at once, each with its position, path,
/// value and rule.
/// </summary>
public static class ClusterReader
{
    /// <summary>The maximum input length. A resource has a few hundred lines, so longer input is the wrong file.</summary>
    public const int CharactersMax = 1 << 20;

    /// <summary>The maximum size of <see cref="CharactersMax"/> characters in any encoding. A caller need not read more.</summary>
    public const int BytesMax = 4 * CharactersMax;

    /// <summary>Decodes a file, and checks every rule.</summary>
    public static ClusterReadResult ReadFile(ReadOnlySpan<byte> file)
    {
        if (file.Length > BytesMax)
        {
            return Failed("size", null, $"The input must have at most {CharactersMax} characters. It has more.");
        }

        return TextFile.TryRead(file, out var text, out var fault)
            ? Read(text)
            : Failed("encoding", new TextPosition(fault.Line, fault.Column), TextError.Text);
    }

    /// <summary>Parses YAML and checks every rule.</summary>
    public static ClusterReadResult Read(string text)
    {
        if (text.Length > CharactersMax)
        {
            return Failed("size", null, $"The input must have at most {CharactersMax} characters. It has {text.Length}.");
        }

        IReadOnlyList<DocumentNode> documents;
        try
        {
            documents = DocumentParser.Parse(text);
        }
        catch (YamlException failure)
        {
            return Failed("yaml", DocumentParser.PositionOf(failure.Start), $"This is not YAML: {failure.Message}");
        }

        var choice = ResourceChoice.FromDocuments(documents);
        return choice.Cluster is { } cluster ? Read(cluster, choice.Findings) : new ClusterReadResult(null, choice.Findings);
    }

    /// <summary>Reads a document and checks every rule.</summary>
    /// <param name="warnings">The warnings found so far.</param>
    internal static ClusterReadResult Read(DocumentMapping document, params IEnumerable<Finding> warnings)
    {
        var errors = new FindingCollector();
        var binder = new FieldBinder(errors);
        var cluster = binder.Bind(document);
        var findings = warnings.Concat(errors.Findings).ToList();

        // A field with an error has its default here, so rules about it would report a value that nobody wrote.
        findings.AddRange(ClusterRules.Check(cluster)
            .Where(finding => !errors.IsFaulty(finding.Path) && !errors.IsFaulty(finding.OtherPath))
            .Select(finding => finding with { Position = binder.PositionOf(finding.Path) }));
        return new ClusterReadResult(
            findings.Any(finding => finding.Severity == Severity.Error) ? null : cluster,
            [.. findings.OrderBy(finding => finding.Position?.Line).ThenBy(finding => finding.Position?.Column)]);
    }

    private static ClusterReadResult Failed(string rule, TextPosition? position, string text) =>
        new(null, [new Finding(Severity.Error, rule, "", text) { Position = position }]);
}

/// <param name="Cluster">The resource; null if it has errors.</param>
/// <param name="Findings">All errors and warnings, in the order of the text.</param>
public sealed record ClusterReadResult(PaxosCluster? Cluster, IReadOnlyList<Finding> Findings)
{
    public IEnumerable<Finding> Errors => Findings.Where(finding => finding.Severity == Severity.Error);

    public IEnumerable<Finding> Warnings => Findings.Where(finding => finding.Severity == Severity.Warning);
}
