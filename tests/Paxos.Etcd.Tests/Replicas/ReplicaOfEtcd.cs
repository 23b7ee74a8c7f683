namespace Paxos.Etcd.Tests.Replicas;

/// <summary>For tests of one running etcd with a key, and one node that is not started yet.</summary>
public abstract class ReplicaOfEtcd : IAsyncLifetime
{
    internal EtcdSite Source { get; } = new();

    internal PaxosSite Replica { get; } = new();

    public async Task InitializeAsync()
    {
        await Source.StartAsync();
        await Source.RunAsync("put colour green");
    }

    public async Task DisposeAsync()
    {
        await Replica.DisposeAsync();
        await Source.DisposeAsync();
    }

    // With the same flags, a new etcd has the same cluster id, as a restored one has.
    protected async Task RewriteSourceAsync(string[] flags, string[] history)
    {
        await Replica.KillAsync();
        await Source.KillAsync();
        Directory.Delete(Source.DataFolder, recursive: true);
        await Source.StartAsync(flags);
        await Source.RunAsync(history);
        await Replica.StartAsync();
    }

    /// <summary>Writes so many MiB to the source.</summary>
    protected Task FillAsync(int mebibytes) =>
        Source.RunAsync([.. Enumerable.Range(0, 4 * mebibytes).Select(number => $"put large/{number} {new string('x', 256 << 10)}")]);
}
