using System.Collections.Concurrent;
using System.Collections.Immutable;
using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Node.Network.Peers;

/// <summary>What all links of a process share.</summary>
/// <param name="OnLost">Called with a process's name when an open stream to it breaks.</param>
/// <param name="OnDuplicateName">Called with the address of another process that has this one's name, when a peer reports it.</param>
/// <param name="OnBug">
/// Called with an unexpected exception; terminates the process, because a link that is silently dead would be worse.
/// </param>
/// <param name="Throttle">Keeps a link that is rejected again and again from filling the log.</param>
internal sealed record LinkContext(
    NodeIdentity Self,
    AddressBook Addresses,
    PeerDialler Dialler,
    PeerRefusals Refusals,
    Action<string> OnLost,
    Action<string> OnDuplicateName,
    Action<Exception> OnBug,
    TimeProvider TimeProvider,
    NodeMeters Meters,
    LogThrottle Throttle,
    ILogger<PeerLink> Logger)
{
    /// <summary>Bounds the sum of their queues.</summary>
    public LinkBudget Budget { get; init; } = new();

    public ClusterIdFilter Cluster { get; init; } = new();
}

/// <summary>The links to all other processes, each opened with the first message to its process.</summary>
internal sealed class PeerLinks(LinkContext context) : IPeerSender, IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Lazy<PeerLink>> links = new(StringComparer.Ordinal);
    private ImmutableArray<PeerLink> activeLinks = [];

    public void Send(Envelope envelope, GatherList encoded)
    {
        if (links.TryGetValue(envelope.To.Name, out var link))
        {
            link.Value.Send(envelope, encoded);
            return;
        }

        // Only names with an address get a link. The address book is bounded, so the links are, too.
        if (context.Addresses.Find(envelope.To.Name) is null)
        {
            return;
        }

        links.GetOrAdd(envelope.To.Name, name => new Lazy<PeerLink>(() => Open(name))).Value.Send(envelope, encoded);
    }

    public FrameQueue? FindQueue(string name) => links.TryGetValue(name, out var link) ? link.Value.Queue : null;

    public void Flush()
    {
        foreach (var link in activeLinks)
        {
            link.Flush();
        }
    }

    /// <summary>Waits until all queued messages have left, for at most <see cref="PeerTimes.FlushTimeout"/>.</summary>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        var start = context.TimeProvider.GetTimestamp();
        while (activeLinks.Any(link => !link.IsIdle) && context.TimeProvider.GetElapsedTime(start) < PeerTimes.FlushTimeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), context.TimeProvider, cancellationToken);
        }
    }

    // The service container calls this once for each of its two registrations.
    public async ValueTask DisposeAsync()
    {
        var closing = ImmutableInterlocked.InterlockedExchange(ref activeLinks, []);
        await Task.WhenAll(closing.Select(link => link.DisposeAsync().AsTask()));
    }

    private PeerLink Open(string name)
    {
        var link = new PeerLink(name, context);
        ImmutableInterlocked.Update(ref activeLinks, links => links.Add(link));
        return link;
    }
}

/// <summary>Durations of the links between processes, each with its reason.</summary>
internal static class PeerTimes
{
    /// <summary>The delay after the first failed attempt: long enough not to keep a core busy with a closed port.</summary>
    public static readonly TimeSpan BackoffMinimum = TimeSpan.FromMilliseconds(50);

    /// <summary>The longest delay between attempts: a restarted peer is reached in about the time that failure detection takes.</summary>
    public static readonly TimeSpan BackoffMaximum = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long the lookup of a name may take: a round trip for each of a few search domains. The next attempt joins a lookup in flight.
    /// </summary>
    public static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(3);

    /// <summary>How long one attempt to connect may take; a host that drops packets would otherwise hold it for minutes.</summary>
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(1);

    /// <summary>The TLS handshake timeout. Generous, because a starting process shakes hands with all nodes at once.</summary>
    public static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How often a link with TLS looks whether this node has a new certificate; as often as the files are read.</summary>
    public static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long the peer may take to accept a new stream, or to confirm that a stream has ended.</summary>
    public static readonly TimeSpan AcceptTimeout = TimeSpan.FromSeconds(2);

    /// <summary>How long to wait for the status of a call that broke; mostly it is there at once.</summary>
    public static readonly TimeSpan StatusTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Silence after which HTTP/2 sends a ping. Pings detect a dead connection, because a stream that is meant to stay open has no
    /// deadline.
    /// </summary>
    public static readonly TimeSpan PingDelay = TimeSpan.FromSeconds(5);

    /// <summary>How long a ping may stay unanswered before the connection is closed.</summary>
    public static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How long queued messages may take to leave when the process stops.</summary>
    public static readonly TimeSpan FlushTimeout = TimeSpan.FromMilliseconds(500);
}
