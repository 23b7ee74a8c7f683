using Paxos.ApiServer.Tests.Tools;
using Paxos.Operator.Api.Definition;

namespace Paxos.Operator.Tests.Definition;

/// <summary>
/// The definition and the examples of its rules, given to the API server that PAXOS_TEST_KUBECONFIG names: only a real one runs the
/// rules. Without one there is nothing to say. The chart must be installed; nothing of these tests stays.
/// </summary>
public sealed class GivenServerTests : IAsyncLifetime
{
    private static readonly string? Given =
        Environment.GetEnvironmentVariable("PAXOS_TEST_KUBECONFIG") is { Length: > 0 } file ? file : null;

    private static readonly string[] OnlyTry = ["--dry-run=server", "-f"];

    private readonly string @namespace = $"paxos-rules-{Guid.NewGuid().ToString("N")[..8]}";
    private readonly string home = Directory.CreateTempSubdirectory("paxos-rules-").FullName;
    private Tool? kubectl;

    public static TheoryData<string> Names => CelRuleTests.Names;

    public async Task InitializeAsync()
    {
        if (Given is not null)
        {
            File.Copy(Given, Path.Combine(home, "kubeconfig"));
            kubectl = Tool.Find("kubectl", home);
            await kubectl.RunAsync("create", "namespace", @namespace);
        }
    }

    public async Task DisposeAsync()
    {
        if (kubectl is not null)
        {
            await kubectl.RunAsync("delete", "namespace", @namespace, "--wait=false");
        }

        Directory.Delete(home, recursive: true);
    }

    [Fact]
    public async Task The_server_accepts_the_definition_and_the_cost_of_every_rule()
    {
        if (kubectl is null)
        {
            return;
        }

        var file = Path.Combine(Repository.Root, "manifests", "crd", "paxosclusters.yaml");
        var said = await kubectl.RunAsync(["apply", "--server-side", "--force-conflicts", .. OnlyTry, file]);

        Assert.Equal($"customresourcedefinition.apiextensions.k8s.io/{ClusterDefinition.Name} serverside-applied (server dry run)\n", said);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Every_rule_accepts_and_rejects_its_examples(string name)
    {
        if (kubectl is null)
        {
            return;
        }

        var verb = "create";
        foreach (var old in CelRuleTests.Examples(name, "old"))
        {
            await kubectl.RunAsync("--namespace", @namespace, "create", "-f", old);
            if (Path.ChangeExtension(old, "status.json") is var status && File.Exists(status))
            {
                var patch = $"{{\"status\": {await File.ReadAllTextAsync(status)}}}";
                await kubectl.RunAsync(
                    "--namespace", @namespace, "patch", "--subresource=status", "--type=merge", "-f", old, "-p", patch);
            }

            verb = "replace";
        }

        foreach (var file in CelRuleTests.Examples(name, "accepted"))
        {
            var (code, text) = await InSpaceAsync([verb, .. OnlyTry, file]);
            Assert.True(code == 0, $"{file}: {text}");
        }

        foreach (var file in CelRuleTests.Examples(name, "refused"))
        {
            var (code, text) = await InSpaceAsync([verb, .. OnlyTry, file]);
            Assert.True(code != 0 && text.Contains($"(rule {name})", StringComparison.Ordinal), $"{file}: {text}");
        }
    }

    private Task<(int Code, string Text)> InSpaceAsync(params string[] arguments) =>
        kubectl!.TryAsync(null, ["--namespace", @namespace, .. arguments]);
}
