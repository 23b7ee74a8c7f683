using dotnet_etcd;
using Microsoft.Extensions.Configuration;
using Mvccpb;

namespace Samples;

/// <summary>Settings from the keys of a prefix: <c>PREFIX/Shop/Greeting</c> is <c>Shop:Greeting</c>.</summary>
internal sealed class PrefixConfiguration(EtcdClient client, string prefix) : ConfigurationProvider, IConfigurationSource
{
    private readonly TaskCompletionSource loaded = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the settings have been read for the first time.</summary>
    public Task Loaded => loaded.Task;

    public IConfigurationProvider Build(IConfigurationBuilder builder) => this;

    /// <summary>Keeps the settings current. While the store is away, the last ones stay.</summary>
    public Task FollowAsync(CancellationToken stop) => new Follower(client, prefix, OnListed, OnChanged).RunAsync(stop);

    private void OnListed(long revision, IReadOnlyList<KeyValue> pairs)
    {
        Apply(new(StringComparer.OrdinalIgnoreCase), pairs.Select(pair => new Event { Kv = pair }));
        loaded.TrySetResult();
    }

    private void OnChanged(IReadOnlyList<Event> changes) => Apply(new(Data, StringComparer.OrdinalIgnoreCase), changes);

    // A copy is changed, because other threads read. So there is one reload for a transaction, and not one for each of its keys.
    private void Apply(Dictionary<string, string?> settings, IEnumerable<Event> changes)
    {
        foreach (var change in changes)
        {
            var name = change.Kv.Key.ToStringUtf8()[prefix.Length..].Replace('/', ':');
            if (change.Type == Event.Types.EventType.Delete)
            {
                settings.Remove(name);
            }
            else
            {
                settings[name] = change.Kv.Value.ToStringUtf8();
            }
        }

        Data = settings;
        try
        {
            OnReload();
        }
        catch (AggregateException error)
        {
            // A value that cannot be bound must not end the watch, or its correction would never arrive.
            Console.Error.WriteLine(error.Message);
        }
    }
}
