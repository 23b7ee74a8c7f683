using Paxos.Administration.Connections;

namespace Paxos.Cli.Bench;

/// <summary>
/// The connection pool of a benchmark. A single HTTP/2 connection would serialize all frames, while too many connections would prevent
/// frames from being batched into one packet.
/// </summary>
internal sealed class BenchChannels : IDisposable
{
    private const int WorkersPerChannel = 128;
    private const int ChannelsMax = 64;

    private readonly EndpointChannel[] channels;

    /// <summary>Has as many connections as suit the workers, and at least one to each endpoint.</summary>
    public BenchChannels(IReadOnlyList<Endpoint> endpoints, int workers, TimeSpan timeout)
    {
        var count = Math.Min(ChannelsMax, (workers + WorkersPerChannel - 1) / WorkersPerChannel);
        channels = [.. Enumerable.Range(0, Math.Max(count, endpoints.Count))
            .Select(number => new EndpointChannel(endpoints[number % endpoints.Count], timeout))];
    }

    public IReadOnlyList<EndpointChannel> All => channels;

    /// <summary>A worker's channel. After a failure it moves on to the next one.</summary>
    public EndpointChannel ChannelFor(int worker, int failures) => channels[(worker + failures) % channels.Length];

    public void Dispose() => Array.ForEach(channels, channel => channel.Dispose());
}
