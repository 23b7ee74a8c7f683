using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Paxos.Node.Network.Connections;

/// <summary>One client connection with its flow-control counters, stored as a connection feature.</summary>
internal sealed class CallerConnection
{
    // A client whose address leads to the same replica again pays for two handshakes a second at most.
    private static readonly TimeSpan AgeBeforeReconnect = TimeSpan.FromMilliseconds(500);

    private static ulong lastNumber;

    private readonly long openedAt = Stopwatch.GetTimestamp();
    private IConnectionLifetimeNotificationFeature? lifetime;

    public ulong Number { get; } = Interlocked.Increment(ref lastNumber);

    /// <summary>The caller's; null on a Unix socket.</summary>
    public IPAddress? Address { get; private init; }

    /// <summary>Its requests that are queued or in flight. Guarded by the scheduler's lock.</summary>
    public int Requests { get; set; }

    /// <summary>Its calls that count against the request memory budget, whose lock guards this and the next two properties.</summary>
    public int Calls { get; set; }

    /// <summary>Its large requests whose bodies are not read yet, because they wait for memory.</summary>
    public int UnreadCalls { get; set; }

    /// <summary>The request memory that its calls have reserved.</summary>
    public long Bytes { get; set; }

    /// <summary>The size of the response to its last read, which is the best guess for the next one.</summary>
    public int LastReadBytes { get; set; }

    /// <summary>Connection middleware that attaches an instance to each connection.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate next) => connection =>
    {
        var address = (connection.RemoteEndPoint as IPEndPoint)?.Address;
        connection.Features.Set(new CallerConnection
        {
            Address = address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address,
            lifetime = connection.Features.Get<IConnectionLifetimeNotificationFeature>(),
        });
        return next(connection);
    };

    /// <summary>The counters of the request's connection; a new instance if the server lacks the middleware.</summary>
    public static CallerConnection Of(HttpContext http) => http.Features.Get<CallerConnection>() ?? new();

    /// <summary>Sends GOAWAY, so that the next call follows an address that has moved to the primary. Open streams go on.</summary>
    public void AskToReconnect()
    {
        if (Stopwatch.GetElapsedTime(openedAt) >= AgeBeforeReconnect)
        {
            Interlocked.Exchange(ref lifetime, null)?.RequestClose();
        }
    }
}
