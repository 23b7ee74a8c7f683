using System.Text.Json.Nodes;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Real nodes that upload each second.</summary>
internal static class ArchivingCluster
{
    public static Task<ProcessCluster> StartAsync(int nodes, string archive, params string[] settings) =>
        CombinedCluster.StartAsync(nodes, [$"archive: {archive}", "archiveInterval: 1s", .. settings]);

    public static async Task<CommandLine.Outcome> ControlAsync(this ProcessCluster cluster, params string[] arguments)
    {
        var outcome = await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, .. arguments]);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Error);
        return outcome;
    }

    /// <summary>Waits until the archive has all that was acknowledged so far.</summary>
    public static async Task UntilArchivedAsync(this ProcessCluster cluster, params string[] login)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var learner = cluster.Of("learner")[0];

        // A node's status may be a second old, and would then name a slot before the last writes.
        var now = DateTimeOffset.UtcNow;
        await cluster.UntilAsync("the status is current", async () => (await cluster.Of("client")[0].LookAsync())?.ReportedAt > now);
        var status = await cluster.ControlAsync([.. login, "endpoint", "status", "-w", "json"]);
        var slot = (ulong)JsonNode.Parse(status.Output)![0]!["Status"]!["raftIndex"]!;
        await cluster.UntilAsync($"the archive has slot {slot}", async () =>
            JsonNode.Parse(await http.GetStringAsync(new Uri($"http://127.0.0.1:{learner.WebPort}/status.json")))!["archive"]
                is { } archive && (bool)archive["healthy"]! && (ulong)archive["archivedSlot"]! >= slot);
    }
}
