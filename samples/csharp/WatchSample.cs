using dotnet_etcd;
using Mvccpb;

namespace Samples;

/// <summary>Prints the keys of a prefix, and then each change.</summary>
internal static class WatchSample
{
    public static Task RunAsync(EtcdClient client, string prefix, CancellationToken stop) =>
        new Follower(client, prefix, OnListed, OnChanged).RunAsync(stop);

    private static void OnListed(long revision, IReadOnlyList<KeyValue> pairs)
    {
        Console.WriteLine($"listed {revision}");
        foreach (var pair in pairs)
        {
            Console.WriteLine($"has {pair.Key.ToStringUtf8()} {pair.Value.ToStringUtf8()}");
        }
    }

    private static void OnChanged(IReadOnlyList<Event> changes)
    {
        foreach (var change in changes)
        {
            var what = $"{change.Kv.ModRevision} {change.Kv.Key.ToStringUtf8()}";
            var isDeletion = change.Type == Event.Types.EventType.Delete;
            Console.WriteLine(isDeletion ? $"delete {what}" : $"put {what} {change.Kv.Value.ToStringUtf8()}");
        }
    }
}
