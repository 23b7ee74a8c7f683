using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Bench.Changing;

/// <summary>Workers that put without a pause and repeat nothing. It notes how long none of them got an answer.</summary>
internal sealed class SteadyWrites : IAsyncDisposable
{
    public const int Workers = 256;

    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(20);

    private readonly EndpointChannel[] channels;
    private readonly Task workers;
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly System.Threading.Lock gate = new();
    private TimeSpan lastAnswer;
    private TimeSpan longestPause;
    private TaskCompletionSource<TimeSpan>? taken;
    private long failed;
    private volatile bool isStopping;

    public SteadyWrites(ProcessCluster cluster)
    {
        var endpoints = cluster.Of("client").Select(node => new Endpoint(node.Host, node.ClientPort!.Value));
        channels = [.. endpoints.Select(endpoint => new EndpointChannel(endpoint, Load.Timeout))];
        workers = Task.WhenAll(Enumerable.Range(0, Workers).Select(worker => WriteAsync(channels[worker % channels.Length])));
    }

    public long Answered { get; private set; }

    public long Failed => failed;

    /// <summary>The longest time between two answers since the last call. It waits for an answer, so that no pause is cut short.</summary>
    public Task<TimeSpan> TakeLongestPauseAsync()
    {
        lock (gate)
        {
            taken = new(TaskCreationOptions.RunContinuationsAsynchronously);
            return taken.Task.WaitAsync(Load.Timeout);
        }
    }

    /// <summary>Waits for the writes that are under way; the counts are final then.</summary>
    public async ValueTask DisposeAsync()
    {
        isStopping = true;
        await workers;
        Array.ForEach(channels, channel => channel.Dispose());
    }

    private async Task WriteAsync(EndpointChannel channel)
    {
        var value = ByteString.CopyFrom(new byte[Load.ValueBytes]);
        while (!isStopping)
        {
            try
            {
                var put = new PutRequest { Key = ByteString.CopyFromUtf8($"bench/{Random.Shared.Next(Load.Keys)}"), Value = value };
                await channel.Etcd.Keys.PutAsync(put, deadline: DateTime.UtcNow + Load.Timeout);
                OnAnswer();
            }
            catch (RpcException)
            {
                Interlocked.Increment(ref failed);
                await Task.Delay(PauseAfterFailure);
            }
        }
    }

    private void OnAnswer()
    {
        lock (gate)
        {
            var now = clock.Elapsed;
            longestPause = now - lastAnswer > longestPause ? now - lastAnswer : longestPause;
            lastAnswer = now;
            Answered++;
            if (taken is not null)
            {
                taken.SetResult(longestPause);
                taken = null;
                longestPause = TimeSpan.Zero;
            }
        }
    }
}
