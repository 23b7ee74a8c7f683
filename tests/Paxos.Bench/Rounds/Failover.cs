using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Bench.Systems;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Rounds;

/// <summary>How long it takes until a write is answered again after the leader was killed.</summary>
/// <param name="kills">How often.</param>
/// <param name="progress">Reports progress.</param>
internal sealed class Failover(int kills, TextWriter progress)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan AttemptTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    /// <summary>Measures.</summary>
    /// <returns>The seconds of each kill, shortest first.</returns>
    public async Task<IReadOnlyList<double>> MeasureAsync(Func<Task<ISystem>> start)
    {
        await using var system = await start();
        var waits = new List<double>();
        for (var kill = 1; kill <= kills; kill++)
        {
            await system.WithoutLeaderAsync(async endpoints => waits.Add((await UntilWrittenAsync(endpoints)).TotalSeconds));
            await progress.WriteLineAsync($"{system.Name}, kill {kill} of {kills}: {waits[^1] * 1_000:0} ms");
        }

        waits.Sort();
        return waits;
    }

    // One writer at each remaining node, as client libraries try the others. The first response counts.
    private static async Task<TimeSpan> UntilWrittenAsync(IReadOnlyList<Endpoint> endpoints)
    {
        var clock = Stopwatch.StartNew();
        using var written = new CancellationTokenSource(Timeout);
        await Task.WhenAny(endpoints.Select(endpoint => WriteAsync(endpoint, written.Token)));
        var wait = clock.Elapsed;
        await written.CancelAsync();
        return wait < Timeout ? wait : throw new TimeoutException($"No write was answered within {Timeout.TotalSeconds} s.");
    }

    private static async Task WriteAsync(Endpoint endpoint, CancellationToken cancellationToken)
    {
        using var channel = new EndpointChannel(endpoint, AttemptTime);
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("bench/failover"), Value = ByteString.CopyFromUtf8("x") };
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                await channel.Etcd.Keys.PutAsync(put, deadline: DateTime.UtcNow + AttemptTime, cancellationToken: cancellationToken);
                return;
            }
            catch (RpcException)
            {
                await Task.Delay(Pause, CancellationToken.None);
            }
        }
    }
}
