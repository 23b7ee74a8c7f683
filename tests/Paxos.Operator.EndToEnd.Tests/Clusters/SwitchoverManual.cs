using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>The blocks of the manual's pages on switchovers, so that tests run them as they stand.</summary>
internal static class SwitchoverManual
{
    public const string Combined = "layout: Combined";
    public const string Separate = "proposers: {replicas: 2}\nlearners: {replicas: 2}\nclients: {replicas: 2}";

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

    /// <summary>Asks for a switchover, and returns the message of its result.</summary>
    public static async Task<string> SwitchAsync(this TestCluster standby, string status, string reason)
    {
        await standby.PatchAsync("""{"replicaOf": {"promote": false}}""");
        await standby.UntilConditionAsync("ReplicaHealthy", "True", "Streaming");
        await standby.PatchAsync("""{"replicaOf": {"promote": true}}""");
        return await standby.UntilConditionAsync("Promoted", status, reason);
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
