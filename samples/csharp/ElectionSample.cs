using dotnet_etcd;

namespace Samples;

/// <summary>Campaigns, works while it leads, and campaigns again when it has lost the leadership.</summary>
internal static class ElectionSample
{
    public static async Task RunAsync(EtcdClient client, string name, string candidate, CancellationToken stop)
    {
        while (true)
        {
            await Session.RunAsync(client, session => LeadAsync(session, name, candidate), stop);
            Console.WriteLine("lost");
        }
    }

    private static async Task LeadAsync(Session session, string name, string candidate)
    {
        var leadership = await Claim.AcquireAsync(session, name, candidate);
        Console.WriteLine($"leading {leadership.Token}");
        while (true)
        {
            await leadership.PutAsync($"{name}-work", $"{leadership.Token}");
            await Task.Delay(200, session.Token);
        }
    }
}
