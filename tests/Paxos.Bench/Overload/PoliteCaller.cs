using System.Diagnostics;
using System.Text.Json;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.Bench;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Overload;

/// <summary>How long a put and a get took together. A pair that failed counts with the time until it did.</summary>
internal sealed record PoliteResult(long Pairs, int Failed, double MedianMs, double P99Ms);

/// <summary>
/// A caller that puts a small value, gets it and pauses, on a connection of its own. It is a process of its own, too: in that of the load
/// it would wait for the load's turns in the thread pool.
/// </summary>
internal sealed class PoliteCaller : IDisposable
{
    /// <summary>The option with which this program is the caller.</summary>
    public const string Option = "--be-polite-caller";

    private const int WarmUpPairs = 100;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    private readonly Process process;

    private PoliteCaller(Uri address)
    {
        process = Process.Start(new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "Paxos.Bench"), [Option, address.ToString()])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
    }

    /// <summary>Returns when the caller has warmed up.</summary>
    public static async Task<PoliteCaller> StartAsync(Uri address)
    {
        var caller = new PoliteCaller(address);
        await caller.process.StandardOutput.ReadLineAsync();
        return caller;
    }

    /// <summary>The caller's process: one line of input begins a measurement, and the next one ends it.</summary>
    public static async Task RunAsync(string address)
    {
        using var connection = new Connection(new Uri(address));
        var left = WarmUpPairs;
        await CallAsync(connection, () => left-- > 0, TimeSpan.Zero);
        Console.WriteLine();
        while (await ReadLineAsync() is not null)
        {
            var end = ReadLineAsync();
            Console.WriteLine(JsonSerializer.Serialize(await CallAsync(connection, () => !end.IsCompleted, Pause)));
        }
    }

    /// <summary>Calls for as long as <paramref name="load"/> runs.</summary>
    public async Task<PoliteResult> MeasureAsync(Func<Task> load)
    {
        await process.StandardInput.WriteLineAsync();
        await load();
        await process.StandardInput.WriteLineAsync();
        return JsonSerializer.Deserialize<PoliteResult>((await process.StandardOutput.ReadLineAsync())!)!;
    }

    public void Dispose()
    {
        process.Kill();
        process.Dispose();
    }

    // The console's reader blocks, whichever method is called.
    private static Task<string?> ReadLineAsync() =>
        Task.Factory.StartNew(Console.ReadLine, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private static async Task<PoliteResult> CallAsync(Connection connection, Func<bool> goesOn, TimeSpan pause)
    {
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("polite"), Value = BenchKeys.RandomValue(Load.ValueBytes) };
        var latencies = new LatencyHistogram();
        var failed = 0;
        while (goesOn())
        {
            var start = Stopwatch.GetTimestamp();
            try
            {
                await connection.Etcd.Keys.PutAsync(put, deadline: Connection.Deadline);
                await connection.Etcd.Keys.RangeAsync(new RangeRequest { Key = put.Key }, deadline: Connection.Deadline);
            }
            catch (RpcException)
            {
                failed++;
            }

            latencies.Record(Stopwatch.GetElapsedTime(start));
            await Task.Delay(pause);
        }

        return new(latencies.Count, failed, latencies.Quantile(0.5).TotalMilliseconds, latencies.Quantile(0.99).TotalMilliseconds);
    }
}
