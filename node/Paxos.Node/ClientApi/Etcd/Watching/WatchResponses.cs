using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Creates the responses to watches, in etcd's form.</summary>
internal sealed class WatchResponses(EtcdStore store)
{
    /// <summary>The watch id in a response that does not belong to one watch.</summary>
    public const long NoWatch = -1;

    /// <summary>A change as an event. A deletion has only the key and its revision.</summary>
    public static Event ToEvent(Change change) => new()
    {
        Type = change.Current.IsTombstone ? Event.Types.EventType.Delete : Event.Types.EventType.Put,
        Kv = EtcdResponses.ToKeyValue(change.Current),
        PrevKv = change.Previous is { } previous ? EtcdResponses.ToKeyValue(previous) : null,
    };

    /// <summary>A status as Go prints it, which is how etcd's clients recognise a refused caller in a watch.</summary>
    public static string ToReason(Status status) => $"rpc error: code = {status.StatusCode} desc = {status.Detail}";

    public WatchResponse Created(long id, long revision) => new()
    {
        Header = store.HeaderAt(revision),
        WatchId = id,
        Created = true,
    };

    /// <summary>The watch was not created.</summary>
    public WatchResponse Rejected(string reason, long revision) => new()
    {
        Header = store.HeaderAt(revision),
        WatchId = NoWatch,
        Created = true,
        Canceled = true,
        CancelReason = reason,
    };

    /// <summary>The watch has ended as requested.</summary>
    public WatchResponse Cancelled(long id, long revision) => new()
    {
        Header = store.HeaderAt(revision),
        WatchId = id,
        Canceled = true,
    };

    /// <summary>The watch has ended because its next changes are compacted. As in etcd, the revision shows the reason.</summary>
    public WatchResponse Compacted(long id, long compactRevision) => new()
    {
        Header = store.HeaderAt(revision: 0),
        WatchId = id,
        Canceled = true,
        CompactRevision = compactRevision,
    };

    /// <summary>The watch has ended because its caller may no longer read its keys.</summary>
    public WatchResponse Refused(long id, Status refusal) => new()
    {
        Header = store.HeaderAt(revision: 0),
        WatchId = id,
        Canceled = true,
        CancelReason = ToReason(refusal),
    };

    /// <summary>All changes up to a revision were sent.</summary>
    public WatchResponse Progress(long id, long revision) => new()
    {
        Header = store.HeaderAt(revision),
        WatchId = id,
    };

    /// <summary>The events of whole revisions.</summary>
    /// <param name="revision">Up to here all events are sent, so that a caller may go on after it.</param>
    public WatchResponse Changed(long id, IReadOnlyList<Event> events, long revision) =>
        new() { Header = store.HeaderAt(revision), WatchId = id, Events = { events } };
}
