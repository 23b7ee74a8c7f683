using System.Net;

namespace Paxos.Node.Settings;

/// <summary>A port or Unix socket that the node opens, and what it serves there.</summary>
internal sealed record NodeListener(EndPoint EndPoint, PortServices Services)
{
    public bool TakesTls { get; init; }

    public bool TakesPlaintext { get; init; } = true;

    /// <summary>Whether other machines can connect.</summary>
    public bool IsOnNetwork => EndPoint is IPEndPoint { Address: var address } && !IPAddress.IsLoopback(address);

    public PortKind Kind
    {
        get
        {
            if (Serves(PortServices.Peers))
            {
                return PortKind.Peer;
            }

            if (Serves(PortServices.Grpc | PortServices.Gateway))
            {
                return PortKind.Client;
            }

            return PortKind.Web;
        }
    }

    /// <summary>A kind's name in settings, metrics and the log.</summary>
    public static string NameOf(PortKind port) => port.ToString().ToLowerInvariant();

    /// <summary>Such as <c>https://10.0.0.1:2379 (client)</c>.</summary>
    public string Describe()
    {
        var scheme = EndPoint is IPEndPoint ? "http" : "unix";
        var url = TakesTls ? $"{scheme}s://{EndPoint}" : $"{scheme}://{EndPoint}";
        var use = Services == PortServices.Metrics ? "metrics" : NameOf(Kind);
        return $"{url} ({use}{(TakesTls && TakesPlaintext ? ", also plaintext" : "")})";
    }

    /// <summary>A copy with TLS enabled, if a certificate is configured for this kind of port.</summary>
    public NodeListener SecuredBy(TlsOptions tls) => tls.PairOf(Kind) is null || Services == PortServices.Metrics
        ? this
        : this with { TakesTls = true, TakesPlaintext = tls.AllowsPlain(Kind) || (Kind == PortKind.Web && tls.HasPublicPages) };

    /// <summary>Whether it serves any of <paramref name="services"/>.</summary>
    public bool Serves(PortServices services) => (Services & services) != 0;
}

/// <summary>Who calls a port; this selects its limits and certificates.</summary>
internal enum PortKind
{
    Client,
    Peer,
    Web,
}

/// <summary>What a port can serve.</summary>
[Flags]
internal enum PortServices
{
    /// <summary>The node's page, log, status, metrics and probes.</summary>
    Web = 1,

    /// <summary>gRPC for other nodes, and the admin service.</summary>
    Peers = 2,

    /// <summary>gRPC for applications.</summary>
    Grpc = 4,

    /// <summary>etcd's JSON gateway.</summary>
    Gateway = 8,

    /// <summary>etcd's health checks, version and metrics.</summary>
    Health = 16,

    /// <summary>Only the web port's metrics and probes, for anybody.</summary>
    Metrics = 32,

    Clients = Grpc | Gateway | Health,
}
