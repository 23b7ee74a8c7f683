using Paxos.Api.Text;
using Paxos.Api.Yaml;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Finds the only PaxosCluster in a YAML file. Empty documents are ignored, a List is read as its items, and other objects beside the
/// cluster, such as a Namespace, are ignored with a warning.
/// </summary>
/// <param name="Cluster">The cluster; null if there is not exactly one.</param>
/// <param name="Findings">The error if no cluster was chosen; otherwise any warning about ignored objects.</param>
internal sealed record ResourceChoice(DocumentMapping? Cluster, IReadOnlyList<Finding> Findings)
{
    private const string Rule = "The input must contain exactly one PaxosCluster";

    public static ResourceChoice FromDocuments(IReadOnlyList<DocumentNode> documents)
    {
        var objects = documents.SelectMany(Objects).ToList();
        var clusters = objects.OfType<DocumentMapping>().Where(IsCluster).ToList();
        return (clusters, objects) switch
        {
            (_, []) => Failure("one-document", null, $"{Rule}. It is empty."),
            ([var cluster], _) => new ResourceChoice(cluster, WarnOfIgnored([.. objects.Where(other => other != cluster)])),
            ([_, var second, ..], _) => Failure(
                "one-document",
                second.Position,
                $"{Rule}. It has {clusters.Count}, {string.Join(", ", clusters.Select(NameOf))}; the second begins here."),
            (_, [DocumentMapping other]) => WrongKind(other),
            (_, [var other]) => Failure("one-document", other.Position, $"{Rule}: a mapping of fields."),
            (_, [var first, ..]) => Failure(
                "one-document", first.Position, $"{Rule}. None of its {objects.Count} objects has that kind: {KindsOf(objects)}."),
        };
    }

    private static IEnumerable<DocumentNode> Objects(DocumentNode document) => document switch
    {
        DocumentScalar { IsEmpty: true } => [],
        DocumentMapping list when TextOf(list, "kind") is "List" or $"{PaxosCluster.KindName}List" =>
            (list.Find("items") as DocumentSequence)?.Items.SelectMany(Objects) ?? [],
        _ => [document],
    };

    // An object with a misspelt or missing kind counts, so that this error is reported together with all others.
    private static bool IsCluster(DocumentMapping document) => (TextOf(document, "kind"), TextOf(document, "apiVersion")) switch
    {
        ({ } kind, _) => WordSuggestion.FindNearest(kind, [PaxosCluster.KindName]) is not null,
        (null, { } version) => version.StartsWith(PaxosCluster.Group, StringComparison.Ordinal),
        _ => document.Find("spec") is not null,
    };

    private static ResourceChoice WrongKind(DocumentMapping other) => other.Find("kind") is DocumentScalar { IsEmpty: false } kind
        ? Failure("enum", kind.Position, $"kind must be {PaxosCluster.KindName}. It is '{FindingCollector.Shorten(kind.Text)}'.", "kind")
        : Failure("required", other.Position, $"kind is missing. It must be {PaxosCluster.KindName}.", "kind");

    private static ResourceChoice Failure(string rule, TextPosition? position, string text, string path = "") =>
        new(null, [new Finding(Severity.Error, rule, path, text) { Position = position }]);

    private static Finding[] WarnOfIgnored(IReadOnlyList<DocumentNode> others) => others.Count == 0 ? [] :
    [
        new Finding(
            Severity.Warning, "one-document", "", $"Only the PaxosCluster is read. The other objects are ignored: {KindsOf(others)}.")
        {
            Position = others[0].Position,
        },
    ];

    private static string KindsOf(IEnumerable<DocumentNode> objects) =>
        string.Join(", ", objects.Select(one => TextOf(one as DocumentMapping, "kind") ?? "an object without a kind").Distinct());

    private static string NameOf(DocumentMapping cluster) =>
        $"'{TextOf(cluster.Find("metadata") as DocumentMapping, "name")}' on line {cluster.Position.Line}";

    private static string? TextOf(DocumentMapping? owner, string name) =>
        owner?.Find(name) is DocumentScalar { IsEmpty: false } text ? FindingCollector.Shorten(text.Text) : null;
}
