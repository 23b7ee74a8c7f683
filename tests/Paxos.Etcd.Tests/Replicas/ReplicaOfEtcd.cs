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

    /// <summary>Writes so many MiB to the source.</summary>
    protected Task FillAsync(int mebibytes) =>
        Source.RunAsync([.. Enumerable.Range(0, 4 * mebibytes).Select(number => $"put large/{number} {new string('x', 256 << 10)}")]);
}
