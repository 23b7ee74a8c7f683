using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Lock = Paxos.Node.Protos.Etcd.Lock;

namespace Paxos.Processes.Crowds;

/// <summary>What a caller can have many of.</summary>
internal enum Multiplied
{
    Connections,
    Streams,
    Watches,
    WaitingLocks,
    StalledWatchers,
}

/// <summary>Asks a node for more of one thing than fits, and keeps what it gets until it is disposed.</summary>
internal sealed class GreedyCaller(CrowdedNode node, CancellationToken cancellationToken) : IDisposable
{
    private const int Wave = 100;

    private readonly StoreClient client = node.Client.Another(StoreClient.LongTimeout);
    private readonly ConcurrentBag<IDisposable> held = [];
    private AsyncDuplexStreamingCall<WatchRequest, WatchResponse>? watches;
    private int refused;

    public int Asked { get; private set; }

    /// <summary>How many it had when the refusals began. The web server may break the connection of a long flood later.</summary>
    public int Admitted { get; private set; }

    /// <summary>The node's words in one of the refusals.</summary>
    public string Refusal { get; private set; } = string.Empty;

    /// <param name="times">How many times as much as it gets it asks for.</param>
    public async Task AskAsync(Multiplied what, int times)
    {
        var waiter = await HoldLockAsync();
        while (node.Node.IsRunning && (Admitted == 0 || Asked < times * Admitted))
        {
            cancellationToken.ThrowIfCancellationRequested();
            await (what switch
            {
                Multiplied.Connections => EachAsync(() => ConnectAsync(watcher => watcher.ConnectAsync(cancellationToken))),
                Multiplied.StalledWatchers => EachAsync(() => ConnectAsync(watcher => watcher.OpenAsync(cancellationToken))),
                Multiplied.Streams => EachAsync(OpenStreamAsync),
                Multiplied.Watches => CreateWatchesAsync(),
                _ => JoinLockAsync(waiter),
            });
            Asked += Wave;
            Admitted = Admitted == 0 && Volatile.Read(ref refused) is > 0 and var first ? Asked - first : Admitted;
        }

        // Now the streams also hold what waits for callers that do not read.
        await node.PutAsync(what is Multiplied.StalledWatchers or Multiplied.Streams ? 10 : 1);
    }

    public void Dispose()
    {
        client.Dispose();
        watches?.Dispose();
        Array.ForEach([.. held], each => each.Dispose());
    }

    private Task EachAsync(Func<Task> ask) => Task.WhenAll(Enumerable.Range(0, Wave).Select(async _ =>
    {
        try
        {
            await ask();
        }
        catch (Exception failure) when (failure is RpcException || RawWatcher.IsBroken(failure))
        {
            OnRefused((failure as RpcException)?.Status.Detail ?? failure.Message);
        }
    }));

    private void OnRefused(string words)
    {
        Interlocked.Increment(ref refused);
        if (words.IndexOf("etcdserver:", StringComparison.Ordinal) is >= 0 and var start)
        {
            Refusal = words[start..].Split('"')[0];
        }
    }

    private async Task HoldAsync(IDisposable thing, Task opening)
    {
        try
        {
            await opening;
            held.Add(thing);
        }
        catch
        {
            thing.Dispose();
            throw;
        }
    }

    private Task ConnectAsync(Func<RawWatcher, Task> open)
    {
        var watcher = new RawWatcher(node, WatchTransport.Json);
        return HoldAsync(watcher, open(watcher));
    }

    private async Task OpenStreamAsync()
    {
        var call = new Watch.WatchClient(client.Channel).Watch(cancellationToken: cancellationToken);

        // The write fails if the refusal comes first, and the read has the status in either case.
        await call.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = CrowdedNode.Key } })
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await HoldAsync(call, call.ResponseStream.MoveNext());
    }

    private async Task CreateWatchesAsync()
    {
        watches ??= new Watch.WatchClient(client.Channel).Watch(cancellationToken: cancellationToken);
        for (var number = 1; number <= Wave; number++)
        {
            watches.RequestStream.WriteOptions = new(number < Wave ? WriteFlags.BufferHint : 0);
            await watches.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = ByteString.CopyFromUtf8($"{Asked + number}") } });
        }

        for (var number = 0; number < Wave && await watches.ResponseStream.MoveNext(); number++)
        {
            if (watches.ResponseStream.Current.Canceled)
            {
                OnRefused(watches.ResponseStream.Current.CancelReason);
            }
        }
    }

    /// <returns>A request that must wait for the lock.</returns>
    private async Task<LockRequest> HoldLockAsync()
    {
        await new Lock.LockClient(client.Channel).LockAsync(await CreateAsync(), cancellationToken: cancellationToken);
        return await CreateAsync();

        async Task<LockRequest> CreateAsync()
        {
            var lease = await new Lease.LeaseClient(client.Channel).LeaseGrantAsync(new() { TTL = 3_600 });
            return new LockRequest { Name = ByteString.CopyFromUtf8("lock"), Lease = lease.ID };
        }
    }

    // A call that waits shows nothing, so a write behind the wave sets the pace.
    private async Task JoinLockAsync(LockRequest waiter)
    {
        _ = EachAsync(() => new Lock.LockClient(client.Channel).LockAsync(waiter, cancellationToken: cancellationToken).ResponseAsync);
        await client.PutAsync("pace", string.Empty, cancellationToken);
    }
}
