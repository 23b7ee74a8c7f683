using System.Globalization;
using System.Net.Sockets;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Api.Network;

namespace Paxos.Administration.Connections;

/// <summary>
/// The address of a client node (a server with the client role, which serves the gRPC API), and how paxosctl connects to it.
/// </summary>
/// <param name="Host">A host name or an address; an IPv6 address has no brackets.</param>
public readonly record struct Endpoint(string Host, int Port)
{
    /// <summary>In <c>--endpoints</c>, it precedes the name of a Swarm stack.</summary>
    public const string StackScheme = "swarm://";

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromMilliseconds(250);

    /// <summary>The client nodes of a local cluster.</summary>
    public static IReadOnlyList<Endpoint> Defaults { get; } = [new("localhost", 6001), new("localhost", 6002)];

    /// <summary><c>http</c> or <c>https</c>; null to use TLS only if the settings configure it.</summary>
    public string? Scheme { get; init; }

    public ClientSettings Settings { get; init; } = ClientSettings.None;

    public bool IsLoopback => Host is "localhost" or "127.0.0.1" or "::1";

    public bool UsesTls => Scheme is null ? Settings.Tls is not null : Scheme == Uri.UriSchemeHttps;

    /// <summary>Null for plaintext.</summary>
    public ClientTls? Tls => UsesTls ? Settings.Tls ?? new ClientTls() : null;

    public Uri Uri => new UriBuilder(UsesTls ? Uri.UriSchemeHttps : Uri.UriSchemeHttp, Host, Port).Uri;

    /// <summary>Parses a list <c>HOST:PORT,HOST:PORT</c>. Empty entries, as a script's loop leaves them, are skipped.</summary>
    /// <exception cref="CommandFailure">Usage: an entry is invalid, or there is none.</exception>
    public static IReadOnlyList<Endpoint> ParseList(string text, ClientSettings? settings = null) =>
    [
        .. text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).DefaultIfEmpty(text)
            .Select(part => Parse(part) with { Settings = settings ?? ClientSettings.None }),
    ];

    /// <exception cref="CommandFailure">Usage: the host or the port is invalid.</exception>
    public static Endpoint Parse(string host, string port)
    {
        var bareHost = host.StartsWith('[') && host.EndsWith(']') ? host[1..^1] : host;
        if (Uri.CheckHostName(bareHost) == UriHostNameType.Unknown)
        {
            throw CommandFailure.Usage($"A host must be a name or an address. It is '{host}'.");
        }

        if (!int.TryParse(port, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || number is < 1 or > 65535)
        {
            throw CommandFailure.Usage($"A port must be a number from 1 to 65535. It is '{port}'.");
        }

        return new Endpoint(bareHost, number);
    }

    /// <summary>Whether the port accepts connections. One that does not refuse at once counts as listening.</summary>
    public async Task<bool> IsListeningAsync(CancellationToken cancellationToken)
    {
        using var probeTimeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        probeTimeout.CancelAfter(ProbeTimeout);
        try
        {
            var addresses = await HostResolver.Default.ResolveAsync(Host, probeTimeout.Token);
            await using var connection = await SocketDialler.ConnectAsync(
                addresses, Port, (target, token) => SocketDialler.OpenAsync(target, localAddress: null, token), probeTimeout.Token);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return true;
        }
    }

    public bool HasAddressOf(Endpoint other) =>
        Port == other.Port && ((IsLoopback && other.IsLoopback) || Host.Equals(other.Host, StringComparison.OrdinalIgnoreCase));

    public override string ToString() =>
        (Scheme == Uri.UriSchemeHttps ? "https://" : "") + (Host.Contains(':') ? $"[{Host}]:{Port}" : $"{Host}:{Port}");

    private static Endpoint Parse(string text)
    {
        // etcd's documentation and browsers write endpoints as URLs.
        var trimmed = text.Trim();
        var scheme = Array.Find(
            [Uri.UriSchemeHttp, Uri.UriSchemeHttps], name => trimmed.StartsWith($"{name}://", StringComparison.OrdinalIgnoreCase));
        trimmed = scheme is null ? trimmed : trimmed[$"{scheme}://".Length..];
        trimmed = trimmed.EndsWith('/') ? trimmed[..^1] : trimmed;
        var colon = trimmed.LastIndexOf(':');
        return colon > 0
            ? Parse(trimmed[..colon], trimmed[(colon + 1)..]) with { Scheme = scheme }
            : throw CommandFailure.Usage($"An endpoint must be HOST:PORT. It is '{trimmed}'.");
    }
}
