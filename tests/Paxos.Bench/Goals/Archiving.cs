using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Goals;

/// <summary>What an archive in a folder costs three combined nodes, and what it lacks when they are all killed under load.</summary>
internal sealed class Archiving(int rounds, TextWriter progress)
{
    // The default interval, so that each round has its upload.
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(10);

    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        var folder = SystemStart.NewFolder();
        try
        {
            return await MeasureAsync(folder);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static Task<LoadResult> PutAsync(PaxosCluster system, TimeSpan duration) =>
        Load.On(system).RunAsync(BenchWorkload.Put, Load.Writers, TimeSpan.Zero, duration, CancellationToken.None);

    private static async Task<(double Rate, double Memory)> WriteAsync(PaxosCluster system)
    {
        var writes = PutAsync(system, Round);
        var memory = 0.0;
        for (; !writes.IsCompleted; await Task.Delay(200))
        {
            memory = Math.Max(memory, ProcessUsage.ResidentMebibytes(system.ProcessIds[0]));
        }

        return ((await writes).PerSecond, memory);
    }

    private async Task<IReadOnlyList<Figure>> MeasureAsync(string folder)
    {
        await using var plain = await PaxosCluster.StartCombinedWithAsync();
        await using var archiving = await PaxosCluster.StartCombinedWithAsync($"archive: {folder}");
        var shares = new List<double>();
        var extra = new List<double>();
        for (var round = 0; round < rounds; round++)
        {
            var first = await WriteAsync(round % 2 == 0 ? plain : archiving);
            var second = await WriteAsync(round % 2 == 0 ? archiving : plain);
            var (without, with) = round % 2 == 0 ? (first, second) : (second, first);
            shares.Add(with.Rate / without.Rate);
            extra.Add(with.Memory - without.Memory);
            await progress.WriteLineAsync(Table.Text($"{with.Rate:#,0} puts a second with an archive, {without.Rate:#,0} without."));

            // Without this the stores would grow from round to round.
            foreach (var client in new[] { plain.Cluster.Clients[0], archiving.Cluster.Clients[0] })
            {
                await client.CompactAsync(await client.ReadRevisionAsync());
            }
        }

        var writes = PutAsync(archiving, Round * 2);
        await Task.Delay(Round * 1.5);
        var killedAt = DateTimeOffset.UtcNow;
        await Task.WhenAll(archiving.Members.Select(member => member.KillAsync()));
        await writes;
        using var archive = new ArchiveAccess(new ArchiveLocation(null, folder)).Open(_ => null, CancellationToken.None);
        var lost = killedAt - RestorePlan.Make(archive, new()).History.LastWrite!.Value;
        return
        [
            new Figure("rate of puts with an archive ÷ rate without", shares.Order().ElementAt(rounds / 2), "", AtLeast: 0.97,
                Details: Table.Text($"median of {rounds} pairs of {Round.TotalSeconds} s, {shares.Min():0.00} to {shares.Max():0.00}")),
            new Figure("more resident memory of the node that uploads", extra.Order().ElementAt(rounds / 2), "MiB", AtMost: 64,
                Details: Table.Text($"median of the rounds' peaks, {extra.Min():0} to {extra.Max():0}")),
            new Figure("writes that the archive lacks when all nodes are killed", lost.TotalSeconds, "s", AtMost: Round.TotalSeconds + 1),
        ];
    }
}
