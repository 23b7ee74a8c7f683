using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using static Paxos.Primitives.Encoding.ByteReader;

namespace Paxos.Consensus.Messages;

/// <summary>
/// The binary encoding of gossip and of the messages that proposers and acceptors send or receive: one byte for the kind, then the fields
/// in the order of the record. Methods named Trailing* handle optional final fields, which are omitted until the membership first changes.
/// Known() rejects an undefined enum value. Disk() encodes a disk's id.
/// </summary>
public static class ConsensusCodec
{
    /// <returns>Null if the message is not one of these. Nothing is written then.</returns>
    public static ByteWriter? Write(ByteWriter writer, Message message) => message is GossipMessage gossip
        ? GossipCodec.Write(writer.Kind(MessageKind.Gossip), gossip)
        : WriteAgreement(writer, message) ?? WriteLearning(writer, message) ?? WriteRequests(writer, message)
            ?? WriteElection(writer, message);

    /// <returns>Null if the kind is not one of these. Nothing is read then.</returns>
    /// <exception cref="EncodingException">The bytes are not a message of that kind.</exception>
    public static Message? Read(MessageKind kind, ref ByteReader reader) => kind == MessageKind.Gossip
        ? GossipCodec.Read(ref reader)
        : ReadAgreement(kind, ref reader) ?? ReadLearning(kind, ref reader) ?? ReadRequests(kind, ref reader)
            ?? ReadElection(kind, ref reader);

    private static ByteWriter? WriteElection(ByteWriter writer, Message message) => message switch
    {
        IdentityRequest { Configurations: { } configurations } it =>
            writer.Kind(MessageKind.IdentityRequest).Fixed64(it.Nonce).Configurations(configurations),
        IdentityRequest it => writer.Kind(MessageKind.IdentityRequest).Fixed64(it.Nonce),
        IdentityResponse it => WriteIdentity(writer.Kind(MessageKind.IdentityResponse), it),
        PreElectionRequest it => writer.Kind(MessageKind.PreElectionRequest).Fixed64(it.Nonce).Fixed64(it.Owner),
        PreElectionResponse it =>
            writer.Kind(MessageKind.PreElectionResponse).Fixed64(it.Nonce).Disk(it.Acceptor).Boolean(it.Granted).Ballot(it.Promised),
        Heartbeat it => writer.Kind(MessageKind.Heartbeat).Ballot(it.Ballot).Slot(it.ChosenTo),
        // IsPinned: a user chose the successor, so automatic leader placement must not undo the transfer.
        NominateSuccessor { IsPinned: true } it => writer.Kind(MessageKind.NominatePinnedSuccessor).Ballot(it.Ballot).Fixed64(it.Successor),
        NominateSuccessor it => writer.Kind(MessageKind.NominateSuccessor).Ballot(it.Ballot).Fixed64(it.Successor),
        JournalPositionReport it => writer.Kind(MessageKind.JournalPositionReport).Position(it.Position),
        JournalPositionResponse it =>
            writer.Kind(MessageKind.JournalPositionResponse).Disk(it.Acceptor).Fixed64(it.IncarnationId).Positions(it.Positions),
        _ => null,
    };

    private static Message? ReadElection(MessageKind kind, ref ByteReader reader) => kind switch
    {
        MessageKind.IdentityRequest => new IdentityRequest(reader.Fixed64(), reader.Remaining == 0 ? null : reader.Configurations()),
        MessageKind.IdentityResponse => ReadIdentity(ref reader),
        MessageKind.PreElectionRequest => new PreElectionRequest(reader.Fixed64(), reader.Fixed64()),
        MessageKind.PreElectionResponse => new PreElectionResponse(reader.Fixed64(), reader.Disk(), reader.Boolean(), reader.Ballot()),
        MessageKind.Heartbeat => new Heartbeat(reader.Ballot(), reader.Slot()),
        MessageKind.NominateSuccessor => new NominateSuccessor(reader.Ballot(), reader.Fixed64()),
        MessageKind.JournalPositionReport => new JournalPositionReport(reader.Position()),
        MessageKind.JournalPositionResponse => new JournalPositionResponse(reader.Disk(), reader.Fixed64(), reader.Positions()),
        MessageKind.NominatePinnedSuccessor => new NominateSuccessor(reader.Ballot(), reader.Fixed64()) { IsPinned = true },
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

    private static ByteWriter? WriteAgreement(ByteWriter writer, Message message) => message switch
    {
        Prepare it => writer.Kind(MessageKind.Prepare).Ballot(it.Ballot).Slot(it.From),
        Promise it =>
            writer.Kind(MessageKind.Promise).Ballot(it.Ballot).Disk(it.Acceptor).Slot(it.TrimmedTo).Slot(it.ChosenTo).Range(it.Covers)
                .Votes(it.Votes).Ranges(it.Faulty),
        Nack it => writer.Kind(MessageKind.Nack).Ballot(it.Rejected).Ballot(it.Promised).Disk(it.Acceptor),
        Accept it => writer.Kind(MessageKind.Accept).Ballot(it.Ballot).Slot(it.First).Batches(it.Batches).Slot(it.ChosenTo).Slot(it.TrimTo)
            .Varint(it.Counter),
        Accepted it => writer.Kind(MessageKind.Accepted).Ballot(it.Ballot).Disk(it.Acceptor).Range(it.Slots).Varint(it.Counter),
        NoSpace it => writer.Kind(MessageKind.NoSpace).Ballot(it.Ballot).Disk(it.Acceptor).Varint(it.Counter),
        Confirm it => writer.Kind(MessageKind.Confirm).Ballot(it.Ballot).Varint(it.Counter).Slot(it.ChosenTo),
        Confirmed it => writer.Kind(MessageKind.Confirmed).Ballot(it.Ballot).Disk(it.Acceptor).Varint(it.Counter),
        Trim it => writer.Kind(MessageKind.Trim).Ballot(it.Ballot).Slot(it.ChosenTo).Slot(it.TrimTo),
        Trimmed it => writer.Kind(MessageKind.Trimmed).Ballot(it.Ballot).Disk(it.Acceptor).Slot(it.TrimmedTo),
        SnapshotStatusRequest it => writer.Kind(MessageKind.SnapshotStatusRequest).Ballot(it.Ballot).Varint(it.Sequence),
        SnapshotStatusResponse it =>
            writer.Kind(MessageKind.SnapshotStatusResponse).Ballot(it.Ballot).Varint(it.Sequence).Disk(it.Learner).Slot(it.Slot)
                .Hash(it.Hash).Boolean(it.IsBehind),
        RoundTripRequest => writer.Kind(MessageKind.RoundTripRequest),
        RoundTripResponse it => writer.Kind(MessageKind.RoundTripResponse).SignedVarint(it.Milliseconds),
        _ => null,
    };

    private static Message? ReadAgreement(MessageKind kind, ref ByteReader reader) => kind switch
    {
        MessageKind.Prepare => new Prepare(reader.Ballot(), reader.Slot()),
        MessageKind.Promise => new Promise(
            reader.Ballot(), reader.Disk(), reader.Slot(), reader.Slot(), reader.Range(), reader.Votes(), reader.Ranges()),
        MessageKind.Nack => new Nack(reader.Ballot(), reader.Ballot(), reader.Disk()),
        MessageKind.Accept => ReadAccept(ref reader),
        MessageKind.Accepted => new Accepted(reader.Ballot(), reader.Disk(), reader.Range(), reader.Varint()),
        MessageKind.NoSpace => new NoSpace(reader.Ballot(), reader.Disk(), reader.Varint()),
        MessageKind.Confirm => new Confirm(reader.Ballot(), reader.Varint(), reader.Slot()),
        MessageKind.Confirmed => new Confirmed(reader.Ballot(), reader.Disk(), reader.Varint()),
        MessageKind.Trim => new Trim(reader.Ballot(), reader.Slot(), reader.Slot()),
        MessageKind.Trimmed => new Trimmed(reader.Ballot(), reader.Disk(), reader.Slot()),
        MessageKind.SnapshotStatusRequest => new SnapshotStatusRequest(reader.Ballot(), reader.Varint()),
        MessageKind.SnapshotStatusResponse => new SnapshotStatusResponse(
            reader.Ballot(), reader.Varint(), reader.Disk(), reader.Slot(), reader.Hash(), reader.Boolean()),
        MessageKind.RoundTripRequest => new RoundTripRequest(),
        MessageKind.RoundTripResponse => new RoundTripResponse(reader.SignedVarint()),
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

    private static ByteWriter? WriteLearning(ByteWriter writer, Message message) => message switch
    {
        Learn it =>
            writer.Kind(MessageKind.Learn).Ballot(it.Ballot).Slot(it.First).Batches(it.Batches).Slot(it.Base).Slot(it.ChosenTo)
                .Hash(it.Hash),
        ProgressRequest => writer.Kind(MessageKind.ProgressRequest),
        ProgressReport it =>
            writer.Kind(MessageKind.ProgressReport).Disk(it.Learner).Slot(it.AppliedTo).Hash(it.Hash).SignedVarint(it.ClusterTime)
                .TrailingState(it.Reconfiguration),
        ReportsMissing => writer.Kind(MessageKind.ReportsMissing),
        FetchRequest it => writer.Kind(MessageKind.FetchRequest).Range(it.Slots).Byte(it.ResponsesMax),
        FetchResponse it => writer.Kind(MessageKind.FetchResponse).Slot(it.First).Batches(it.Batches).Boolean(it.IsLast),
        VotesRequest it => writer.Kind(MessageKind.VotesRequest).Fixed64(it.Nonce).Range(it.Slots).Byte(it.ResponsesMax),
        VotesResponse it =>
            writer.Kind(MessageKind.VotesResponse).Fixed64(it.Nonce).Disk(it.Acceptor).Slot(it.TrimmedTo).Range(it.Covers).Votes(it.Votes)
                .Ranges(it.Faulty).Boolean(it.IsLast).TrailingEpoch(it.PromisedEpoch),
        ForwardedVotes it => writer.Kind(MessageKind.ForwardedVotes).Ballot(it.Ballot).Disk(it.Acceptor).Slot(it.First)
            .List(it.Hashes, static (writer, hash) => writer.Hash(hash)),
        _ => null,
    };

    private static Message? ReadLearning(MessageKind kind, ref ByteReader reader) => kind switch
    {
        MessageKind.Learn => new Learn(reader.Ballot(), reader.Slot(), reader.Batches(), reader.Slot(), reader.Slot(), reader.Hash()),
        MessageKind.ProgressRequest => new ProgressRequest(),
        MessageKind.ProgressReport => new ProgressReport(reader.Disk(), reader.Slot(), reader.Hash(), reader.SignedVarint())
        {
            Reconfiguration = reader.TrailingState(),
        },
        MessageKind.ReportsMissing => new ReportsMissing(),
        MessageKind.FetchRequest => new FetchRequest(reader.Range(), reader.Byte()),
        MessageKind.FetchResponse => new FetchResponse(reader.Slot(), reader.Batches(), reader.Boolean()),
        MessageKind.VotesRequest => new VotesRequest(reader.Fixed64(), reader.Range(), reader.Byte()),
        MessageKind.VotesResponse => new VotesResponse(
            reader.Fixed64(), reader.Disk(), reader.Slot(), reader.Range(), reader.Votes(), reader.Ranges(), reader.Boolean())
        {
            PromisedEpoch = reader.TrailingEpoch(),
        },
        MessageKind.ForwardedVotes =>
            new ForwardedVotes(reader.Ballot(), reader.Disk(), reader.Slot(), reader.List(static (ref it) => it.Hash())),
        _ => null,
    };

    private static ByteWriter? WriteRequests(ByteWriter writer, Message message) => message switch
    {
        Submit it => writer.Kind(MessageKind.Submit).ImmutableBytes(Batch.Write(0, it.Commands).Gather()),
        Rejected it => writer.Kind(MessageKind.Rejected).Byte((byte)it.Reason).Text(it.Leader)
            .List(it.Commands, static (writer, command) => writer.Command(command)),
        RouteProbe it => writer.Kind(MessageKind.RouteProbe).Text(it.Client).SignedVarint(it.SentAt),
        RouteProbeResponse it => writer.Kind(MessageKind.RouteProbeResponse).Text(it.Client).SignedVarint(it.SentAt),
        CommandsInquiry it =>
            writer.Kind(MessageKind.CommandsInquiry).Text(it.Client).List(it.Commands, static (writer, command) => writer.Command(command)),
        CommandsAbsent it => writer.Kind(MessageKind.CommandsAbsent).Text(it.Client)
            .List(it.Commands, static (writer, command) => writer.Command(command)).Slot(it.ChosenTo),
        ReadIndexRequest { Confirmation: { } confirmation } it =>
            writer.Kind(MessageKind.ConfirmedReadIndexRequest).Fixed64(it.Nonce).Ballot(confirmation.Promised).Disk(confirmation.Acceptor),
        ReadIndexRequest it => writer.Kind(MessageKind.ReadIndexRequest).Fixed64(it.Nonce),
        ReadIndexResponse { ClusterTime: { } time } it =>
            writer.Kind(MessageKind.TimedReadIndexResponse).Fixed64(it.Nonce).Slot(it.Slot).SignedVarint(time),
        ReadIndexResponse it => writer.Kind(MessageKind.ReadIndexResponse).Fixed64(it.Nonce).Slot(it.Slot),
        _ => null,
    };

    private static Message? ReadRequests(MessageKind kind, ref ByteReader reader) => kind switch
    {
        MessageKind.Submit =>
            reader.Batch() is { IsNoop: false } batch
            && !batch.Commands.Any(command => command is ReconfigurationCommand or CommitDate or RaiseClusterVersion)
                ? new Submit(batch.Commands)
                : throw new EncodingException("A Submit message must have at least one command, and no leader-only commands."),
        MessageKind.Rejected => new Rejected(
            Known((RejectionReason)reader.Byte()), reader.Text(), reader.List(static (ref reader) => reader.Command())),
        MessageKind.RouteProbe => new RouteProbe(reader.Text(), reader.SignedVarint()),
        MessageKind.RouteProbeResponse => new RouteProbeResponse(reader.Text(), reader.SignedVarint()),
        MessageKind.CommandsInquiry => new CommandsInquiry(reader.Text(), reader.List(static (ref reader) => reader.Command())),
        MessageKind.CommandsAbsent =>
            new CommandsAbsent(reader.Text(), reader.List(static (ref reader) => reader.Command()), reader.Slot()),
        MessageKind.ReadIndexRequest => new ReadIndexRequest(reader.Fixed64()),
        MessageKind.ReadIndexResponse => new ReadIndexResponse(reader.Fixed64(), reader.Slot()),
        MessageKind.TimedReadIndexResponse =>
            new ReadIndexResponse(reader.Fixed64(), reader.Slot()) { ClusterTime = reader.SignedVarint() },
        MessageKind.ConfirmedReadIndexRequest =>
            new ReadIndexRequest(reader.Fixed64()) { Confirmation = new Confirmation(reader.Ballot(), reader.Disk()) },
        _ => null,
    };
}
