using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Overload;

/// <summary>
/// Keeps leases alive as etcd's Go client does (client/v3/lease.go): on one stream, twice a second it renews those that were last answered
/// a third of their time ago. It gives up a lease that has had no answer for its whole time.
/// </summary>
internal sealed class LeaseHolder(Lease.LeaseClient client)
{
    public const int Count = 50;
    public const int Seconds = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly System.Threading.Lock gate = new();
    private readonly Dictionary<long, long> answeredAt = [];

    public int Lost => Count - FindHeld(sinceMilliseconds: 0).Length;

    public async Task GrantAsync()
    {
        var grants = await Task.WhenAll(Enumerable.Range(0, Count).Select(_ =>
            client.LeaseGrantAsync(new LeaseGrantRequest { TTL = Seconds }, deadline: Connection.Deadline).ResponseAsync));
        Array.ForEach(grants, grant => answeredAt[grant.ID] = Environment.TickCount64);
    }

    /// <summary>Renews until it is cancelled. A stream that fails is opened again.</summary>
    public async Task RenewAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            using var stream = client.LeaseKeepAlive(cancellationToken: cancellationToken);
            await Task.WhenAny(SendAsync(stream.RequestStream, cancellationToken), ReceiveAsync(stream.ResponseStream, cancellationToken));
            await Task.Delay(Interval, CancellationToken.None);
        }
    }

    private long[] FindHeld(int sinceMilliseconds)
    {
        lock (gate)
        {
            var now = Environment.TickCount64;
            return [.. answeredAt.Where(lease => now - lease.Value is var age && age >= sinceMilliseconds && age <= Seconds * 1_000)
                .Select(lease => lease.Key)];
        }
    }

    private async Task SendAsync(IClientStreamWriter<LeaseKeepAliveRequest> requests, CancellationToken cancellationToken)
    {
        while (true)
        {
            foreach (var lease in FindHeld(Seconds * 1_000 / 3))
            {
                await requests.WriteAsync(new LeaseKeepAliveRequest { ID = lease }, cancellationToken);
            }

            await Task.Delay(Interval, cancellationToken);
        }
    }

    private async Task ReceiveAsync(IAsyncStreamReader<LeaseKeepAliveResponse> responses, CancellationToken cancellationToken)
    {
        await foreach (var response in responses.ReadAllAsync(cancellationToken))
        {
            lock (gate)
            {
                var now = Environment.TickCount64;
                if (response.TTL > 0 && answeredAt.TryGetValue(response.ID, out var last) && now - last <= Seconds * 1_000)
                {
                    answeredAt[response.ID] = now;
                }
                else
                {
                    answeredAt.Remove(response.ID);
                }
            }
        }
    }
}
