using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Overload;

/// <summary>Writers that each wait for their answer, and count how their puts end.</summary>
internal sealed class Writers(IReadOnlyList<Connection> connections)
{
    // A writer that repeats at once would measure how fast a server refuses.
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(100);

    private long numbers;
    private long done;
    private long failed;
    private long revision;
    private long answeredAt = Environment.TickCount64;

    public long Done => Interlocked.Read(ref done);

    public long Failed => Interlocked.Read(ref failed);

    /// <summary>The revision of a recent put.</summary>
    public long Revision => Interlocked.Read(ref revision);

    /// <summary>Whether no put has succeeded for as long as one may take.</summary>
    public bool IsStuck => Environment.TickCount64 - Interlocked.Read(ref answeredAt) > Load.Timeout.TotalMilliseconds;

    /// <summary>What a writer waits after each put.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>Whether a put that fails is made again.</summary>
    public bool Repeats { get; init; }

    /// <summary>Writes until <paramref name="putOf"/>, which is given 0, 1, 2 and so on, returns null, or the store is stuck.</summary>
    public Task RunAsync(int count, Func<long, PutRequest?> putOf) => Task.WhenAll(Enumerable.Range(0, count).Select(async writer =>
    {
        var keys = connections[writer % connections.Count].Etcd.Keys;
        while (!IsStuck && putOf(Interlocked.Increment(ref numbers) - 1) is { } put)
        {
            while (!await TryPutAsync(keys, put) && Repeats && !IsStuck)
            {
            }

            await Task.Delay(Pause);
        }
    }));

    private async Task<bool> TryPutAsync(KV.KVClient keys, PutRequest put)
    {
        try
        {
            Interlocked.Exchange(ref revision, (await keys.PutAsync(put, deadline: Connection.Deadline)).Header.Revision);
            Interlocked.Exchange(ref answeredAt, Environment.TickCount64);
            Interlocked.Increment(ref done);
            return true;
        }
        catch (RpcException)
        {
            Interlocked.Increment(ref failed);
            await Task.Delay(PauseAfterFailure);
            return false;
        }
    }
}
