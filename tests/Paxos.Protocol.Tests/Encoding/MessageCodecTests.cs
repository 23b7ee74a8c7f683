using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store.Views;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Encoding;

public sealed class MessageCodecTests
{
    private static readonly Batch X = BatchOf("x");

    private static readonly SlotRange Slots = Range(3, 4);

    private static readonly SessionId Session = SessionId.Of(At(2), 1);

    private static readonly SnapshotId Snapshot = new(At(2), new SnapshotHash(1, 2));

    private static readonly Vote Voted = new(At(3), Round(2), X, IsChosen: true);

    private static readonly Message[] Samples =
    [
        new IdentityRequest(1),
        new IdentityResponse(1, DiskState.Active, Disks[0], Three),
        new IdentityResponse(1, DiskState.Blank, Disks[0], null),
        new JournalPositionReport(new JournalPosition(Disks[0], 7, 300, 301)),
        new JournalPositionResponse(Disks[0], 7, [new JournalPosition(Disks[1], 8, 0, 300), new JournalPosition(Disks[2], 9, 5, 5)]),
        new PreElectionRequest(1, 2),
        new PreElectionResponse(1, Disks[0], true, Round(3)),
        new ProgressRequest(),
        new ProgressReport(Disks[0], At(3), new ChainHash(7), 99),
        new Prepare(Round(1), At(2)),
        new Promise(Round(1), Disks[1], At(1), At(2), Slots, [Voted], [Slots]),
        new Nack(Round(1), Round(2), Disks[2]),
        new Accept(Round(1), At(3), [X, Batch.Noop], At(2), At(1), 9),
        new Accepted(Round(1), Disks[0], Slots, 9),
        new NoSpace(Round(1), Disks[0], 9),
        new Confirm(Round(1), 9, At(2)),
        new Confirmed(Round(1), Disks[0], 9),
        new Heartbeat(Round(1), At(2)),
        new NominateSuccessor(Round(1), 42),
        new NominateSuccessor(Round(1), 42) { IsPinned = true },
        new RouteProbe("client1", 7),
        new RouteProbeResponse("client1", 7),
        new ReadIndexResponse(5, new Slot(3)) { ClusterTime = 7 },
        new ReportsMissing(),
        new CommandsInquiry("client1", [new CommandKey(Session, 4)]),
        new CommandsAbsent("client1", [new CommandKey(Session, 4)], At(2)),
        new RoundTripRequest(),
        new RoundTripResponse(400),
        new ForwardedVotes(new Ballot(1, 2, 3), new DiskId(4, 5), new Slot(6), [new ChainHash(7), new ChainHash(8)]),
        new Learn(Round(1), At(3), [X], At(1), At(2), new ChainHash(5)),
        new FetchRequest(Slots, 4),
        new FetchResponse(At(3), [X], true),
        new VotesRequest(1, Slots, 4),
        new VotesResponse(1, Disks[0], At(1), Slots, [Voted], [Slots], false),
        new Submit([new OpenSession(5), new Execute(Session, 1, 1, Append("v")), new KeepAlive(Session), new PassTime()]),
        new Rejected(RejectionReason.NoSpace, "proposer2", [new CommandKey(Session, 4)]),
        new SubscribeRequest(1, 2, [new SubscribedSession(Session, 3)]),
        new SubscribeResponse(1, At(2), "proposer1"),
        new CommandResponses([new CommandResponse(new CommandKey(Session, 1), CommandResponseKind.Executed, new byte[] { 1, 2 })]),
        new SessionOpened(1, Session),
        new Query(1, RequestKind.LinearizableRead, new byte[] { 1 }),
        new Query(1, RequestKind.Watch, new byte[] { 1 }) { WaitMilliseconds = 5_000 },
        new QueryResponse(1, new byte[] { 1 }),
        new ReadIndexRequest(1),
        new ReadIndexRequest(1) { Confirmation = new Confirmation(Round(2), Disks[1]) },
        new ReadIndexResponse(1, At(2)),
        new Trim(Round(1), At(3), At(2)),
        new Trimmed(Round(1), Disks[0], At(2)),
        new SnapshotStatusRequest(Round(1), 5),
        new SnapshotStatusResponse(Round(1), 5, Disks[0], At(2), new ChainHash(7), true),
        new StateReport(Disks[0], At(9), new ChainHash(7), 1, Snapshot),
        new OfferRequest(At(2)),
        new OfferResponse(new byte[] { 1 }),
        new ChunkRequest(Snapshot, 3),
        new ChunkResponse(Snapshot, 3, new byte[] { 1 }),
        new ValuesRequest(7, [new(new byte[] { 1 }, 5)]),
        new ValuesResponse(7, [new byte[] { 2 }, default]),
    ];

    [Fact]
    public void Every_message_comes_back_as_it_was()
    {
        foreach (var message in Samples)
        {
            var bytes = MessageCodec.Encode(message);

            var decoded = MessageCodec.Decode(bytes);

            Assert.Equal(message.GetType(), decoded.GetType());
            Assert.Equal(bytes, MessageCodec.Encode(decoded));
        }
    }

    // Nodes of different versions understand each other, so a message's bytes never change.
    [Fact]
    public void Every_message_has_the_bytes_that_it_always_had()
    {
        var lines = Samples.Select(message => $"{message.GetType().Name} {Convert.ToHexString(MessageCodec.Encode(message))}\n");

        Golden.Check("Paxos.Protocol.Tests/Encoding/messages.txt", string.Concat(lines));
    }

    [Fact]
    public void Every_message_between_processes_has_a_sample()
    {
        var missing = CoreTypes.All
            .Where(type => type.IsSubclassOf(typeof(Message)) && !type.IsAbstract && !type.IsSubclassOf(typeof(GossipMessage)))
            .Except(Samples.Select(sample => sample.GetType()))
            .Except([
                typeof(ClientRequest), typeof(ClientResponse), typeof(LinkLost), typeof(DiskSpaceChanged), typeof(GroupsDurable),
                typeof(JournalReadRequest), typeof(JournalReadResponse), typeof(JournalReadFailed),
                typeof(ViewWork), typeof(ViewWorkDone),
                typeof(TransferLeadership), typeof(Stopping), typeof(LoadOrigin),
                typeof(NothingToRestore), typeof(OriginLoaded), typeof(OriginNotLoaded),
                typeof(AcceptorsRequest), typeof(AcceptorChangeRequest), typeof(ExpectationRequest), typeof(AcceptorsResponse),
                typeof(BeginSnapshotFile), typeof(WriteSnapshotChunk), typeof(SealSnapshotFile), typeof(DropSnapshotFile),
                typeof(ReadSnapshotChunk), typeof(SnapshotChunkWritten), typeof(SnapshotWritten), typeof(SnapshotWriteFailed),
                typeof(SnapshotChunkRead), typeof(ReadValues), typeof(ValuesRead), typeof(WriteValues), typeof(ValuesWritten),
                typeof(SyncValues), typeof(ValuesSynced), typeof(DeleteValueFile), typeof(MeasureFreeSpace), typeof(FreeSpaceMeasured),
                typeof(DeleteOlderSnapshots), typeof(OlderSnapshotsDeleted)])
            .Select(type => type.Name);

        Assert.Empty(missing);
    }

    // What a peer sends is not trusted: anything but a whole message is an EncodingException and nothing else.
    [Fact]
    public void Message_cut_at_any_byte_is_rejected()
    {
        foreach (var message in Samples)
        {
            var bytes = MessageCodec.Encode(message);
            for (var length = 0; length < bytes.Length; length++)
            {
                var cut = bytes.AsMemory(0, length);
                Assert.True(IsRefusedOrShorter(cut, message), $"{message.GetType().Name} cut to {length} bytes was taken");
            }

            Assert.Throws<EncodingException>(() => MessageCodec.Decode((byte[])[.. bytes, 0]));
        }
    }

    [Fact]
    public void Random_bytes_are_rejected_or_read_as_a_message()
    {
        var random = new Prng(11);
        for (var round = 0; round < 20_000; round++)
        {
            var bytes = new byte[random.Next(0, 60)];
            for (var index = 0; index < bytes.Length; index++)
            {
                bytes[index] = (byte)random.NextBits();
            }

            if (Record.Exception(() => MessageCodec.Decode(bytes)) is { } thrown)
            {
                Assert.IsType<EncodingException>(thrown);
            }
        }
    }

    [Fact]
    public void Message_of_an_unknown_kind_is_rejected_with_its_number()
    {
        var refused = Assert.Throws<EncodingException>(() => MessageCodec.Decode(new byte[] { 99 }));

        Assert.Contains("99", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Position_of_a_journal_that_shrank_is_rejected_with_both_groups()
    {
        var bytes = MessageCodec.Encode(new JournalPositionReport(new JournalPosition(Disks[0], 7, 9, 8)));

        var refused = Assert.Throws<EncodingException>(() => MessageCodec.Decode(bytes));

        Assert.Contains("8, is below that at startup, 9", refused.Message, StringComparison.Ordinal);
    }

    private static bool IsRefusedOrShorter(ReadOnlyMemory<byte> cut, Message whole)
    {
        var thrown = Record.Exception(() => Assert.NotEqual(MessageCodec.Encode(whole), MessageCodec.Encode(MessageCodec.Decode(cut))));
        return thrown is EncodingException;
    }
}
