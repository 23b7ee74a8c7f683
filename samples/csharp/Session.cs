using System.Diagnostics;
using dotnet_etcd;
using Etcdserverpb;
using Grpc.Core;

namespace Samples;

/// <summary>
/// A lease that is kept alive and reports when it may have expired. The client's own <c>LeaseKeepAlive</c> ends at the first restart of a
/// node, and the lease then expires unnoticed.
/// </summary>
internal sealed class Session(EtcdClient client, long lease, CancellationTokenSource ending)
{
    private const int Seconds = 10;

    public EtcdClient Client => client;

    public long Lease => lease;

    /// <summary>Cancelled when whatever the session held may belong to somebody else.</summary>
    public CancellationToken Token => ending.Token;

    /// <summary>Runs work with a new lease, whose keys are deleted afterwards.</summary>
    /// <returns>False if the session was lost before the work was done.</returns>
    public static async Task<bool> RunAsync(EtcdClient client, Func<Session, Task> work, CancellationToken stop)
    {
        var sent = new Stopwatch();
        var granted = await Store.RetryAsync(
            () =>
            {
                sent.Restart();
                return client.LeaseGrantAsync(new LeaseGrantRequest { TTL = Seconds }, null, Store.Deadline, stop);
            },
            stop);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var session = new Session(client, granted.ID, ending);
        session.EndAfter(granted.TTL, sent);
        var renewals = session.KeepAliveAsync();
        try
        {
            await work(session);
            return true;
        }
        catch (Exception error) when (error is OperationCanceledException or RpcException { StatusCode: StatusCode.NotFound })
        {
            stop.ThrowIfCancellationRequested();
            return false;
        }
        finally
        {
            await ending.CancelAsync();
            await renewals.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // Where this fails, the next in line waits until the lease expires.
            await session.RevokeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Repeats a call for as long as the session lasts.</summary>
    public Task<T> RetryAsync<T>(Func<Task<T>> call) => Store.RetryAsync(call, Token);

    // The time counts from before the request was sent, so the lease expires here sooner than in the store.
    private void EndAfter(long seconds, Stopwatch sent) =>
        ending.CancelAfter(TimeSpan.FromSeconds(Math.Max(0, seconds - sent.Elapsed.TotalSeconds)));

    private async Task KeepAliveAsync()
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(Seconds / 3.0), Token);
            await RetryAsync(RenewAsync);
        }
    }

    private async Task<bool> RenewAsync()
    {
        var sent = Stopwatch.StartNew();
        using var call = client.GetConnection().LeaseClient.LeaseKeepAlive(null, Store.Deadline, Token);
        await call.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = lease }, Token);
        var isAnswered = await call.ResponseStream.MoveNext(Token);
        if (isAnswered)
        {
            EndAfter(call.ResponseStream.Current.TTL, sent);
        }

        return isAnswered;
    }

    private async Task RevokeAsync()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        await Store.RetryAsync(() => client.LeaseRevokeAsync(new LeaseRevokeRequest { ID = lease }, null, null, limit.Token), limit.Token);
    }
}
