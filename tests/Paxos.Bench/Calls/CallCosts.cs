using System.Diagnostics;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;

namespace Paxos.Bench.Calls;

/// <summary>What a case costs.</summary>
/// <param name="IsOfClient">Whether it is the time of the command itself, and not that of the members.</param>
/// <param name="Microseconds">CPU time for one call: of each system, in each round.</param>
internal sealed record CallCost(string Case, bool IsOfClient, double[][] Microseconds);

/// <summary>
/// Times every call by the CPU time of the three members, which depends less on the client than a rate does. The systems take
/// short turns. The time includes what the members take when idle, so a busy machine distorts the cases of a lone caller.
/// </summary>
internal sealed class CallCosts(BenchArguments arguments, TextWriter progress)
{
    // Longer than the 100 ms for which etcd puts off writing its database.
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(150);

    /// <exception cref="NotSupportedException">No case matches, or a command line program is missing.</exception>
    public async Task<IReadOnlyList<CallCost>> MeasureAsync(IReadOnlyList<string> systems)
    {
        var cases = CallCase.All.Where(one => arguments.Cases.IsMatch($"{one}")).ToList();
        if (cases is [])
        {
            throw new NotSupportedException($"No case matches '{arguments.Cases}'. They have names like '{CallCase.All[0]}'.");
        }

        var programs = await Task.WhenAll(systems.Select(system => StorePrograms.FindAsync(system, arguments)));
        if (cases.Any(one => one.Route == CallRoute.Command) && programs.FirstOrDefault(it => !File.Exists(it.Client)) is { } lacking)
        {
            throw new NotSupportedException($"There is no '{lacking.Client}'. Put it there, or leave commands out: --cases 'gRPC|JSON'.");
        }

        List<CallCost> costs = [];
        foreach (var setup in cases.GroupBy(one => one.IsSecure))
        {
            await CallCluster.WithAllAsync(programs, isSecure: setup.Key, async clusters =>
            {
                foreach (var one in setup)
                {
                    costs.AddRange(await MeasureAsync(one, clusters));
                }
            });
        }

        return costs;
    }

    // A lone worker calls each member in turn, because the leader's calls are cheaper.
    private static async Task<int> RunAsync(ICaller[] callers, int workers, TimeSpan duration)
    {
        var clock = Stopwatch.StartNew();
        var calls = await Task.WhenAll(callers.Chunk(callers.Length / workers).Select(async own =>
        {
            var count = 0;
            do
            {
                await own[count++ % own.Length].CallAsync();
            }
            while (clock.Elapsed < duration || count % own.Length != 0);
            return count;
        })).WaitAsync(TimeLimits.Process);
        return calls.Sum();
    }

    private async Task<CallCost[]> MeasureAsync(CallCase one, List<CallCluster> clusters)
    {
        var (ofMembers, ofClient) = (CreateCost(isOfClient: false), CreateCost(isOfClient: true));
        var callers = clusters.Select(cluster => Enumerable.Range(0, Math.Max(one.Callers, CallCluster.MemberCount))
            .Select(number => one.CreateCaller(cluster, number)).ToArray()).ToArray();

        // Connections and streams are opened here. A command keeps none.
        await Task.WhenAll(callers.Where(_ => one.Route != CallRoute.Command).Select(own => RunAsync(own, one.Callers, Turn / 3)));
        for (var round = 0; round < arguments.Rounds; round++)
        {
            foreach (var index in Enumerable.Range(round, clusters.Count).Select(index => index % clusters.Count))
            {
                var (members, children) = (Sampling.ProcessorTimeOf(clusters[index]), ProcessUsage.TimeOfEndedChildren());
                var calls = await RunAsync(callers[index], one.Callers, Turn);
                ofMembers.Microseconds[index][round] = (Sampling.ProcessorTimeOf(clusters[index]) - members).TotalMicroseconds / calls;
                ofClient.Microseconds[index][round] = (ProcessUsage.TimeOfEndedChildren() - children).TotalMicroseconds / calls;
            }
        }

        callers.SelectMany(own => own).ToList().ForEach(caller => caller.Dispose());
        await progress.WriteLineAsync($"{one}: {string.Join(" / ", ofMembers.Microseconds.Select(rounds => $"{rounds.Average():0}"))} µs");
        return one.Route == CallRoute.Command ? [ofMembers, ofClient] : [ofMembers];

        CallCost CreateCost(bool isOfClient) => new($"{one}", isOfClient, [.. clusters.Select(_ => new double[arguments.Rounds])]);
    }
}
