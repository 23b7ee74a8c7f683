using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.Bench;
using Paxos.Node.Protos.Etcd;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Overload;

/// <summary>Objects of 10 KB that nothing can compress, written and watched as Kubernetes does it.</summary>
internal sealed class ObjectLoad(Uri address, long mebibytes, TextWriter progress) : IDisposable
{
    public const int ValueBytes = 10_000;
    public const int KeyBytes = 40;

    private const int WorkerCount = 64;
    private const int WatcherCount = 3;
    private const string Prefix = "/registry/pods/";

    private static readonly ByteString Noise = BenchKeys.RandomValue(1 << 20);

    private readonly Connection connection = new(address);
    private readonly long[] revisions = new long[(mebibytes << 20) / ValueBytes];

    public int Count => revisions.Length;

    public double Bytes => (double)Count * ValueBytes;

    /// <summary>Creates every object.</summary>
    public Task FillAsync() => WriteAsync(Count, number => (int)number, compactsEvery: long.MaxValue);

    /// <summary>Updates objects at random, and compacts after each tenth of the store.</summary>
    public async Task OverwriteAsync(int times)
    {
        await WriteAsync((long)times * Count, DrawKey, compactsEvery: Count / 10);
        await CompactAsync();
    }

    /// <summary>Deletes seven of each eight neighbouring objects, which leaves no value file empty, and compacts.</summary>
    public async Task ThinOutAsync()
    {
        foreach (var firsts in Enumerable.Range(0, Count / 8).Select(number => 8 * number).Chunk(100))
        {
            var deletions = firsts.Select(first => new DeleteRangeRequest { Key = KeyOf(first + 1), RangeEnd = KeyOf(first + 8) });
            var request = new TxnRequest { Success = { deletions.Select(deletion => new RequestOp { RequestDeleteRange = deletion }) } };
            revisions[firsts[0] + 1] = (await connection.Etcd.Keys.TxnAsync(request, deadline: Connection.Deadline)).Header.Revision;
        }

        await CompactAsync();
    }

    /// <summary>The updates of random objects that reach the slowest of some watchers in a second, each with the object before.</summary>
    public async Task<double> MeasureUpdatesAsync(TimeSpan span)
    {
        using var ending = new CancellationTokenSource();
        using var watching = new Connection(address);
        var events = new long[WatcherCount];
        var watchers = Task.WhenAll(Enumerable.Range(0, WatcherCount).Select(index => WatchAsync(watching, events, index, ending.Token)));
        var writing = Task.WhenAll(Enumerable.Range(0, WorkerCount).Select(async worker =>
        {
            while (!ending.IsCancellationRequested)
            {
                await UpdateAsync(DrawKey(worker));
            }
        }));
        await Task.Delay(span / 5);
        var before = events.Min();
        var clock = Stopwatch.StartNew();
        await Task.Delay(span);
        var rate = (events.Min() - before) / clock.Elapsed.TotalSeconds;
        await ending.CancelAsync();
        await Task.WhenAll(writing, watchers);
        return rate;
    }

    public void Dispose() => connection.Dispose();

    private static ByteString KeyOf(int key) => ByteString.CopyFromUtf8(Prefix + Text($"{key}").PadLeft(KeyBytes - Prefix.Length, '0'));

    // Each worker has keys of its own, so no update meets another one.
    private int DrawKey(long number) => (Random.Shared.Next(Count / WorkerCount) * WorkerCount) + (int)(number % WorkerCount);

    private Task WriteAsync(long count, Func<long, int> keyOf, long compactsEvery) =>
        Task.WhenAll(Enumerable.Range(0, WorkerCount).Select(async worker =>
        {
            for (var number = (long)worker; number < count; number += WorkerCount)
            {
                await UpdateAsync(keyOf(number));
                if ((number + 1) % compactsEvery == 0)
                {
                    await CompactAsync();
                }

                if ((number + 1) % 100_000 == 0)
                {
                    await progress.WriteLineAsync(Text($"{number + 1:#,0} of {count:#,0} written"));
                }
            }
        }));

    private async Task CompactAsync()
    {
        try
        {
            await connection.Etcd.Keys.CompactAsync(new() { Revision = revisions.Max() }, deadline: Connection.Deadline);
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.OutOfRange)
        {
            // The last write was followed by a compaction already.
        }
    }

    private async Task UpdateAsync(int key)
    {
        var name = KeyOf(key);
        var value = Noise.Memory.Slice(Random.Shared.Next(Noise.Length - ValueBytes), ValueBytes);
        var update = new TxnRequest
        {
            Compare = { new Compare { Key = name, Target = Compare.Types.CompareTarget.Mod, ModRevision = revisions[key] } },
            Success = { new RequestOp { RequestPut = new() { Key = name, Value = UnsafeByteOperations.UnsafeWrap(value) } } },
            Failure = { new RequestOp { RequestRange = new() { Key = name } } },
        };
        var done = await connection.Etcd.Keys.TxnAsync(update, deadline: Connection.Deadline);
        revisions[key] = done.Succeeded ? done.Header.Revision : throw new InvalidOperationException($"The update of {key} has failed.");
    }

    private static async Task WatchAsync(Connection over, long[] events, int index, CancellationToken ending)
    {
        using var stream = over.Etcd.Watches.Watch(cancellationToken: ending);
        var first = ByteString.CopyFromUtf8(Prefix);
        var end = ByteString.CopyFromUtf8($"{Prefix[..^1]}0");
        await stream.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = first, RangeEnd = end, PrevKv = true } }, ending);
        try
        {
            await foreach (var response in stream.ResponseStream.ReadAllAsync(ending))
            {
                events[index] += response.Events.Count(change => change.PrevKv?.Value.Length == ValueBytes);
            }
        }
        catch (RpcException) when (ending.IsCancellationRequested)
        {
            // The measurement is over.
        }
    }
}
