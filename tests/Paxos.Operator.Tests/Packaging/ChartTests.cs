using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Deployment.Definition;
using Paxos.Operator.Planning.Objects;
using YamlDotNet.RepresentationModel;

namespace Paxos.Operator.Tests.Packaging;

public sealed class ChartTests
{
    private const string Chart = "../charts/paxos-operator";

    [Fact]
    public void The_charts_definition_is_what_the_types_make_and_stays_when_the_chart_goes()
    {
        const string Kept = "  {{- if .Values.crds.keep }}\n  annotations:\n    helm.sh/resource-policy: keep\n  {{- end }}\nspec:\n";
        var definitions = $"{ClusterDefinition.ToYaml()}---\n{BackupDefinition.ToYaml()}";
        Assert.DoesNotContain("{{", definitions, StringComparison.Ordinal);

        Golden.Check(
            $"{Chart}/templates/crd.yaml",
            "{{- if and .Values.crds.enabled (not (include \"paxos-operator.crdKeeper\" .)) }}\n"
                + definitions.Replace("\nspec:\n", $"\n{Kept}", StringComparison.Ordinal)
                + "{{- end }}\n");
    }

    [Fact]
    public void Every_value_has_its_place_in_the_schema_and_none_is_there_without_a_value()
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(Read("values.yaml")));
        var values = Keys((YamlMappingNode)stream.Documents.Single().RootNode);
        var schema = JsonNode.Parse(Read("values.schema.json"))!["properties"]!.AsObject();

        Assert.Equal(values, schema.Select(pair => pair.Key).Except(["global"]).Order());
        foreach (var (name, section) in schema.Where(pair => pair.Value!["properties"] is not null && pair.Key != "resources"))
        {
            var inner = (YamlMappingNode)((YamlMappingNode)stream.Documents[0].RootNode).Children[name];
            Assert.Equal(Keys(inner), section!["properties"]!.AsObject().Select(pair => pair.Key).Order());
        }
    }

    [Fact]
    public void The_operator_may_do_what_its_plans_need_and_never_delete_data_or_run_anything_in_a_pod()
    {
        var rules = Rules();

        foreach (var made in DesiredObjects.Build(Objects.ResourceCase.Read("minimal")))
        {
            var plural = made.Kind == "NetworkPolicy" ? "networkpolicies" : made.Kind.ToLowerInvariant() + "s";
            Assert.Superset(new HashSet<string> { "get", "list", "watch", "create", "patch" }, rules[plural]);
        }

        Assert.Equal(["delete", "get", "list", "patch", "watch"], rules["pods"].Order());
        Assert.Equal(["create", "delete", "get", "patch"], rules["secrets"].Order());
        Assert.Equal(["get"], rules["namespaces"]);
        Assert.DoesNotContain(rules.Keys, resource =>
            resource is "nodes" or "*" || resource.StartsWith("pods/", StringComparison.Ordinal));
        Assert.All(rules.Values, verbs => Assert.DoesNotContain("*", verbs));
    }

    [Fact]
    [Trait("Area", "kubernetes")]
    public async Task Rights_on_Secrets_can_be_left_out()
    {
        using var chart = new HelmChart();

        var objects = await chart.ObjectsAsync("--set", "secrets=false");

        Assert.DoesNotMatch("secrets|certificates|namespaces", string.Concat(objects.Select(one => one["rules"]?.ToJsonString())));
    }

    private static Dictionary<string, HashSet<string>> Rules()
    {
        var helpers = Read("templates/_helpers.tpl");
        var found = new Dictionary<string, HashSet<string>>();
        foreach (Match rule in Regex.Matches(helpers, @"resources: \[([^\]]*)\]\s*verbs: \[([^\]]*)\]"))
        {
            foreach (var resource in rule.Groups[1].Value.Split(", "))
            {
                found[resource] = [.. rule.Groups[2].Value.Split(", ")];
            }
        }

        return found;
    }

    private static List<string> Keys(YamlMappingNode node) =>
        [.. node.Children.Keys.Select(key => ((YamlScalarNode)key).Value!).Order(StringComparer.Ordinal)];

    private static string Read(string name) => File.ReadAllText(Path.Combine(Repository.Root, "tests", Chart, name));
}
