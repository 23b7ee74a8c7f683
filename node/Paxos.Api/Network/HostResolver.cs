using System.Net;
using System.Net.Sockets;

namespace Paxos.Api.Network;

/// <summary>
/// Looks up host names on threads of its own. The system's resolver blocks and cannot be cancelled, and .NET calls it on the thread pool,
/// where a silent name server would hold up every request. May be used from any thread.
/// </summary>
/// <param name="lookUp">Blocks until it has a name's addresses.</param>
public sealed class HostResolver(Func<string, IPAddress[]> lookUp)
{
    /// <summary>The limit of concurrent lookups, one thread each. Callers that ask for the same name share a lookup.</summary>
    public const int LookupsMax = 128;

    private readonly Dictionary<string, Task<IPAddress[]>> lookups = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The instance that uses the system's resolver.</summary>
    public static HostResolver Default { get; } = new(Dns.GetHostAddresses);

    /// <param name="host">A name or an address.</param>
    /// <exception cref="SocketException">The name is unknown, or too many lookups are in progress.</exception>
    public async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
        IPAddress.TryParse(host, out var address) ? [address] : await JoinLookup(host).WaitAsync(cancellationToken);

    private Task<IPAddress[]> JoinLookup(string name)
    {
        lock (lookups)
        {
            if (lookups.TryGetValue(name, out var running))
            {
                return running;
            }

            if (lookups.Count == LookupsMax)
            {
                throw new SocketException(
                    (int)SocketError.TryAgain, $"{LookupsMax} other lookups are waiting for the name server. Check DNS.");
            }

            const TaskCreationOptions OwnThread = TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously;
            return lookups[name] = Task.Factory.StartNew(() => Run(name), CancellationToken.None, OwnThread, TaskScheduler.Default);
        }
    }

    private IPAddress[] Run(string name)
    {
        try
        {
            return lookUp(name);
        }
        finally
        {
            lock (lookups)
            {
                lookups.Remove(name);
            }
        }
    }
}
