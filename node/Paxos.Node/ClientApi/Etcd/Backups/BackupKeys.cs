using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.Protos;
using Paxos.Store;
using Event = Paxos.Node.Protos.Etcd.Event;

namespace Paxos.Node.ClientApi.Etcd.Backups;

/// <summary>
/// Encodes the keys of one revision as etcd's bbolt bucket <c>key</c>, which is ordered by revision. The file's layout precedes the values,
/// so the keys are streamed twice from one read snapshot: first to record each key's revision and size, then to send the bytes.
/// </summary>
/// <param name="stream">The results of <see cref="ListScans"/>.</param>
internal sealed class BackupKeys(long revision, StreamedResponse stream)
{
    // Entries are kept in fixed-size blocks, because a single list would need three times the memory while it grows.
    private const int BlockLength = 4_096;

    private static readonly MessageParser<KeyValueNumbers> NumbersParser = KeyValueNumbers.Parser.WithDiscardUnknownFields(true);

    private readonly List<Entry[]> entryBlocks = [];
    private readonly HashSet<long> leases = [];
    private int count;

    /// <summary>The leases that keys are attached to.</summary>
    public IReadOnlySet<long> Leases => leases;

    /// <summary>
    /// The two scans to stream: all keys ordered by mod revision, then the deletions at this revision, which a watch that starts there must
    /// see.
    /// </summary>
    public static Scan[] ListScans(long revision)
    {
        byte[] firstKey = [0];
        return
        [
            new(new RangeOperation(firstKey, KeyRange.Unbounded, Limit: 0, revision, 0) { SortBy = KeyField.ModRevision }, Scan.KeysField),
            new(new ChangesOperation(firstKey, KeyRange.Unbounded, revision) { SkipsPuts = true }, Scan.EventsField),
        ];
    }

    /// <summary>Makes the first pass, and returns a bucket whose values are read by the second.</summary>
    public async Task<BoltBucket> ScanAsync()
    {
        await foreach (var pair in ReadAsync())
        {
            Add(pair);
        }

        // etcdutl reads the store's revision from the last entry. If that revision changed no key, an entry with the empty key is added,
        // which no client can see.
        ReadOnlyMemory<byte>[] placeholder = revision > 1 && (count == 0 || EntryAt(count - 1).Revision < revision)
            ? [new Protos.Etcd.KeyValue { ModRevision = revision }.ToByteArray()]
            : [];
        Array.ForEach(placeholder, Add);
        stream.Rewind();
        return new BoltBucket(
            EtcdSchema.KeyBucket,
            count,
            index => EtcdSchema.EncodeRevision(EntryAt(index).Revision, order: index, EntryAt(index).IsTombstone),
            index => EntryAt(index).Size,
            ReadAsync().Concat(placeholder.ToAsyncEnumerable()));
    }

    private Entry EntryAt(int index) => entryBlocks[index / BlockLength][index % BlockLength];

    private async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAsync()
    {
        await foreach (var pair in stream.ReadEntriesAsync(stream.Sizes[0].Bytes))
        {
            yield return pair;
        }

        await foreach (var deletion in stream.ReadEntriesAsync(stream.Sizes[1].Bytes))
        {
            yield return Event.Parser.ParseFrom(deletion.Span).Kv.ToByteArray();
        }
    }

    private void Add(ReadOnlyMemory<byte> encoded)
    {
        var pair = NumbersParser.ParseFrom(encoded.Span);
        if (count % BlockLength == 0)
        {
            entryBlocks.Add(new Entry[BlockLength]);
        }

        entryBlocks[^1][count++ % BlockLength] = new Entry(pair.ModRevision, encoded.Length, IsTombstone: pair.Version == 0);
        if (pair.Lease != 0)
        {
            leases.Add(pair.Lease);
        }
    }

    /// <param name="Size">The size of the encoded pair.</param>
    private readonly record struct Entry(long Revision, int Size, bool IsTombstone);
}
