using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Users;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>A response that waits in a <see cref="WatchOutbox"/>.</summary>
/// <param name="maySplit">Whether a large response may be sent in fragments.</param>
internal sealed class OutboxItem(WatchResponse response, bool maySplit)
{
    /// <summary>Without the shared events.</summary>
    public WatchResponse Response => response;

    public bool MaySplit => maySplit;

    /// <summary>The memory that is counted for it, apart from the shared events.</summary>
    public int OwnBytes { get; set; } = response.CalculateSize();

    /// <summary>The events that follow the response's own fields. More may join them until it is taken.</summary>
    public List<SharedEvents> Shared { get; } = [];

    public int SharedSize { get; set; }

    /// <summary>What the marker in the response stands for, if it has one.</summary>
    public LargeRevision? Large { get; init; }

    /// <summary>The status that ends the stream, in the place of the response.</summary>
    public Status? Failure { get; init; }

    /// <summary>The response with all its events.</summary>
    public WatchResponse Join() => Shared.Count == 0
        ? response
        : new() { Header = response.Header, WatchId = response.WatchId, Events = { Shared.SelectMany(events => events.Events) } };
}

internal sealed record LargeRevision(ChangesOperation Events, Credentials Credentials, TaskCompletionSource<bool> WasSent);
