using System.Diagnostics;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Bench.Systems;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Rounds;

/// <summary>Resident mebibytes, as the mean of a system's processes right after the last put, and what else a large store costs.</summary>
/// <param name="FewKeys">After <see cref="Memory.PutsOverFewKeys"/> puts over <see cref="Load.Keys"/> keys, none compacted.</param>
/// <param name="ManyKeys">After one put of each of <see cref="Memory.ManyKeys"/> keys, in a new cluster.</param>
/// <param name="PutsPerSecond">Of those puts.</param>
/// <param name="RestartSeconds">From the start of a killed process with those keys until it answers a linearizable read.</param>
/// <param name="Restarted">Of that process then.</param>
internal sealed record MemoryResult(double FewKeys, double ManyKeys, double PutsPerSecond, double RestartSeconds, double Restarted);

/// <summary>Measures a <see cref="MemoryResult"/>.</summary>
internal sealed class Memory(TextWriter progress)
{
    public const int PutsOverFewKeys = 300_000;
    public const int ManyKeys = 1_000_000;

    // The others elect a leader meanwhile, which is no part of a restart.
    private static readonly TimeSpan Downtime = TimeSpan.FromSeconds(3);

    public async Task<MemoryResult> MeasureAsync(Func<Task<ISystem>> start)
    {
        double fewKeys;
        await using (var small = await start())
        {
            (fewKeys, _) = await FillAsync(small, PutsOverFewKeys, Load.Keys);
        }

        await using var system = await start();
        var (manyKeys, perSecond) = await FillAsync(system, ManyKeys, ManyKeys);
        var before = system.ProcessIds;
        var clock = new Stopwatch();
        await system.WithoutLeaderAsync(async _ =>
        {
            await Task.Delay(Downtime);
            clock.Start();
        });
        foreach (var endpoint in system.Endpoints)
        {
            using var channel = new EndpointChannel(endpoint, Load.Timeout);
            await channel.Etcd.Keys.RangeAsync(new RangeRequest { Key = ByteString.CopyFromUtf8("anything") });
        }

        var restarted = ProcessUsage.ResidentMebibytes(system.ProcessIds.Except(before).Single());
        return new(fewKeys, manyKeys, perSecond, clock.Elapsed.TotalSeconds, restarted);
    }

    private async Task<(double Mebibytes, double PerSecond)> FillAsync(ISystem system, int puts, int keys)
    {
        await progress.WriteLineAsync($"{system.Name}: {puts} puts over {keys} keys");
        var perSecond = await BuiltInClient.PutAsync(system, puts, keys);
        return (system.ProcessIds.Average(ProcessUsage.ResidentMebibytes), perSecond);
    }
}
