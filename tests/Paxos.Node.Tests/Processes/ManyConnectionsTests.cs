using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ManyConnectionsTests(TenNodes ten)
{
    private const int Connections = 1_000;

    [Fact]
    public async Task A_client_node_serves_a_thousand_connections()
    {
        var cluster = await ten.HealAsync();
        var connections = Enumerable.Range(0, Connections)
            .Select(_ => cluster.Clients[0].Another(ProcessCluster.Timeout))
            .ToArray();
        try
        {
            // Each connection has had a response before the writes begin, so all are open at the same time.
            var reads = await Task.WhenAll(connections.Select(connection => connection.ReadRevisionAsync()));
            var writes = await Task.WhenAll(
                connections.Select((connection, index) => connection.AppendAsync($"connection {index}")));

            Assert.Equal(Connections, reads.Length);
            Assert.Equal(Connections, writes.Distinct().Count());
        }
        finally
        {
            Array.ForEach(connections, connection => connection.Dispose());
        }
    }
}
