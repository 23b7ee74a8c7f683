using System.Net;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.Tests.Definition;

/// <summary>The examples of the rules, given to the API server. It only takes a definition whose rules compile and are cheap.</summary>
[Trait("Area", "kubernetes")]
public sealed class ServerRuleTests
{
    public static TheoryData<string> Names => CelRuleTests.Names;

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Every_rule_accepts_and_rejects_its_examples(string name) =>
        Assert.Equal("", string.Join('\n', await MisjudgedAsync(name, Kind.Cluster)));

    [LongTheory]
    [InlineData("acceptors-odd", "self.acceptors.replicas % 2 == 1", "self.acceptors.replicas % 2 <= 1", "refused.yaml: accepted")]
    [InlineData("trim-copies", "trimCopies <= ", "trimCopies < ", "accepted.yaml: PATCH")]
    public async Task A_bug_that_is_planted_in_a_rule_is_caught(string name, string right, string wrong, string finding)
    {
        // In a group of its own, where no other test meets it.
        var group = $"{name}.planted.paxos.dev";
        await (await SharedKubernetes.GetAsync()).DefineAsync(SharedKubernetes.Definition
            .Replace("name: paxosclusters.paxos.dev\n", $"name: paxosclusters.{group}\n", StringComparison.Ordinal)
            .Replace("group: paxos.dev\n", $"group: {group}\n", StringComparison.Ordinal)
            .Replace(right, wrong, StringComparison.Ordinal));

        var misjudged = await MisjudgedAsync(name, Kind.Cluster with { ApiVersion = $"{group}/v1alpha1" });

        Assert.StartsWith(finding, Assert.Single(misjudged), StringComparison.Ordinal);
    }

    // The examples of a rule that the server does not judge as their names say.
    private static async Task<List<string>> MisjudgedAsync(string name, Kind kind)
    {
        var api = await (await SharedKubernetes.GetAsync()).CreateNamespaceAsync();
        foreach (var old in CelRuleTests.Examples(name, "old"))
        {
            var made = await ApplyAsync(old, isDryRun: false);
            if (Path.ChangeExtension(old, "status.json") is var status && File.Exists(status))
            {
                await api.MergeAsync(kind, $"{made}/status", $"{{\"status\": {await File.ReadAllTextAsync(status)}}}");
            }
        }

        var misjudged = new List<string>();
        foreach (var file in CelRuleTests.Examples(name, "accepted").Concat(CelRuleTests.Examples(name, "refused")))
        {
            var failure = await Record.ExceptionAsync(() => ApplyAsync(file, isDryRun: true));
            var isRefused = failure is HttpRequestException { StatusCode: HttpStatusCode.UnprocessableEntity }
                && failure.Message.Contains($"(rule {name})", StringComparison.Ordinal);
            if (Path.GetFileName(file).StartsWith("refused", StringComparison.Ordinal) ? !isRefused : failure is not null)
            {
                misjudged.Add($"{Path.GetFileName(file)}: {failure?.Message ?? "accepted"}");
            }
        }

        return misjudged;

        async Task<string> ApplyAsync(string file, bool isDryRun)
        {
            var text = (await File.ReadAllTextAsync(file)).Replace(Kind.Cluster.ApiVersion, kind.ApiVersion, StringComparison.Ordinal);
            return (await api.ApplyAsync(kind, YamlJson.Read(text).Single().Name, text, isDryRun: isDryRun)).Name;
        }
    }
}
