using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Protocol.Store;
using Event = Paxos.Node.Protos.Etcd.Event;

namespace Paxos.Node.ClientApi.Etcd.Backups;

/// <summary>
/// Encodes the keys of one revision as etcd's bbolt bucket <c>key</c>, which is ordered by revision. The file's layout precedes the values,
/// so the keys are streamed twice from one read snapshot: first to record each key's revision and size, then to send the bytes.
/// </summary>
/// <param name="stream">The results of <see cref="ListScans"/>.</param>
internal sealed class BackupKeys(long revision, StreamedResponse stream)
{
    // In parts, because a list would need three times the memory while it grows.
    private const int PartLength = 4_096;

    private readonly List<Entry[]> entries = [];
    private readonly HashSet<long> leases = [];
    private int count;

    /// <summary>The leases that keys are attached to.</summary>
    public IReadOnlySet<long> Leases => leases;

    /// <summary>All keys by their revisions, and the deletions of the revision itself, which a watch from there must see.</summary>
    public static Scan[] ListScans(long revision)
    {
        byte[] first = [0];
        return
        [
            new(new RangeOperation(first, KeyRange.Unbounded, Limit: 0, revision, 0) { SortBy = KeyField.ModRevision }, Scan.KeysField),
            new(new ChangesOperation(first, KeyRange.Unbounded, revision) { SkipsPuts = true }, Scan.EventsField),
        ];
    }

    /// <summary>Makes the first pass.</summary>
    public async Task<BoltBucket> ScanAsync()
    {
        await foreach (var pair in ReadAsync())
        {
            Add(pair);
        }

        // etcdutl reads the store's revision from the last entry. If that revision changed no key, an entry with the empty key is added,
        // which no client can see.
        ReadOnlyMemory<byte>[] placeholder = revision > 1 && (count == 0 || At(count - 1).Revision < revision)
            ? [new Protos.Etcd.KeyValue { ModRevision = revision }.ToByteArray()]
            : [];
        Array.ForEach(placeholder, Add);
        stream.Rewind();
        return new BoltBucket(
            EtcdSchema.KeyBucket,
            count,
            index => EtcdSchema.EncodeRevision(At(index).Revision, order: index, At(index).IsTombstone),
            index => At(index).Size,
            ReadAsync().Concat(placeholder.ToAsyncEnumerable()));
    }

    private Entry At(int index) => entries[index / PartLength][index % PartLength];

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
        var pair = Protos.Etcd.KeyValue.Parser.ParseFrom(encoded.Span);
        if (count % PartLength == 0)
        {
            entries.Add(new Entry[PartLength]);
        }

        entries[^1][count++ % PartLength] = new Entry(pair.ModRevision, encoded.Length, IsTombstone: pair.Version == 0);
        if (pair.Lease != 0)
        {
            leases.Add(pair.Lease);
        }
    }

    /// <param name="Size">The size of the encoded pair.</param>
    private readonly record struct Entry(long Revision, int Size, bool IsTombstone);
}
