using System.Diagnostics;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using static Paxos.Bench.Stalling.StoreProbe;

namespace Paxos.Bench.Overload;

/// <summary>Callers of a queue's or a lock's transaction: put a key, and get the oldest key of its prefix.</summary>
internal static class QueueCallers
{
    private const int KeysMax = 1_000_000;
    private const int KeysPerRound = 10_000;
    private const int PutsPerTransaction = 125;

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(500);

    private static readonly RangeRequest Oldest = new()
    {
        Key = Key("q/"),
        RangeEnd = Key("q0"),
        Limit = 1,
        SortTarget = RangeRequest.Types.SortTarget.Create,
        SortOrder = RangeRequest.Types.SortOrder.Ascend,
    };

    private static readonly TxnRequest Enqueue = new()
    {
        Success = { new RequestOp { RequestPut = new() { Key = Key("q/new") } }, new RequestOp { RequestRange = Oldest } },
    };

    /// <summary>Fills the prefix until one transaction takes so long, and returns the number of keys.</summary>
    public static async Task<int> FillAsync(Connection connection, TimeSpan cost)
    {
        var keys = 0;
        for (; keys < KeysMax && await MeasureFastestAsync(connection) < cost; keys += KeysPerRound)
        {
            var puts = Enumerable.Range(keys, KeysPerRound).Select(it => new RequestOp { RequestPut = new() { Key = Key($"q/{it:D7}") } });
            await Parallel.ForEachAsync(
                puts.Chunk(PutsPerTransaction),
                async (part, token) => await connection.Etcd.Keys.TxnAsync(new() { Success = { part } }, cancellationToken: token));
        }

        return keys;
    }

    /// <summary>Calls with retries until it is cancelled, and returns the number of transactions that succeeded.</summary>
    public static async Task<int> RunAsync(IReadOnlyList<Connection> connections, int callers, TimeSpan timeout, CancellationToken over)
    {
        var counts = await Task.WhenAll(Enumerable.Range(0, callers).Select(async caller =>
        {
            var count = 0;
            while (!over.IsCancellationRequested)
            {
                try
                {
                    await connections[caller % connections.Count].Etcd.Keys.TxnAsync(Enqueue, null, DateTime.UtcNow + timeout, over);
                    count++;
                }
                catch (RpcException)
                {
                    await Task.WhenAny(Task.Delay(RetryPause, over));
                }
            }

            return count;
        }));
        return counts.Sum();
    }

    private static async Task<TimeSpan> MeasureFastestAsync(Connection connection)
    {
        var times = new List<TimeSpan>();
        while (times.Count < 10)
        {
            var start = Stopwatch.GetTimestamp();
            await connection.Etcd.Keys.TxnAsync(Enqueue, deadline: Connection.Deadline);
            times.Add(Stopwatch.GetElapsedTime(start));
        }

        return times.Min();
    }
}
