using Paxos.Etcd.Tests.Servers;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>One of our nodes and a real etcd, which tests share. Each test has keys of its own.</summary>
[CollectionDefinition(nameof(BothStores))]
public sealed class BothStores : IAsyncLifetime, ICollectionFixture<BothStores>
{
    private readonly Dictionary<string, IServer> servers = [];

    public static TheoryData<string> Names => ["paxos", "etcd"];

    /// <summary>The endpoint of one of <see cref="Names"/>.</summary>
    public string this[string name] => servers[name].Endpoint;

    public async Task InitializeAsync()
    {
        servers["etcd"] = await EtcdServer.StartAsync();
        servers["paxos"] = await PaxosServer.StartAsync();
    }

    public Task DisposeAsync() => Task.WhenAll(servers.Values.Select(server => server.DisposeAsync().AsTask()));
}
