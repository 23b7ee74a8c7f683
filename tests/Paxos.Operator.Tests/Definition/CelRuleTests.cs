using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Deployment.Definition;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Operator.Tests.Definition;

/// <summary>
/// The validator has each rule of the API server, too, and both accept and reject the same examples: Rules/NAME/accepted*.yaml and
/// refused*.yaml. If the rule is about a change, old.yaml is the resource before it.
/// </summary>
public sealed class CelRuleTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "Paxos.Operator.Tests", "Rules");

    private static readonly string[] Validators =
    [
        "ClusterRules", "PublishRules", "PlacementRules", "PodTemplateRules", "ServiceRules", "CompactionRules", "SecurityRules",
        "QuotaRules", "LayoutRules", "ReplicaRules", "BackupRules",
    ];

    // Rules that only the validator checks, each with the reason.
    private static readonly Dictionary<string, string> ValidatorOnly = new()
    {
        ["survives-failures"] = "It is a warning, which the operator reports as a condition.",
        ["quota-memory"] = "It is a warning, because the memory of a store is an estimate.",
        ["version-supported"] = "The server also checks its rules when the operator writes the status, which must say why.",
        ["reserved-names"] = "The server would estimate its cost for texts of any length. The operator rejects the resource and says why.",
        ["unique-names"] = "As above.",
        ["auth-lists"] = "As above.",
        ["quota-list"] = "As above.",
        ["quota-overlap"] = "It is a warning, because nested quotas are valid.",
        ["bootstrap-conflict"] = "It is a warning, because released versions accept these resources.",
        ["replica-plaintext"] = "It is a warning, because a source may have users and no TLS.",
        ["server-names"] = "Older servers cannot parse addresses.",
        ["auth-lost"] = "It depends on the record, which the server cannot read.",
        ["auth-off"] = "It is a warning, because users are switched off for a while without deleting the lists.",
    };

    public static TheoryData<string> Names => [.. CelRules.All.Select(rule => rule.Name).Distinct()];

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_rule_refuses_its_examples_and_nothing_else_does(string name)
    {
        var rules = CelRules.All.Where(rule => rule.Name == name).ToList();
        var refused = Examples(name, "refused").Select(file => (File: file, Errors: Errors(name, file))).ToList();

        foreach (var (file, errors) in refused)
        {
            Assert.NotEmpty(errors);
            Assert.All(errors, error => Assert.True(error.Rule == rules[0].ValidatorRule, $"{file}: {error}"));
        }

        foreach (var rule in rules)
        {
            Assert.True(
                refused.Any(example => example.Errors.Any(error => error.Path == rule.Path)), $"No example breaks {name} at {rule.Path}.");
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_rule_accepts_its_valid_examples(string name)
    {
        var accepted = Examples(name, "accepted");

        Assert.NotEmpty(accepted);
        Assert.All(accepted, file => Assert.Empty(Errors(name, file)));
    }

    [Fact]
    public void Every_rule_of_the_validator_is_also_a_CEL_rule_or_has_a_reason_not_to_be()
    {
        var cited = Validators
            .Select(type => Path.Combine(Repository.Root, "operator", "Paxos.Deployment", "Validation", $"{type}.cs"))
            .Append(Path.Combine(Folder, "..", "Definition", "TransitionRules.cs"))
            .SelectMany(file => Regex.Matches(File.ReadAllText(file), "(?:AddError|AddWarning)\\(\\s*\"([a-z-]+)\""))
            .Select(match => match.Groups[1].Value)
            .Distinct()
            .ToList();

        Assert.True(cited.Count > 15);
        Assert.Empty(cited.Except(CelRules.All.Select(rule => rule.Name)).Except(ValidatorOnly.Keys));
        Assert.Empty(ValidatorOnly.Keys.Except(cited));
    }

    [Fact]
    public void Every_rule_can_stand_in_the_definition()
    {
        Assert.All(CelRules.All, rule =>
        {
            Assert.DoesNotContain(rule.Message, c => c is '\'' or '%');
            Assert.DoesNotContain('\n', rule.MessageExpression);
            Assert.EndsWith(".", rule.Message, StringComparison.Ordinal);
            Assert.StartsWith(rule.Scope, rule.Path, StringComparison.Ordinal);
            Assert.Equal(rule.Expression.Count(c => c == '('), rule.Expression.Count(c => c == ')'));
            Assert.Equal(rule.MessageExpression.Count(c => c == '('), rule.MessageExpression.Count(c => c == ')'));
            Assert.True(rule.Scope is "spec" or "", $"{rule.Name} stands on {rule.Scope}, which can be left out.");
        });
        Assert.Equal(CelRules.All.Count, CelRules.All.Select(rule => (rule.Scope, rule.Expression)).Distinct().Count());
    }

    [Fact]
    public void No_folder_of_examples_is_without_a_rule() =>
        Assert.Empty(Directory.EnumerateDirectories(Folder).Select(Path.GetFileName).Except(CelRules.All.Select(rule => rule.Name)));

    internal static List<string> Examples(string name, string prefix) =>
        [.. Directory.EnumerateFiles(Path.Combine(Folder, name), $"{prefix}*.yaml").Order(StringComparer.Ordinal)];

    private static List<Finding> Errors(string name, string file)
    {
        var reading = ClusterReader.Read(File.ReadAllText(file));
        var old = Path.Combine(Folder, name, "old.yaml");
        return reading.Cluster is { } cluster && File.Exists(old)
            ? [.. TransitionRules.Check(Read(old), cluster)]
            : [.. reading.Errors];
    }

    // As the operator left it: a text that people write has no status.
    private static PaxosCluster Read(string file)
    {
        var status = Path.ChangeExtension(file, "status.json");
        return Api.Samples.Valid(File.ReadAllText(file)) with
        {
            Status = StatusJson.Read(File.Exists(status) ? JsonNode.Parse(File.ReadAllText(status)) : null),
        };
    }
}
