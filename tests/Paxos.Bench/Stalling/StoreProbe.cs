using System.Diagnostics;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Bench.Systems;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Stalling;

/// <summary>Fills one server, and measures what an operation costs it and its other callers.</summary>
internal sealed class StoreProbe(ISystem system) : IDisposable
{
    private const int PutsPerTransaction = 100;

    private readonly EndpointChannel channel = new(system.Endpoints[0], Load.Timeout);
    private readonly EndpointChannel bystander = new(system.Endpoints[0], Load.Timeout);

    public KV.KVClient Keys => channel.Etcd.Keys;

    public Lease.LeaseClient Leases => channel.Etcd.Leases;

    public double ResidentMebibytes => ProcessUsage.ResidentMebibytes(system.ProcessIds[0]);

    public static ByteString Key(string text) => ByteString.CopyFromUtf8(text);

    public async Task<long> PutAsync(string key) => (await Keys.PutAsync(new() { Key = Key(key) })).Header.Revision;

    /// <summary>Writes keys in transactions, and returns the revision afterwards.</summary>
    public async Task<long> FillAsync(int count, Func<int, string> keyOf, long lease = 0, int valueBytes = 0)
    {
        var value = ByteString.CopyFrom(new byte[valueBytes]);
        var puts = Enumerable.Range(0, count)
            .Select(it => new RequestOp { RequestPut = new() { Key = Key(keyOf(it)), Value = value, Lease = lease } });
        await Parallel.ForEachAsync(
            puts.Chunk(PutsPerTransaction),
            new ParallelOptions { MaxDegreeOfParallelism = 8 },
            async (part, token) => await Keys.TxnAsync(new() { Success = { part } }, cancellationToken: token));
        return await PutAsync("filled");
    }

    /// <summary>The server's CPU time during some work, in milliseconds.</summary>
    public async Task<double> MeasureCpuAsync(Func<Task> work)
    {
        var before = ProcessUsage.ProcessorTime(system.ProcessIds[0]);
        await work();
        return (ProcessUsage.ProcessorTime(system.ProcessIds[0]) - before).TotalMilliseconds;
    }

    /// <summary>The longest serializable get of another key on another connection during some work, in milliseconds.</summary>
    public async Task<double> MeasureWaitAsync(Func<Task> work)
    {
        var get = new RangeRequest { Key = Key("filled"), Serializable = true };
        await bystander.Etcd.Keys.RangeAsync(get);
        var longest = 0.0;
        var running = work();
        while (!running.IsCompleted)
        {
            var start = Stopwatch.GetTimestamp();
            await bystander.Etcd.Keys.RangeAsync(get);
            longest = Math.Max(longest, Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            await Task.Delay(1);
        }

        await running;
        return longest;
    }

    public void Dispose()
    {
        channel.Dispose();
        bystander.Dispose();
    }
}
