using Grpc.Net.Client;
using Paxos.Administration.Connections;

namespace Paxos.Bench.Overload;

/// <summary>Exactly one connection, however many calls are under way, as etcd's Go client has to an endpoint.</summary>
internal sealed class Connection : IDisposable
{
    private readonly GrpcChannel channel;

    public Connection(Uri address)
    {
        channel = GrpcChannel.ForAddress(
            address,
            new GrpcChannelOptions
            {
                HttpHandler = new SocketsHttpHandler { UseProxy = false },
                DisposeHttpClient = true,
                MaxReconnectBackoff = TimeSpan.FromSeconds(1),
            });
        Etcd = new EtcdServices(channel);
    }

    public static DateTime Deadline => DateTime.UtcNow + Load.Timeout;

    public EtcdServices Etcd { get; }

    public void Dispose() => channel.Dispose();
}
