using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Paxos.Node.Settings.Etcd;

/// <summary>A URL of etcd's flags.</summary>
/// <param name="Host">A host name, an IP address (IPv6 in brackets), or the path of a Unix socket.</param>
/// <param name="Port">Null for a Unix socket of clients.</param>
/// <param name="IsTls">Whether the scheme is https or unixs.</param>
internal sealed record EtcdUrl(string Host, int? Port, bool IsTls)
{
    /// <summary><c>sun_path</c> without its final zero.</summary>
    private const int PathBytesMax = 107;

    /// <summary>Whether it is a member's Unix socket: a file named host:port in the working directory, as in etcd.</summary>
    public bool IsPeerSocket { get; private init; }

    public string Address => $"{Host}:{Port}";

    /// <summary>The URLs of a flag; wrong ones are reported and left out.</summary>
    public static List<EtcdUrl> ReadAll(GivenFlags flags, string flag)
    {
        if (flags.Has(flag) && flags.Items(flag).Length == 0)
        {
            flags.Reject(flag, "at least one URL");
        }

        return [.. flags.Items(flag).Select(text => Read(flags, flag, text)).OfType<EtcdUrl>()];
    }

    public static EtcdUrl? Read(GivenFlags flags, string flag, string text)
    {
        // Peer URLs must be all unix:// or all TCP, because gossip carries addresses without a scheme.
        var url = Parse(flags, flag, text);
        if (url is not null && IsForPeers(flag)
            && url.IsPeerSocket != flags.Text("listen-peer-urls").Split(',').Any(IsSocket))
        {
            flags.Reject(flag, "like --listen-peer-urls: either all peer URLs of a cluster are unix://, or none is", text);
        }

        return url;
    }

    /// <summary>What to listen on; null for a host name. As in Go, 0.0.0.0 stands for the addresses of IPv6 too.</summary>
    public EndPoint? ToEndPoint()
    {
        if (Port is not { } port)
        {
            return new UnixDomainSocketEndPoint(Host);
        }

        if (IsPeerSocket)
        {
            return new UnixDomainSocketEndPoint(Address);
        }

        if (Host == "localhost")
        {
            return new IPEndPoint(IPAddress.Loopback, port);
        }

        if (SettingRule.IsUnspecified(Host))
        {
            return new IPEndPoint(Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, port);
        }

        if (IPAddress.TryParse(Host, out var address))
        {
            return new IPEndPoint(address, port);
        }

        return null;
    }

    /// <summary>The URL with <paramref name="host"/> in the place of 0.0.0.0 or [::], to which nobody can connect.</summary>
    public EtcdUrl ReachedAt(string host) =>
        Port is not null && !IsPeerSocket && SettingRule.IsUnspecified(Host) ? this with { Host = host } : this;

    public override string ToString() => this switch
    {
        { Port: null } => $"{(IsTls ? "unixs" : "unix")}://{Host}",
        { IsPeerSocket: true } => $"unix://{Address}",
        _ => $"{(IsTls ? "https" : "http")}://{Address}",
    };

    private static bool IsSocket(string url) => url.Trim().StartsWith("unix:", StringComparison.OrdinalIgnoreCase);

    private static bool IsForPeers(string flag) => flag is "listen-peer-urls" or "initial-advertise-peer-urls" or "initial-cluster";

    private static EtcdUrl? Parse(GivenFlags flags, string flag, string text)
    {
        // A socket's path may follow the colon at once.
        var separator = text.Contains("://", StringComparison.Ordinal) || !text.StartsWith("unix", StringComparison.Ordinal) ? "://" : ":";
        var (scheme, rest) = text.Split(separator, 2) is [var first, var second] ? (first.ToLowerInvariant(), second) : ("", "");
        var isTls = scheme is "https" or "unixs";
        var isForPeers = IsForPeers(flag);
        if (scheme is "unix" or "unixs" && !isForPeers && Encoding.UTF8.GetByteCount(rest) is > 0 and <= PathBytesMax)
        {
            return new EtcdUrl(rest, null, isTls);
        }

        var colon = rest.LastIndexOf(':');
        var host = rest[..Math.Max(0, colon)];
        var isPeerSocket = scheme == "unix" && rest.Length <= PathBytesMax;
        if ((scheme is "http" or "https" || isPeerSocket) && NamedEndpoint.IsHost(host)
            && (!host.Contains(':', StringComparison.Ordinal) || host is ['[', .., ']'])
            && ushort.TryParse(rest[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port))
        {
            return new EtcdUrl(host, port, isTls) { IsPeerSocket = isPeerSocket };
        }

        var socketHint = isForPeers ? ", or unix://name:port" : $", or unix:// or unixs:// with a path of at most {PathBytesMax} bytes";
        flags.Reject(flag, $"URLs of the form http://host:port or https://host:port without a path{socketHint}", text);
        return null;
    }
}
