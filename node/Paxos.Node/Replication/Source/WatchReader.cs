using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Primitives.Modes;
using Paxos.Store;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Node.Replication.Source;

/// <summary>A change from the source's watch, or the news of a compaction.</summary>
/// <param name="Change">Null if the watch was cancelled by a compaction.</param>
/// <param name="IsLast">Whether the change ends its revision.</param>
/// <param name="SourceRevision">The source's revision when it sent the change; after a compaction, its oldest revision.</param>
internal readonly record struct WatchItem(KeyValue? Change, bool IsLast, long SourceRevision);

/// <summary>
/// Parses the gRPC stream of a watch event by event. One message may have a thousand revisions or a million deletions, which gRPC's own
/// reader would hold at once. etcd's fragments would bound it too, but cost etcd time that grows with the square of their events.
/// </summary>
/// <param name="checkHeader">Throws if a message is from another cluster.</param>
internal sealed class WatchReader(Stream stream, Action<ResponseHeader?> checkHeader)
{
    public const int PrefixBytes = 5;

    private const int FieldBytesMax = StoreLimits.EntryBytesMax + 1_024;
    private const int SkipBytes = 64 << 10;

    private readonly byte[] scratch = new byte[PrefixBytes];
    private long remaining;

    public static KeyValue ToEntry(Protos.Etcd.KeyValue pair) =>
        new(pair.Key.Memory, pair.Value.Memory, pair.CreateRevision, pair.ModRevision, pair.Version) { Lease = pair.Lease };

    /// <summary>Reads until the stream ends between two messages.</summary>
    public async IAsyncEnumerable<WatchItem> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (await stream.ReadAtLeastAsync(scratch, PrefixBytes, throwOnEndOfStream: false, cancellationToken) == PrefixBytes)
        {
            remaining = BinaryPrimitives.ReadUInt32BigEndian(scratch.AsSpan(1));
            var message = new WatchResponse();

            // A change is held back until it is known whether its revision has another.
            KeyValue? held = null;
            while (remaining > 0)
            {
                if (await ReadFieldAsync(message, cancellationToken) is not var (change, bytes))
                {
                    continue;
                }

                if (held is null)
                {
                    checkHeader(message.Header);
                }
                else
                {
                    yield return new WatchItem(held, change.ModRevision != held.ModRevision, message.Header.Revision);
                }

                held = bytes <= FieldBytesMax ? change : throw TooLarge(change.ModRevision, bytes);
            }

            if (held is not null || message.CompactRevision > 0)
            {
                checkHeader(message.Header);
                yield return new WatchItem(held, IsLast: true, held is null ? message.CompactRevision : message.Header.Revision);
            }
            else if (message.Canceled)
            {
                throw message.CancelReason.Contains("permission denied", StringComparison.Ordinal)
                    ? new SourceException(new(ReplicaCondition.SourceDenied, "it refuses a watch on all keys"))
                    : new InvalidDataException($"it has cancelled the watch: {message.CancelReason}");
            }
        }
    }

    private static SourceException TooLarge(long revision, ulong bytes) => new(new(
        ReplicaCondition.TooLarge,
        $"revision {revision} has a change of {bytes} bytes, and this store's limit is {StoreLimits.EntryBytesMax}: "
        + "shrink the value, and run 'paxosctl replica reinit'"));

    // An event is returned with its size, and any other field goes into the message.
    private async ValueTask<(KeyValue Change, ulong Bytes)?> ReadFieldAsync(WatchResponse message, CancellationToken cancellationToken)
    {
        var tag = (uint)await ReadVarintAsync(cancellationToken);
        var number = await ReadVarintAsync(cancellationToken);
        if (WireFormat.GetTagFieldNumber(tag) == WatchResponse.EventsFieldNumber && number > FieldBytesMax)
        {
            // Only its revision is read, which tells whether the change before it has completed an earlier one.
            await SeekAsync(Protos.Etcd.Event.KvFieldNumber, cancellationToken);
            var revision = await SeekAsync(Protos.Etcd.KeyValue.ModRevisionFieldNumber, cancellationToken);
            return (ToEntry(new() { ModRevision = (long)revision }), number);
        }

        var bytes = WireFormat.GetTagWireType(tag) switch
        {
            WireFormat.WireType.Varint => [],
            WireFormat.WireType.LengthDelimited => await ReadBytesAsync(number, cancellationToken),
            var other => throw new InvalidDataException($"a watch response has a field of the type {other}"),
        };
        switch (WireFormat.GetTagFieldNumber(tag))
        {
            case WatchResponse.EventsFieldNumber:
                var pair = Protos.Etcd.Event.Parser.ParseFrom(bytes).Kv ?? throw new InvalidDataException("an event has no key");
                return (ToEntry(pair), number);
            case WatchResponse.HeaderFieldNumber:
                message.Header = ResponseHeader.Parser.ParseFrom(bytes);
                break;
            case WatchResponse.CanceledFieldNumber:
                message.Canceled = number != 0;
                break;
            case WatchResponse.CompactRevisionFieldNumber:
                message.CompactRevision = (long)number;
                break;
            case WatchResponse.CancelReasonFieldNumber:
                message.CancelReason = System.Text.Encoding.UTF8.GetString(bytes);
                break;
        }

        return null;
    }

    // Skips to a field, and returns its value or its length.
    private async ValueTask<ulong> SeekAsync(int field, CancellationToken cancellationToken)
    {
        while (true)
        {
            var tag = (uint)await ReadVarintAsync(cancellationToken);
            var number = await ReadVarintAsync(cancellationToken);
            if (WireFormat.GetTagFieldNumber(tag) == field)
            {
                return number;
            }

            while (number > 0 && WireFormat.GetTagWireType(tag) == WireFormat.WireType.LengthDelimited)
            {
                var skipped = await ReadBytesAsync(Math.Min(number, SkipBytes), cancellationToken);
                number -= (ulong)skipped.Length;
            }
        }
    }

    private async ValueTask<byte[]> ReadBytesAsync(ulong length, CancellationToken cancellationToken)
    {
        if (length > (ulong)Math.Min(remaining, FieldBytesMax))
        {
            throw new InvalidDataException($"a field of {length} bytes is too long for its watch response");
        }

        var bytes = new byte[length];
        await stream.ReadExactlyAsync(bytes, cancellationToken);
        remaining -= bytes.Length;
        return bytes;
    }

    private async ValueTask<ulong> ReadVarintAsync(CancellationToken cancellationToken)
    {
        var value = 0UL;
        for (var shift = 0; shift < 64 && remaining > 0; shift += 7)
        {
            await stream.ReadExactlyAsync(scratch.AsMemory(0, 1), cancellationToken);
            remaining--;
            value |= (scratch[0] & 0x7FUL) << shift;
            if (scratch[0] < 0x80)
            {
                return value;
            }
        }

        throw new InvalidDataException("a watch response has a malformed number");
    }
}
