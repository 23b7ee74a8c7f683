using System.Diagnostics;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Log;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store.Values;
using static Paxos.Protocol.Encoding.ByteReader;

namespace Paxos.Protocol.Messages;

/// <summary>
/// The binary encoding of every message that travels between processes: one byte for the kind, then the fields in the order of the record.
/// A new message gets a new kind, and a new field is written only once all nodes know it, so that old and new nodes understand each other.
/// Methods named Trailing* handle optional final fields, which are omitted until the membership first changes. Known() rejects an undefined
/// enum value. Disk() encodes a disk's id.
/// </summary>
public static class MessageCodec
{
    /// <summary>The version of this encoding; every frame of epoch 0 (the initial set of acceptors) carries it.</summary>
    public const uint Version = 1;

    /// <summary>
    /// The version of frames after the first change of the acceptors, so that releases without reconfiguration reject them.
    /// </summary>
    public const uint ReconfiguredVersion = 2;

    private const byte GossipKind = 100;

    /// <summary>The encoding of <paramref name="message"/>.</summary>
    public static byte[] Encode(Message message)
    {
        var writer = new ByteWriter();
        _ = WriteElection(writer, message) ?? WriteAgreement(writer, message) ?? WriteLearning(writer, message)
            ?? WriteClient(writer, message) ?? WriteSnapshots(writer, message) ?? WriteGossip(writer, message);
        return writer.Finish();
    }

    /// <summary>Reads one message that fills <paramref name="source"/>; byte strings in it are slices of the source.</summary>
    /// <exception cref="EncodingException">The bytes are not a message.</exception>
    public static Message Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var kind = reader.Byte();
        var message = kind switch
        {
            < 10 => ReadElection(kind, ref reader),
            < 30 => ReadAgreement(kind, ref reader),
            < 50 => ReadLearning(kind, ref reader),
            < 70 => ReadClient(kind, ref reader),
            < 90 => ReadSnapshots(kind, ref reader),
            GossipKind => GossipCodec.Read(ref reader),
            _ => null,
        } ?? throw new EncodingException($"Unknown message type {kind}.");
        reader.ExpectEnd();
        return message;
    }

    // Forming, finding the cluster, and electing a leader: kinds 1 to 9.
    private static ByteWriter? WriteElection(ByteWriter writer, Message message) => message switch
    {
        IdentityRequest { Configurations: { } configurations } it => writer.Byte(1).Fixed64(it.Nonce).Configurations(configurations),
        IdentityRequest it => writer.Byte(1).Fixed64(it.Nonce),
        IdentityResponse it => WriteIdentity(writer.Byte(2), it),
        PreElectionRequest it => writer.Byte(3).Fixed64(it.Nonce).Fixed64(it.Owner),
        PreElectionResponse it => writer.Byte(4).Fixed64(it.Nonce).Disk(it.Acceptor).Boolean(it.Granted).Ballot(it.Promised),
        Heartbeat it => writer.Byte(5).Ballot(it.Ballot).Slot(it.ChosenTo),
        // IsPinned: a user chose the successor, so automatic leader placement must not undo the transfer.
        NominateSuccessor { IsPinned: true } it => writer.Byte(9).Ballot(it.Ballot).Fixed64(it.Successor),
        NominateSuccessor it => writer.Byte(6).Ballot(it.Ballot).Fixed64(it.Successor),
        JournalPositionReport it => writer.Byte(7).Position(it.Position),
        JournalPositionResponse it => writer.Byte(8).Disk(it.Acceptor).Fixed64(it.IncarnationId).Positions(it.Positions),
        _ => null,
    };

    private static Message? ReadElection(byte kind, ref ByteReader reader) => kind switch
    {
        1 => new IdentityRequest(reader.Fixed64(), reader.Remaining == 0 ? null : reader.Configurations()),
        2 => ReadIdentity(ref reader),
        3 => new PreElectionRequest(reader.Fixed64(), reader.Fixed64()),
        4 => new PreElectionResponse(reader.Fixed64(), reader.Disk(), reader.Boolean(), reader.Ballot()),
        5 => new Heartbeat(reader.Ballot(), reader.Slot()),
        6 => new NominateSuccessor(reader.Ballot(), reader.Fixed64()),
        7 => new JournalPositionReport(reader.Position()),
        8 => new JournalPositionResponse(reader.Disk(), reader.Fixed64(), reader.Positions()),
        9 => new NominateSuccessor(reader.Ballot(), reader.Fixed64()) { IsPinned = true },
        _ => null,
    };

    private static ByteWriter WriteIdentity(ByteWriter writer, IdentityResponse identity)
    {
        writer.Fixed64(identity.Nonce).Byte((byte)identity.State).Disk(identity.Disk).Configuration(identity.Configuration);
        return identity.Previous is null ? writer : writer.Configuration(identity.Previous).Boolean(identity.MayVote);
    }

    private static IdentityResponse ReadIdentity(ref ByteReader reader)
    {
        var identity = new IdentityResponse(reader.Fixed64(), Known((DiskState)reader.Byte()), reader.Disk(), reader.Configuration());
        if (reader.TrailingPrevious(identity.Configuration) is { } previous)
        {
            identity = identity with { Previous = previous, MayVote = reader.Boolean() };
        }

        return identity.Configuration is null == (identity.State == DiskState.Blank)
            ? identity
            : throw new EncodingException(
                $"A {identity.State} disk must {(identity.Configuration is null ? "have" : "not have")} a configuration.");
    }

    // Both phases, the leader's confirmation and placement, and trimming: kinds 10 to 29.
    private static ByteWriter? WriteAgreement(ByteWriter writer, Message message) => message switch
    {
        Prepare it => writer.Byte(10).Ballot(it.Ballot).Slot(it.From),
        Promise it => writer.Byte(11).Ballot(it.Ballot).Disk(it.Acceptor).Slot(it.TrimmedTo).Slot(it.ChosenTo).Range(it.Covers)
            .Votes(it.Votes).Ranges(it.Faulty),
        Nack it => writer.Byte(12).Ballot(it.Rejected).Ballot(it.Promised).Disk(it.Acceptor),
        Accept it => writer.Byte(13).Ballot(it.Ballot).Slot(it.First).Batches(it.Batches).Slot(it.ChosenTo).Slot(it.TrimTo)
            .Varint(it.Counter),
        Accepted it => writer.Byte(14).Ballot(it.Ballot).Disk(it.Acceptor).Range(it.Slots).Varint(it.Counter),
        NoSpace it => writer.Byte(15).Ballot(it.Ballot).Disk(it.Acceptor).Varint(it.Counter),
        Confirm it => writer.Byte(16).Ballot(it.Ballot).Varint(it.Counter).Slot(it.ChosenTo),
        Confirmed it => writer.Byte(17).Ballot(it.Ballot).Disk(it.Acceptor).Varint(it.Counter),
        Trim it => writer.Byte(18).Ballot(it.Ballot).Slot(it.ChosenTo).Slot(it.TrimTo),
        Trimmed it => writer.Byte(19).Ballot(it.Ballot).Disk(it.Acceptor).Slot(it.TrimmedTo),
        RoundTripRequest => writer.Byte(20),
        RoundTripResponse it => writer.Byte(21).SignedVarint(it.Milliseconds),
        _ => null,
    };

    private static Message? ReadAgreement(byte kind, ref ByteReader reader) => kind switch
    {
        10 => new Prepare(reader.Ballot(), reader.Slot()),
        11 => new Promise(
            reader.Ballot(), reader.Disk(), reader.Slot(), reader.Slot(), reader.Range(), reader.Votes(), reader.Ranges()),
        12 => new Nack(reader.Ballot(), reader.Ballot(), reader.Disk()),
        13 => ReadAccept(ref reader),
        14 => new Accepted(reader.Ballot(), reader.Disk(), reader.Range(), reader.Varint()),
        15 => new NoSpace(reader.Ballot(), reader.Disk(), reader.Varint()),
        16 => new Confirm(reader.Ballot(), reader.Varint(), reader.Slot()),
        17 => new Confirmed(reader.Ballot(), reader.Disk(), reader.Varint()),
        18 => new Trim(reader.Ballot(), reader.Slot(), reader.Slot()),
        19 => new Trimmed(reader.Ballot(), reader.Disk(), reader.Slot()),
        20 => new RoundTripRequest(),
        21 => new RoundTripResponse(reader.SignedVarint()),
        _ => null,
    };

    private static Accept ReadAccept(ref ByteReader reader)
    {
        var accept = new Accept(
            reader.Ballot(), reader.Slot(), reader.Batches(), reader.Slot(), reader.Slot(), reader.Varint());
        return accept.First.Number >= 1 && accept.Batches.Count >= 1
            ? accept
            : throw new EncodingException(
                $"An Accept must have a batch and start at slot 1 or later. It has {accept.Batches.Count} batches from {accept.First}.");
    }

    // Learners: kinds 30 to 49.
    private static ByteWriter? WriteLearning(ByteWriter writer, Message message) => message switch
    {
        Learn it => writer.Byte(30).Ballot(it.Ballot).Slot(it.First).Batches(it.Batches).Slot(it.Base).Slot(it.ChosenTo).Hash(it.Hash),
        ProgressRequest => writer.Byte(31),
        ProgressReport it => writer.Byte(32).Disk(it.Learner).Slot(it.AppliedTo).Hash(it.Hash).SignedVarint(it.ClusterTime)
            .TrailingState(it.Reconfiguration),
        FetchRequest it => writer.Byte(33).Range(it.Slots).Byte(it.ResponsesMax),
        FetchResponse it => writer.Byte(34).Slot(it.First).Batches(it.Batches).Boolean(it.IsLast),
        VotesRequest it => writer.Byte(35).Fixed64(it.Nonce).Range(it.Slots).Byte(it.ResponsesMax),
        VotesResponse it => writer.Byte(36).Fixed64(it.Nonce).Disk(it.Acceptor).Slot(it.TrimmedTo).Range(it.Covers).Votes(it.Votes)
            .Ranges(it.Faulty).Boolean(it.IsLast).TrailingEpoch(it.PromisedEpoch),
        ForwardedVotes it => writer.Byte(37).Ballot(it.Ballot).Disk(it.Acceptor).Slot(it.First)
            .List(it.Hashes, static (writer, hash) => writer.Hash(hash)),
        _ => null,
    };

    private static Message? ReadLearning(byte kind, ref ByteReader reader) => kind switch
    {
        30 => new Learn(reader.Ballot(), reader.Slot(), reader.Batches(), reader.Slot(), reader.Slot(), reader.Hash()),
        31 => new ProgressRequest(),
        32 => new ProgressReport(reader.Disk(), reader.Slot(), reader.Hash(), reader.SignedVarint())
        {
            Reconfiguration = reader.TrailingState(),
        },
        33 => new FetchRequest(reader.Range(), reader.Byte()),
        34 => new FetchResponse(reader.Slot(), reader.Batches(), reader.Boolean()),
        35 => new VotesRequest(reader.Fixed64(), reader.Range(), reader.Byte()),
        36 => new VotesResponse(
            reader.Fixed64(), reader.Disk(), reader.Slot(), reader.Range(), reader.Votes(), reader.Ranges(), reader.Boolean())
        {
            PromisedEpoch = reader.TrailingEpoch(),
        },
        37 => new ForwardedVotes(reader.Ballot(), reader.Disk(), reader.Slot(), reader.List(static (ref it) => it.Hash())),
        _ => null,
    };

    // Client nodes, with leaders and learners: kinds 50 to 69.
    private static ByteWriter? WriteClient(ByteWriter writer, Message message) => message switch
    {
        Submit it => writer.Byte(50).Batch(Batch.Of(0, it.Commands)),
        Rejected it => writer.Byte(51).Byte((byte)it.Reason).Text(it.Leader)
            .List(it.Commands, static (writer, command) => writer.Command(command)),
        SubscribeRequest it => writer.Byte(52).Varint(it.Generation).Fixed64(it.IncarnationId)
            .List(it.Sessions, static (writer, session) => writer.Session(session.Session).Varint(session.AckedBelow)),
        SubscribeResponse it => writer.Byte(53).Varint(it.Generation).Slot(it.AppliedTo).Text(it.Leader).TrailingState(it.Reconfiguration),
        CommandResponses it => writer.Byte(54).List(
            it.Responses, static (writer, each) => writer.Command(each.Key).Byte((byte)each.Kind).Bytes(each.Result.Span)),
        SessionOpened it => writer.Byte(55).Fixed64(it.Nonce).Session(it.Session),
        Query { Kind: RequestKind.Watch } it =>
            writer.Byte(56).Varint(it.RequestId).Byte((byte)it.Kind).SignedVarint(it.WaitMilliseconds).Bytes(it.Operation.Span),
        Query it => writer.Byte(56).Varint(it.RequestId).Byte((byte)it.Kind).Bytes(it.Operation.Span),
        QueryResponse it => writer.Byte(57).Varint(it.RequestId).Bytes(it.Result.Span),
        ReadIndexRequest { Confirmation: { } confirmation } it =>
            writer.Byte(60).Fixed64(it.Nonce).Ballot(confirmation.Promised).Disk(confirmation.Acceptor),
        ReadIndexRequest it => writer.Byte(58).Fixed64(it.Nonce),
        ReadIndexResponse it => writer.Byte(59).Fixed64(it.Nonce).Slot(it.Slot),
        _ => null,
    };

    private static Message? ReadClient(byte kind, ref ByteReader reader) => kind switch
    {
        50 => reader.Batch() is { IsNoop: false } batch && !batch.Commands.Any(command => command is ReconfigurationCommand or CommitDate)
            ? new Submit(batch.Commands)
            : throw new EncodingException("A Submit message must have at least one command, and no leader-only commands."),
        51 => new Rejected(
            Known((RejectionReason)reader.Byte()), reader.Text(), reader.List(static (ref reader) => reader.Command())),
        52 => new SubscribeRequest(
            reader.Varint(),
            reader.Fixed64(),
            reader.List(static (ref reader) => new SubscribedSession(reader.Session(), reader.Varint()))),
        53 => new SubscribeResponse(reader.Varint(), reader.Slot(), reader.Text()) { Reconfiguration = reader.TrailingState() },
        54 => new CommandResponses(reader.List(
            static (ref reader) => new CommandResponse(reader.Command(), Known((CommandResponseKind)reader.Byte()), reader.Bytes()))),
        55 => new SessionOpened(reader.Fixed64(), reader.Session()),
        56 => ReadQuery(ref reader),
        57 => new QueryResponse(reader.Varint(), reader.Bytes()),
        58 => new ReadIndexRequest(reader.Fixed64()),
        59 => new ReadIndexResponse(reader.Fixed64(), reader.Slot()),
        60 => new ReadIndexRequest(reader.Fixed64()) { Confirmation = new Confirmation(reader.Ballot(), reader.Disk()) },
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

    // Snapshots: kinds 70 to 89.
    private static ByteWriter? WriteSnapshots(ByteWriter writer, Message message) => message switch
    {
        SnapshotStatusRequest it => writer.Byte(70).Ballot(it.Ballot).Varint(it.Sequence),
        SnapshotStatusResponse it => writer.Byte(71).Ballot(it.Ballot).Varint(it.Sequence).Disk(it.Learner).Slot(it.Slot).Hash(it.Hash)
            .Boolean(it.IsBehind),
        StateReport it => writer.Byte(72).Disk(it.Learner).Slot(it.AppliedTo).Hash(it.Hash).Fixed32(it.Format).Snapshot(it.Snapshot),
        OfferRequest it => writer.Byte(73).Slot(it.Above),
        OfferResponse it => writer.Byte(74).Bytes(it.Manifest.Span),
        ChunkRequest it => writer.Byte(75).Snapshot(it.Snapshot).Varint((ulong)it.Index),
        ChunkResponse it => writer.Byte(76).Snapshot(it.Snapshot).Varint((ulong)it.Index).Bytes(it.Chunk.Span),
        ValuesRequest it => writer.Byte(77).Fixed64(it.Nonce)
            .List(it.Names, static (writer, name) => writer.Bytes(name.Key.Span).SignedVarint(name.Revision)),
        ValuesResponse it => writer.Byte(78).Fixed64(it.Nonce).List(it.Values, static (writer, value) => writer.Bytes(value.Span)),
        _ => null,
    };

    private static Message? ReadSnapshots(byte kind, ref ByteReader reader) => kind switch
    {
        70 => new SnapshotStatusRequest(reader.Ballot(), reader.Varint()),
        71 => new SnapshotStatusResponse(
            reader.Ballot(), reader.Varint(), reader.Disk(), reader.Slot(), reader.Hash(), reader.Boolean()),
        72 => new StateReport(reader.Disk(), reader.Slot(), reader.Hash(), reader.Fixed32(), reader.Snapshot()),
        73 => new OfferRequest(reader.Slot()),
        74 => new OfferResponse(reader.Bytes()),
        75 => new ChunkRequest(reader.Snapshot(), ReadChunkIndex(ref reader)),
        76 => new ChunkResponse(reader.Snapshot(), ReadChunkIndex(ref reader), reader.Bytes()),
        77 => new ValuesRequest(reader.Fixed64(), reader.List(static (ref it) => new ValueName(it.Bytes(), it.SignedVarint()))),
        78 => new ValuesResponse(reader.Fixed64(), reader.List(static (ref it) => it.Bytes())),
        _ => null,
    };

    private static int ReadChunkIndex(ref ByteReader reader)
    {
        var index = reader.Varint();
        return index < SnapshotManifest.ChunksMax
            ? (int)index
            : throw new EncodingException($"A chunk's number must be below {SnapshotManifest.ChunksMax}. It is {index}.");
    }

    private static ByteWriter WriteGossip(ByteWriter writer, Message message) => message is GossipMessage gossip
        ? GossipCodec.Write(writer.Byte(GossipKind), gossip)
        : throw new UnreachableException($"No encoding for {message.GetType().Name}.");
}
