using System.Collections.Concurrent;
using System.Collections.Immutable;
using Paxos.Node.Logging;
using Paxos.Node.Loop;
using Paxos.Protocol;

namespace Paxos.Node.Peers;

/// <summary>What all links of a process share.</summary>
/// <param name="OnLost">Called with a process's name when an open stream to it breaks.</param>
/// <param name="OnDuplicateName">Called with the address of another process that has this one's name, when a peer reports it.</param>
/// <param name="OnBug">Called with an unexpected exception; ends the process, because a link that is silently dead would be worse.</param>
/// <param name="Throttle">Keeps a link that is rejected again and again from filling the log.</param>
internal sealed record LinkContext(
    NodeIdentity Self,
    AddressBook Addresses,
    Action<string> OnLost,
    Action<string> OnDuplicateName,
    Action<Exception> OnBug,
    TimeProvider TimeProvider,
    LogThrottle Throttle,
    ILogger<PeerLink> Logger)
{
    public SocketsHttpHandler Handler { get; } = new()
    {
        ConnectTimeout = PeerTimes.ConnectTimeout,
        KeepAlivePingDelay = PeerTimes.PingDelay,
        KeepAlivePingTimeout = PeerTimes.PingTimeout,
        KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        UseProxy = false,
        UseCookies = false,
        ActivityHeadersPropagator = null,
    };
}

/// <summary>The links to all other processes, each opened with the first message to its process.</summary>
internal sealed class PeerLinks(LinkContext context) : IPeerSender, IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Lazy<PeerLink>> links = new(StringComparer.Ordinal);
    private ImmutableArray<PeerLink> opened = [];

    public void Send(Envelope envelope, ReadOnlyMemory<byte> encoded)
    {
        if (links.TryGetValue(envelope.To.Name, out var link))
        {
            link.Value.Queue.TryAdd(envelope, encoded);
            return;
        }

        // Only names with an address get a link. The address book is bounded, so the links are, too.
        if (context.Addresses.Find(envelope.To.Name) is null)
        {
            return;
        }

        links.GetOrAdd(envelope.To.Name, name => new Lazy<PeerLink>(() => Open(name))).Value.Queue.TryAdd(envelope, encoded);
    }

    public void Flush()
    {
        foreach (var link in opened)
        {
            link.Flush();
        }
    }

    /// <summary>Waits until all queued messages have left, for at most <see cref="PeerTimes.FlushTimeout"/>.</summary>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        var start = context.TimeProvider.GetTimestamp();
        while (opened.Any(link => !link.IsIdle) && context.TimeProvider.GetElapsedTime(start) < PeerTimes.FlushTimeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), context.TimeProvider, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(opened.Select(link => link.DisposeAsync().AsTask()));
        context.Handler.Dispose();
    }

    private PeerLink Open(string name)
    {
        var link = new PeerLink(name, context);
        ImmutableInterlocked.Update(ref opened, links => links.Add(link));
        return link;
    }
}
