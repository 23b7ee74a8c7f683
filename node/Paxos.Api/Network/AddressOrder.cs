using System.Net;

namespace Paxos.Api.Network;

/// <summary>Decides in which order the addresses of a name are tried. May be used from any thread.</summary>
internal sealed class AddressOrder
{
    /// <summary>The addresses whose failure is remembered. Beyond it all are forgotten, which costs each name one delay.</summary>
    public const int FailuresMax = 4_096;

    // Counts instead of times: only the order of failures matters.
    private readonly Dictionary<IPEndPoint, long> lastFailures = [];
    private long failureCount;

    /// <summary>
    /// The resolver's order with IPv6 and IPv4 in turn (RFC 8305, section 4). Those that have failed come last, the latest at the end.
    /// </summary>
    public IReadOnlyList<IPEndPoint> Sort(IEnumerable<IPAddress> addresses, int port)
    {
        var interleaved = addresses.Distinct().GroupBy(address => address.AddressFamily).SelectMany(family => family.Index())
            .OrderBy(ranked => ranked.Index).Select(ranked => new IPEndPoint(ranked.Item, port));
        lock (lastFailures)
        {
            return [.. interleaved.OrderBy(lastFailures.GetValueOrDefault)];
        }
    }

    public void OnFailed(IPEndPoint target)
    {
        lock (lastFailures)
        {
            if (lastFailures.Count == FailuresMax && !lastFailures.ContainsKey(target))
            {
                lastFailures.Clear();
            }

            lastFailures[target] = ++failureCount;
        }
    }
}
