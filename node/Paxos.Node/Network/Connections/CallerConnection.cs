using Microsoft.AspNetCore.Connections;

namespace Paxos.Node.Network.Connections;

/// <summary>The flow-control counters of one client connection, stored as a connection feature.</summary>
internal sealed class CallerConnection
{
    private static ulong lastNumber;

    public ulong Number { get; } = Interlocked.Increment(ref lastNumber);

    /// <summary>Its requests that are queued or in flight. Guarded by the scheduler's lock.</summary>
    public int Requests { get; set; }

    /// <summary>Its calls that count against the budget of requests, whose lock guards this and the next two.</summary>
    public int Calls { get; set; }

    public int UnreadCalls { get; set; }

    public long Bytes { get; set; }

    /// <summary>The size of the response to its last read, which is the best guess for the next one.</summary>
    public int LastReadBytes { get; set; }

    /// <summary>Connection middleware that gives each connection one.</summary>
    public static ConnectionDelegate Wrap(ConnectionDelegate next) => connection =>
    {
        connection.Features.Set(new CallerConnection());
        return next(connection);
    };

    /// <summary>A request to a server without the middleware is a caller of its own.</summary>
    public static CallerConnection Of(HttpContext http) => http.Features.Get<CallerConnection>() ?? new();
}
