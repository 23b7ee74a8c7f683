using dotnet_etcd;
using Etcdserverpb;
using Google.Protobuf;

namespace Samples;

/// <summary>Keeps an instance's address in the store for as long as it runs.</summary>
internal static class RegisterSample
{
    public static async Task RunAsync(EtcdClient client, string key, string address, CancellationToken stop)
    {
        while (true)
        {
            await Session.RunAsync(client, session => RegisterAsync(session, key, address), stop);
            Console.WriteLine("lost");
        }
    }

    private static async Task RegisterAsync(Session session, string key, string address)
    {
        var put = new PutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFromUtf8(address), Lease = session.Lease };
        await session.RetryAsync(() => session.Client.PutAsync(put, null, Store.Deadline, session.Token));
        Console.WriteLine("registered");
        await Task.Delay(Timeout.Infinite, session.Token);
    }
}
