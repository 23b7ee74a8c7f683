using System.Diagnostics;
using Grpc.Core;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Node.Tests.Released;

/// <summary>Leases with a key each, renewed as an application with all endpoints does: at the next client node when one fails.</summary>
internal sealed class HeldLeases : IAsyncDisposable
{
    // Much shorter than an upgrade, so that only renewals keep them, and longer than a busy machine stalls.
    private const int Seconds = 10;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    private readonly StoreCaller[] callers;
    private readonly long[] leases;
    private readonly long[] renewedAt;
    private readonly TimeSpan[] longestGaps;
    private readonly Task<int[]> renewing;
    private volatile bool isStopping;

    private HeldLeases(StoreCaller[] callers, long[] leases)
    {
        this.callers = callers;
        this.leases = leases;
        renewedAt = [.. leases.Select(_ => Stopwatch.GetTimestamp())];
        longestGaps = new TimeSpan[leases.Length];
        renewing = Task.WhenAll(leases.Select(RenewAsync));
    }

    /// <summary>The longest time for which a lease has had no acknowledged renewal, up to now.</summary>
    public TimeSpan LongestGap => renewedAt.Select(time => Stopwatch.GetElapsedTime(time)).Concat(longestGaps).Max();

    /// <summary>Grants a lease at each client node.</summary>
    public static async Task<HeldLeases> GrantAsync(IReadOnlyList<StoreClient> clients)
    {
        var leases = await Task.WhenAll(clients.Select(async client =>
        {
            using var caller = new StoreCaller(client.Another(StoreClient.LongTimeout), StoreClient.LongTimeout);
            var lease = await caller.GrantAsync(Seconds);
            await caller.PutAsync(KeyOf(lease), lease: lease);
            return lease;
        }));
        return new([.. clients.Select(client => new StoreCaller(client.Another(CallTimeout), CallTimeout))], leases);
    }

    /// <summary>Ends the renewals, and checks that no lease and no key was lost.</summary>
    /// <returns>The number of acknowledged renewals.</returns>
    public async Task<int> AssertHeldAsync(StoreClient client)
    {
        isStopping = true;
        var renewals = (await renewing).Sum();
        using var caller = new StoreCaller(client.Another(StoreClient.LongTimeout), StoreClient.LongTimeout);
        foreach (var lease in leases)
        {
            Assert.Equal([lease], (await caller.GetAsync(KeyOf(lease))).Kvs.Select(pair => pair.Lease));
        }

        return renewals;
    }

    public async ValueTask DisposeAsync()
    {
        isStopping = true;
        await Task.WhenAny(renewing);
        Array.ForEach(callers, caller => caller.Dispose());
    }

    private static string KeyOf(long lease) => $"held/{lease}";

    private async Task<int> RenewAsync(long lease, int index)
    {
        var endpoint = index;
        var renewals = 0;
        while (!isStopping)
        {
            try
            {
                Assert.True(await callers[endpoint].KeepAliveAsync(lease), $"Lease {lease:x} expired after {renewals} renewals.");
                renewals++;
                longestGaps[index] = new[] { longestGaps[index], Stopwatch.GetElapsedTime(renewedAt[index]) }.Max();
                renewedAt[index] = Stopwatch.GetTimestamp();
            }
            catch (Exception failure) when (failure is RpcException or IOException)
            {
                endpoint = (endpoint + 1) % callers.Length;
            }

            await Task.Delay(Interval);
        }

        return renewals;
    }
}
