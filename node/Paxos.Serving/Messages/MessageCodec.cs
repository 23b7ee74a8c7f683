using System.Diagnostics;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store.Values;
using static Paxos.Primitives.Encoding.ByteReader;

namespace Paxos.Serving.Messages;

/// <summary>
/// The binary encoding of every message that travels between processes: one byte for the kind, then the fields in the order of the record.
/// A new message gets a new kind, and a new field is written only once all nodes know it, so that old and new nodes understand each other.
/// <see cref="ConsensusCodec"/> has the messages of proposers, acceptors and gossip.
/// </summary>
public static class MessageCodec
{
    /// <summary>The version of this encoding; every frame of epoch 0 (the initial set of acceptors) carries it.</summary>
    public const uint Version = 1;

    /// <summary>The version of frames after the first change of the acceptors.</summary>
    public const uint ReconfiguredVersion = 2;

    /// <summary>The encoding of <paramref name="message"/>.</summary>
    public static byte[] Encode(Message message) => Write(message).Finish();

    /// <summary>Reads one message that fills <paramref name="source"/>; byte strings in it are slices of the source.</summary>
    /// <exception cref="EncodingException">The bytes are not a message.</exception>
    public static Message Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var kind = (MessageKind)reader.Byte();
        var message = ConsensusCodec.Read(kind, ref reader) ?? ReadClient(kind, ref reader) ?? ReadSnapshots(kind, ref reader)
            ?? throw new EncodingException($"Unknown message type {kind:D}.");
        reader.ExpectEnd();
        return message;
    }

    /// <summary>The encoding of <paramref name="message"/>, without copies of its batches.</summary>
    public static GatherList Gather(Message message) => Write(message).Gather();

    private static ByteWriter Write(Message message)
    {
        var writer = new ByteWriter { Gathers = true };
        return ConsensusCodec.Write(writer, message) ?? WriteClient(writer, message) ?? WriteSnapshots(writer, message)
            ?? throw new UnreachableException($"No encoding for {message.GetType().Name}.");
    }

    private static ByteWriter? WriteClient(ByteWriter writer, Message message) => message switch
    {
        SubscribeRequest it => writer.Kind(MessageKind.SubscribeRequest).Varint(it.Generation).Fixed64(it.IncarnationId)
            .List(it.Sessions, static (writer, session) => writer.Session(session.Session).Varint(session.AckedBelow)),
        SubscribeResponse it =>
            writer.Kind(MessageKind.SubscribeResponse).Varint(it.Generation).Slot(it.AppliedTo).Text(it.Leader)
                .TrailingState(it.Reconfiguration),
        CommandResponses it => writer.Kind(MessageKind.CommandResponses).Responses(it.Responses),
        SessionOpened it => writer.Kind(MessageKind.SessionOpened).Fixed64(it.Nonce).Session(it.Session),
        Query { Kind: RequestKind.Watch } it =>
            writer.Kind(MessageKind.Query).Varint(it.RequestId).Byte((byte)it.Kind).SignedVarint(it.WaitMilliseconds)
                .Bytes(it.Operation.Span),
        Query it => writer.Kind(MessageKind.Query).Varint(it.RequestId).Byte((byte)it.Kind).Bytes(it.Operation.Span),
        QueryResponse { Changes: not null } it => writer.Kind(MessageKind.QueryResponse).Varint(it.RequestId).ImmutableBytes(it.Result),
        QueryResponse it => writer.Kind(MessageKind.QueryResponse).Varint(it.RequestId).Bytes(it.Result.Span),
        _ => null,
    };

    // The list of visits follows only if a response has any.
    private static ByteWriter Responses(this ByteWriter writer, IReadOnlyList<CommandResponse> responses)
    {
        writer.List(responses, static (writer, each) => writer.Command(each.Key).Byte((byte)each.Kind).Bytes(each.Result.Span));
        return responses.Any(static each => each.Visits > 0)
            ? writer.List(responses, static (writer, each) => writer.SignedVarint(each.Visits))
            : writer;
    }

    private static CommandResponses ReadResponses(ref ByteReader reader)
    {
        var responses = reader.List(
            static (ref reader) => new CommandResponse(reader.Command(), Known((CommandResponseKind)reader.Byte()), reader.Bytes()));
        if (reader.Remaining == 0)
        {
            return new(responses);
        }

        var visits = reader.List(static (ref reader) => reader.SignedVarint());
        return visits.Count == responses.Count && visits.All(it => it is >= 0 and < 1L << 48) && visits.Any(it => it > 0)
            ? new([.. responses.Zip(visits, (response, it) => response with { Visits = it })])
            : throw new EncodingException("A list of visits must have one count for each response, and not only zeros.");
    }

    private static Message? ReadClient(MessageKind kind, ref ByteReader reader) => kind switch
    {
        MessageKind.SubscribeRequest => new SubscribeRequest(
            reader.Varint(),
            reader.Fixed64(),
            reader.List(static (ref reader) => new SubscribedSession(reader.Session(), reader.Varint()))),
        MessageKind.SubscribeResponse =>
            new SubscribeResponse(reader.Varint(), reader.Slot(), reader.Text()) { Reconfiguration = reader.TrailingState() },
        MessageKind.CommandResponses => ReadResponses(ref reader),
        MessageKind.SessionOpened => new SessionOpened(reader.Fixed64(), reader.Session()),
        MessageKind.Query => ReadQuery(ref reader),
        MessageKind.QueryResponse => new QueryResponse(reader.Varint(), reader.Bytes()),
        _ => null,
    };

    private static Query ReadQuery(ref ByteReader reader)
    {
        var requestId = reader.Varint();
        var kind = (RequestKind)reader.Byte();
        if (kind is not (RequestKind.LinearizableRead or RequestKind.SerializableRead or RequestKind.Watch))
        {
            throw new EncodingException($"A query's kind must be 2 to 4. It is {(byte)kind}.");
        }

        var wait = kind == RequestKind.Watch ? reader.SignedVarint() : 0;
        return new Query(requestId, kind, reader.Bytes()) { WaitMilliseconds = wait };
    }

    private static ByteWriter? WriteSnapshots(ByteWriter writer, Message message) => message switch
    {
        StateReport it =>
            writer.Kind(MessageKind.StateReport).Disk(it.Learner).Slot(it.AppliedTo).Hash(it.Hash).Fixed32(it.Format).Snapshot(it.Snapshot),
        OfferRequest it => writer.Kind(MessageKind.OfferRequest).Slot(it.Above),
        OfferResponse it => writer.Kind(MessageKind.OfferResponse).Bytes(it.Manifest.Span),
        ChunkRequest it => writer.Kind(MessageKind.ChunkRequest).Snapshot(it.Snapshot).Varint((ulong)it.Index),
        ChunkResponse it => writer.Kind(MessageKind.ChunkResponse).Snapshot(it.Snapshot).Varint((ulong)it.Index).Bytes(it.Chunk.Span),
        ValuesRequest it => writer.Kind(MessageKind.ValuesRequest).Fixed64(it.Nonce)
            .List(it.Names, static (writer, name) => writer.Bytes(name.Key.Span).SignedVarint(name.Revision)),
        ValuesResponse it =>
            writer.Kind(MessageKind.ValuesResponse).Fixed64(it.Nonce).List(it.Values, static (writer, value) => writer.Bytes(value.Span)),
        _ => null,
    };

    private static Message? ReadSnapshots(MessageKind kind, ref ByteReader reader) => kind switch
    {
        MessageKind.StateReport => new StateReport(reader.Disk(), reader.Slot(), reader.Hash(), reader.Fixed32(), reader.Snapshot()),
        MessageKind.OfferRequest => new OfferRequest(reader.Slot()),
        MessageKind.OfferResponse => new OfferResponse(reader.Bytes()),
        MessageKind.ChunkRequest => new ChunkRequest(reader.Snapshot(), ReadChunkIndex(ref reader)),
        MessageKind.ChunkResponse => new ChunkResponse(reader.Snapshot(), ReadChunkIndex(ref reader), reader.Bytes()),
        MessageKind.ValuesRequest =>
            new ValuesRequest(reader.Fixed64(), reader.List(static (ref it) => new ValueName(it.Bytes(), it.SignedVarint()))),
        MessageKind.ValuesResponse => new ValuesResponse(reader.Fixed64(), reader.List(static (ref it) => it.Bytes())),
        _ => null,
    };

    private static int ReadChunkIndex(ref ByteReader reader)
    {
        var index = reader.Varint();
        return index < SnapshotManifest.ChunksMax
            ? (int)index
            : throw new EncodingException($"A chunk's number must be below {SnapshotManifest.ChunksMax}. It is {index}.");
    }
}
