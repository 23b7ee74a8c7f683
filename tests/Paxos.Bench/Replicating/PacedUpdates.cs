using System.Collections.Concurrent;
using System.Diagnostics;
using Google.Protobuf;
using Paxos.Bench.Overload;
using Paxos.Cli.Bench;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Replicating;

/// <summary>Kubernetes' conditional updates of objects of 2 KiB, as fast as possible or at a fixed rate.</summary>
internal sealed class PacedUpdates(Uri address) : IDisposable
{
    private const int WorkerCount = 128;
    private const int KeyCount = 2_048;

    private readonly ByteString value = BenchKeys.RandomValue(2_048);
    private readonly Connection connection = new(address);
    private readonly long[] revisions = new long[KeyCount];

    /// <summary>The timestamp at which each revision was acknowledged.</summary>
    public ConcurrentDictionary<long, long> Acknowledged { get; } = new();

    public long Revision => revisions.Max();

    /// <returns>The updates a second that were reached.</returns>
    public async Task<double> RunAsync(double perSecond, Task until)
    {
        var clock = Stopwatch.StartNew();
        var counts = await Task.WhenAll(Enumerable.Range(0, WorkerCount).Select(async worker =>
        {
            var number = worker;
            for (; !until.IsCompleted; number += WorkerCount)
            {
                await Task.Delay(TimeSpan.FromSeconds(Math.Max(0, (number / perSecond) - clock.Elapsed.TotalSeconds)));
                await UpdateAsync(number % KeyCount);
            }

            return number / WorkerCount;
        }));
        await until;
        return counts.Sum() / clock.Elapsed.TotalSeconds;
    }

    public async Task CompactAsync() => await connection.Etcd.Keys.CompactAsync(new() { Revision = Revision, Physical = true });

    public void Dispose() => connection.Dispose();

    private async Task UpdateAsync(int index)
    {
        var key = ByteString.CopyFromUtf8($"/registry/pods/{index}");
        var update = new TxnRequest
        {
            Compare = { new Compare { Key = key, Target = Compare.Types.CompareTarget.Mod, ModRevision = revisions[index] } },
            Success = { new RequestOp { RequestPut = new() { Key = key, Value = value } } },
            Failure = { new RequestOp { RequestRange = new() { Key = key } } },
        };
        var done = await connection.Etcd.Keys.TxnAsync(update, deadline: Connection.Deadline);
        revisions[index] = done.Succeeded ? done.Header.Revision : throw new InvalidOperationException($"Update {index} has failed.");
        Acknowledged[done.Header.Revision] = Stopwatch.GetTimestamp();
    }
}
