using Google.Protobuf;
using Paxos.Node.Protos;
using Paxos.Store;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Processes;

/// <summary>Ranges, their pages, and their form in the node's own API.</summary>
internal static class StoreCalls
{
    /// <summary>Reads every appended value, oldest first.</summary>
    public static RangeOperation AllValues { get; } = new("values/"u8.ToArray(), "values0"u8.ToArray(), 0, 0, 0);

    /// <summary>Reads every key there is.</summary>
    public static RangeOperation Everything { get; } = new(new byte[1], new byte[1], 0, 0, 0);

    /// <summary>Reads the store's revision only: this key never exists.</summary>
    public static RangeOperation RevisionOnly { get; } = new("values/"u8.ToArray(), default, Limit: 1, 0, 0);

    /// <summary>
    /// The next page of a range: the keys after a page's last one, at the revision of the first page; null if there is none.
    /// </summary>
    public static RangeOperation? After(RangeOperation range, RangeResult page) => page.More
        ? range with
        {
            Key = (byte[])[.. page.KeyValues[^1].Key.Span, 0],
            Revision = range.Revision == 0 ? page.Revision : range.Revision,
        }
        : null;

    /// <summary>A range on the wire.</summary>
    public static RangeRequest RequestOf(RangeOperation range) => new()
    {
        Key = UnsafeByteOperations.UnsafeWrap(range.Key),
        RangeEnd = UnsafeByteOperations.UnsafeWrap(range.RangeEnd),
        Limit = range.Limit,
        Revision = range.Revision,
        Consistency = Consistency.Linearizable,
    };

    /// <summary>The answer to a read.</summary>
    public static RangeResult FromWire(RangeResponse response) =>
        new(response.Revision, [.. response.Kvs.Select(FromWire)], response.More, response.Count);

    private static KeyValue FromWire(Paxos.Node.Protos.KeyValue pair) =>
        new(pair.Key.Memory, pair.Value.Memory, pair.CreateRevision, pair.ModRevision, pair.Version);
}
