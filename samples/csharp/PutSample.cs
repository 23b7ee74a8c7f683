using dotnet_etcd;

namespace Samples;

/// <summary>Writes a value. A put of a fixed value may be repeated where no one else writes that key.</summary>
internal static class PutSample
{
    public static async Task RunAsync(EtcdClient client, string key, string value, CancellationToken stop)
    {
        var answer = await Store.RetryAsync(() => client.PutAsync(key, value, null, Store.Deadline, stop), stop);
        Console.WriteLine($"written {answer.Header.Revision}");
    }
}
