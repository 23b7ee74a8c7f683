using System.Globalization;
using dotnet_etcd;

namespace Samples;

/// <summary>Counts up under a lock. However many copies run, no number is counted twice.</summary>
internal static class LockSample
{
    public static async Task RunAsync(EtcdClient client, string name, CancellationToken stop)
    {
        while (true)
        {
            // The end of the session releases the lock.
            if (!await Session.RunAsync(client, session => CountAsync(session, name), stop))
            {
                Console.WriteLine("lost");
            }
        }
    }

    private static async Task CountAsync(Session session, string name)
    {
        var held = await Claim.AcquireAsync(session, name);
        Console.WriteLine($"locked {held.Token}");
        var count = await session.RetryAsync(() => session.Client.GetValAsync($"{name}-count", null, Store.Deadline, session.Token));
        var number = count.Length == 0 ? 1 : long.Parse(count, CultureInfo.InvariantCulture) + 1;
        await Task.Delay(200, session.Token); // The work.
        await held.PutAsync($"{name}-count", $"{number}");
        Console.WriteLine($"counted {number}");
    }
}
