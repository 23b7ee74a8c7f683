using System.Diagnostics;
using Grpc.Core;
using Paxos.Primitives;
using Paxos.Processes;
using Paxos.Processes.Isolation;

namespace Paxos.Chaos.Aging;

/// <summary>One cluster goes through every release, and then ages. Nothing may keep growing, and its archive must restore.</summary>
internal sealed class AgingRun(ChaosArguments arguments, Progress progress)
{
    // In each round, so that the log passes the size for a new base backup every few minutes.
    private const int LargeMebibytes = 8;

    private const int WritesAfterIncident = 500;
    private const int LogLines = 2_000;

    private readonly Report report = new(progress);
    private readonly StandingKeys keys = new();
    private readonly string output = Directory.CreateDirectory(Path.Combine("artifacts", "chaos", $"aging-{arguments.Seed}")).FullName;

    /// <returns>The program's exit code.</returns>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            await using var undo = new Undo(progress);
            var folder = Directory.CreateTempSubdirectory("paxos-aging-").FullName;
            undo.Add($"the folder {folder}", () => Task.Run(() => Directory.Delete(folder, recursive: true)));
            var cluster = new AgedCluster(folder, undo, progress);
            undo.Add("a copy of the logs", () => Task.Run(() => SaveLogs(cluster.Processes)));
            await cluster.GrowUpAsync(keys, cancellationToken);
            await AgeAsync(cluster, cancellationToken);
            await RestoreAsync(cluster, folder);
        }
        catch (Exception failure) when (failure is InvalidOperationException or TimeoutException or IOException or RpcException
            or OperationCanceledException or NotSupportedException)
        {
            report.Check("the run came to its end", failure.Message);
        }

        progress.Say($"Samples, curves and logs are in {output}.");
        return report.End();
    }

    private static string? FindCriticalEvent(ProcessCluster cluster) => cluster.Nodes
        .SelectMany(node => node.LogTail(LogLines).Split('\n'))
        .FirstOrDefault(line => line.Contains(" crit: ", StringComparison.Ordinal));

    private async Task AgeAsync(AgedCluster cluster, CancellationToken cancellationToken)
    {
        var incidents = new Incidents(cluster.Processes);
        var curves = Curve.AllOf(incidents, cluster.Archive);
        var results = new CurveReport(curves, arguments.Duration, progress);
        var random = new Prng(arguments.Seed);
        var clock = Stopwatch.StartNew();
        string? critical = null;
        for (var round = 0; clock.Elapsed < arguments.Duration; round++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var (name, happen) = incidents.All[round % incidents.All.Count];
            using var route = cluster.Connect();
            var summary = await Round.RunAsync($"round{round}", route, random.NextBits(), async load =>
            {
                load.Requests.WriteLarge(LargeMebibytes);
                await happen();
                await load.UntilAcknowledgedAsync(WritesAfterIncident, load.Now);

                // No incident starts a node that has ended by itself, so this also notices such an end.
                await cluster.Processes.UntilReadyAsync();
            });
            curves.ToList().ForEach(curve => curve.Samples.Add(curve.Measure()));
            results.Save(output);
            critical ??= FindCriticalEvent(cluster.Processes);
            progress.Say($"Round {round + 1}, {name}: {summary}");
        }

        results.Judge(report);
        report.Check("no node logs a critical event", critical);
        using var last = cluster.Connect();
        report.Check("the keys of every release are unchanged", await keys.FindDifferenceAsync(last));
    }

    // No new base backup is asked for, so the restore replays the log up to the last upload of nodes that stop.
    private async Task RestoreAsync(AgedCluster cluster, string folder)
    {
        foreach (var node in cluster.Processes.Nodes)
        {
            await node.StopAsync();
        }

        var control = Path.Combine(AppContext.BaseDirectory, "paxosctl");
        progress.Say((await Command.RunAsync(folder, control, "backup", "verify", "--archive", cluster.Archive)).Trim());
        string[] settings = [$"restoreFrom: {cluster.Archive}", "clientCertAuth: true"];
        await using var restored = AgedCluster.Place(Path.Combine(folder, "restored"), () => NodeUnderTest.Path, settings);
        restored.StartMissing();
        await restored.UntilReadyAsync();
        report.Check("a new cluster restores exactly those keys from the archive", await keys.FindDifferenceAsync(restored.Clients[0]));
    }

    private void SaveLogs(ProcessCluster cluster)
    {
        foreach (var node in cluster.Nodes)
        {
            File.WriteAllText(Path.Combine(output, $"{node.Name}.log"), node.LogTail(LogLines));
        }
    }
}
