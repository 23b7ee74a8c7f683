using Paxos.Store.Engine;
using Paxos.Store.Versions;

namespace Paxos.Store.Views;

/// <summary>
/// Scans the keys of a lease. A view has no list of them, so it walks a range that contains them all, and asks each key for its lease. A
/// cursor is the id of any version of the key.
/// </summary>
public sealed class LeaseScanReader(StoreView view, RangeOperation range, long lease) : ScanReader
{
    // The field "keys" of etcd's LeaseTimeToLiveResponse.
    private const int KeysField = 5;

    /// <summary>The scan for the keys that a result has left out.</summary>
    /// <param name="outline">Has only the first and the last key.</param>
    public static Scan ScanOf(TimeToLiveResult outline) =>
        new(new RangeOperation(outline.Keys[0], (byte[])[.. outline.Keys[^1].Span, 0], Limit: 0, outline.Revision, 0), KeysField)
        {
            Lease = outline.Lease,
        };

    public override IEnumerable<ScanEntry> Walk() => WalkFrom(range.Key);

    public override IEnumerable<ScanEntry> From(long cursor) => WalkFrom(view.Keys.Pages.ReadKey(new VersionId(cursor)));

    private IEnumerable<ScanEntry> WalkFrom(ReadOnlyMemory<byte> first)
    {
        foreach (var history in view.Keys.Within(new KeyRange(first, range.RangeEnd)))
        {
            yield return history.TryReadAt(range.Revision, out var version) && version.Lease == lease
                ? new ScanEntry(history.Ids.Newest.Bits, history.Key, default)
                : default;
        }
    }
}
