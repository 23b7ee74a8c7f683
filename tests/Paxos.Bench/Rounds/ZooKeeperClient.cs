using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Rounds;

/// <summary>The same puts and gets for ZooKeeper, which does not speak etcd's API. It has one session with each server.</summary>
internal sealed class ZooKeeperClient : IRequestClient
{
    // Java compiles the servers while they run, and on few cores that takes long.
    private const int WarmupSeconds = 60;

    private readonly string[] paths = [.. Enumerable.Range(0, Load.Keys).Select(number => $"/{number:D15}")];
    private readonly byte[] value = new byte[Load.ValueBytes];

    public async Task FillAsync(ISystem system)
    {
        await WithSessionsAsync(system, async sessions =>
        {
            foreach (var part in paths.Chunk(Load.Writers))
            {
                await Task.WhenAll(part.Select(path => sessions[0].CreateAsync(path, value)));
            }

            return paths.Length;
        });
        await RunAsync(system, new Run(EtcdWorkload.Put, Load.Writers), WarmupSeconds);
        await RunAsync(system, new Run(EtcdWorkload.Get, Load.Writers), WarmupSeconds / 2);
    }

    public Task<Sample> RunAsync(ISystem system, Run run, int seconds) => WithSessionsAsync(
        system, sessions => Sampling.RunAsync(system, () => RunWorkersAsync(sessions, run, seconds)));

    private static async Task<T> WithSessionsAsync<T>(ISystem system, Func<ZooKeeperSession[], Task<T>> use)
    {
        var sessions = await Task.WhenAll(system.Endpoints.Select(ZooKeeperSession.OpenAsync));
        try
        {
            return await use(sessions);
        }
        finally
        {
            // Closing waits for the library's thread, which has brought the last response.
            await Task.Yield();
            Array.ForEach(sessions, session => session.Dispose());
        }
    }

    private async Task<(BenchCounters, TimeSpan)> RunWorkersAsync(ZooKeeperSession[] sessions, Run run, int seconds)
    {
        var counters = new BenchCounters();
        var window = new BenchWindow(Sampling.Warmup, TimeSpan.FromSeconds(seconds));
        await Task.WhenAll(Enumerable.Range(0, run.Workers).Select(number =>
        {
            // A lone worker is faster at the leader, so it visits each server.
            var next = number;
            return ClosedLoop.RunAsync(
                window,
                counters,
                () => SendAsync(sessions[(run.Workers == 1 ? next++ : number) % sessions.Length], run.Workload),
                () => { },
                CancellationToken.None);
        }));
        return (counters, window.Elapsed);
    }

    private Task SendAsync(ZooKeeperSession session, EtcdWorkload workload)
    {
        var path = paths[Random.Shared.Next(paths.Length)];
        return workload == EtcdWorkload.Put ? session.SetAsync(path, value) : session.SyncAndGetAsync(path);
    }
}
