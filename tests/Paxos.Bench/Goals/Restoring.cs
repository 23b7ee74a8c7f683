using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Bench.Output;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>How soon three combined nodes serve from an archive and from a snapshot of etcd, and how fast an archive is verified.</summary>
/// <param name="mebibytes">The values in etcd's snapshot.</param>
internal sealed class Restoring(int mebibytes, string etcdServer, TextWriter progress)
{
    private const int SnapshotValueBytes = 16 << 10;

    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        var folder = SystemStart.NewFolder();
        try
        {
            return
            [
                .. await MeasureArchiveAsync($"{folder}/small", Memory.ManyKeys / 10),
                .. await MeasureArchiveAsync($"{folder}/large", Memory.ManyKeys),
                await MeasureSnapshotAsync($"{folder}/etcd.db"),
            ];
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<double> BeginFromAsync(string source)
    {
        var clock = Stopwatch.StartNew();
        await using var system = await PaxosCluster.StartCombinedWithAsync($"beginFrom: {source}", "quotaMebibytes: 4096");
        await system.Cluster.Clients[0].PutAsync("first", "write");
        return clock.Elapsed.TotalSeconds;
    }

    private async Task<Figure[]> MeasureArchiveAsync(string archive, int keys)
    {
        await progress.WriteLineAsync($"Writing {keys} keys.");
        var control = (await Programs.BuildAsync(Programs.FindRoot())).Control;
        await using (var system = await PaxosCluster.StartCombinedWithAsync($"archive: {archive}"))
        {
            await BuiltInClient.PutAsync(system, keys, keys);
            await Command.RunAsync(".", control, "--endpoints", system.Cluster.Clients[0].Endpoint, "backup", "now", "--wait");
        }

        var clock = Stopwatch.StartNew();
        var peak = 0.0;
        using var verify = Process.Start(
            new ProcessStartInfo(control, ["backup", "verify", "--archive", archive, "-o", "json"]) { RedirectStandardOutput = true })!;
        var output = verify.StandardOutput.ReadToEndAsync();
        for (; !output.IsCompleted; await Task.WhenAny(output, Task.Delay(20)))
        {
            verify.Refresh();
            peak = Math.Max(peak, ReadMebibytes(verify));
        }

        var seconds = clock.Elapsed.TotalSeconds;
        var found = JsonNode.Parse(await output)!;
        return !(bool)found["good"]! ? throw new InvalidOperationException($"The archive is damaged: {found}") :
        [
            new(Table.Text($"three nodes serve {keys:#,0} keys from an archive"), await BeginFromAsync(archive), "s", AtMost: 60),
            new(Table.Text($"`backup verify` of {keys:#,0} keys"), (long)found["revisions"]! / seconds, "changes/s", AtLeast: 100_000,
                Details: Table.Text($"{seconds:0.0} s and {peak:0} MiB, with values of {Load.ValueBytes} bytes")),
        ];

        static double ReadMebibytes(Process process)
        {
            try
            {
                return process.WorkingSet64 / 1_048_576.0;
            }
            catch (InvalidOperationException)
            {
                // It has just ended.
                return 0;
            }
        }
    }

    private async Task<Figure> MeasureSnapshotAsync(string file)
    {
        await progress.WriteLineAsync($"Writing {mebibytes} MiB to etcd.");
        double theirs;
        await using (var etcd = await EtcdCluster.StartAsync(() => etcdServer, "--quota-backend-bytes=8000000000"))
        {
            await Load.FillAsync(etcd, mebibytes, SnapshotValueBytes);
            await Command.RunAsync(".", EtcdPrograms.Client, "--endpoints", $"{etcd.Endpoints[0]}", "snapshot", "save", file);
            theirs = (await etcd.RestoreAsync(file)).TotalSeconds;
        }

        var ours = await BeginFromAsync(file);
        return new Figure("time to restore a snapshot of etcd ÷ etcd's own time", ours / theirs, "", AtMost: 1, Details: Table.Text(
            $"{ours:0.0} s against {theirs:0.0} s with the restore; {new FileInfo(file).Length / 1e6:#,0} MB, values of 16 KiB"));
    }
}
