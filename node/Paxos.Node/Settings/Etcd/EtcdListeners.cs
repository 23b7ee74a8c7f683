using System.Net;
using System.Net.Sockets;

namespace Paxos.Node.Settings.Etcd;

/// <summary>The ports that etcd's flags ask for, and no other: several members may share a machine.</summary>
internal sealed class EtcdListeners
{
    private readonly GivenFlags flags;

    public EtcdListeners(GivenFlags flags)
    {
        this.flags = flags;
        var httpServices = PortServices.Web | PortServices.Health | (flags.IsOn("enable-grpc-gateway") ? PortServices.Gateway : 0);
        Peers = Add("listen-peer-urls", PortServices.Peers);
        Http = Add("listen-client-http-urls", httpServices);
        Clients = Add("listen-client-urls", Http.Count > 0 ? PortServices.Grpc : PortServices.Grpc | httpServices);
        Add("listen-metrics-urls", PortServices.Health);
    }

    public List<NodeListener> All { get; } = [];

    public IReadOnlyList<EtcdUrl> Peers { get; }

    public IReadOnlyList<EtcdUrl> Clients { get; }

    /// <summary>Where HTTP is served apart from gRPC.</summary>
    public IReadOnlyList<EtcdUrl> Http { get; }

    // Resolves port 0 in advance, because the node must know its addresses before it opens its ports.
    private static int FindFreePort()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Any, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }

    private List<EtcdUrl> Add(string flag, PortServices services)
    {
        var urls = EtcdUrl.ReadAll(flags, flag).ConvertAll(url => url.Port == 0 ? url with { Port = FindFreePort() } : url);
        foreach (var url in urls)
        {
            if (url.ToEndPoint() is not { } endPoint)
            {
                flags.Reject(flag, "URLs with an IP address or localhost", url.ToString());
            }
            else if (All.Find(other => other.EndPoint.Equals(endPoint)) is not { } existing)
            {
                All.Add(new NodeListener(endPoint, services) { TakesTls = url.IsTls, TakesPlaintext = !url.IsTls });
            }
            else if (existing.Services != services)
            {
                flags.Reject(flag, "URLs that no other --listen flag has", url.ToString());
            }
            else
            {
                // As in etcd, one port may be listed with both schemes.
                All[All.IndexOf(existing)] = url.IsTls ? existing with { TakesTls = true } : existing with { TakesPlaintext = true };
            }
        }

        return urls;
    }
}
