using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>The blocks of the manual's pages on switchovers, so that tests run them as they stand.</summary>
internal static class SwitchoverManual
{
    public const string Users = """
        tls: {source: Operator}
        auth: {enabled: true, users: [{name: app, roles: [root]}]}
        """;

    private static readonly string[] Pages = ["standby.md", "migrate-from-etcd.md"];

    /// <summary>Returns the first block with some words, without its language and indentation.</summary>
    public static string Block(string words)
    {
        var page = string.Concat(Pages.Select(name => File.ReadAllText(Path.Combine(Repository.Root, "docs", "operate", name))));
        var block = page.Split("```").Where((_, index) => index % 2 == 1).First(it => it.Contains(words, StringComparison.Ordinal));
        return string.Join('\n', block.Split('\n')[1..^1].Select(line => line[3..]));
    }

    public static Task ApplyAsync(this TestCluster cluster, NodeVersions versions, params string[] fields) => cluster.ApplyAsync($$"""
        apiVersion: paxos.dev/v1alpha1
        kind: PaxosCluster
        metadata: {name: {{cluster.Name}} }
        spec:
          version: "{{versions.First}}"
          image: {repository: "{{versions.Repository}}"}
          acceptors: {replicas: 3, storage: {size: 2Gi} }
          {{string.Join('\n', fields).Replace("\n", "\n  ", StringComparison.Ordinal)}}
        """);
}
