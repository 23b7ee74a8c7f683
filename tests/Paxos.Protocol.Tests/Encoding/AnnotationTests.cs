using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Testing.Store;

namespace Paxos.Protocol.Tests.Encoding;

public sealed class AnnotationTests
{
    private static readonly CommitDate Date = new(1_800_000_000_000);

    [Fact]
    public void A_version_that_reads_them_as_commands_of_sessions_comes_to_the_same_state()
    {
        var payload = "note"u8.ToArray();
        var older = Batch.Of(5, [new KeepAlive(Date.Session), new Execute(ArchiveNote.Session, 0, 0, payload), new OpenSession(7)]);
        var newer = Batch.Decode(older.Bytes);

        Assert.Equal(Date, newer.ReadDate());
        Assert.Equal(payload, Assert.IsType<ArchiveNote>(newer.Commands[1]).Payload.ToArray());
        Assert.Equal(older, Batch.Of(5, newer.Commands));
        Assert.Equal(DigestAfter(older), DigestAfter(newer));
    }

    [Fact]
    [Trait("Rule", "U3")]
    public void A_note_that_begins_like_a_newer_operation_stops_no_older_learner()
    {
        var plain = Batch.Of(5, [new ArchiveNote(new byte[] { 0, 0, 8 })]).Bytes.ToArray();

        Assert.All(Enumerable.Range(0, 256), first =>
            Assert.Equal(plain[..^3], Batch.Of(5, [new ArchiveNote(new byte[] { (byte)first, 0, 8 })]).Bytes[..^3].ToArray()));
    }

    [Fact]
    public void Only_a_leader_dates_a_batch()
    {
        Assert.Null(Batch.Noop.ReadDate());
        Assert.Null(Batch.Of(5, [new KeepAlive(SessionId.Of(Slot.First, Batch.CommandsMax - 1))]).ReadDate());
        Assert.Throws<EncodingException>(() => MessageCodec.Decode(MessageCodec.Encode(new Submit([Date]))));
    }

    [Fact]
    public void A_dated_batch_keeps_its_bound_and_takes_a_command_of_any_size()
    {
        var options = new ProtocolOptions();
        var queue = new CommandQueue(options);
        var client = new NodeId("client1", Role.Client);
        queue.TryAdd(client, new Execute(SessionId.Of(Slot.First, 0), 1, 1, new byte[options.BatchBytesMax + 1]));
        Assert.Equal(2, queue.TakeBatch(Date).Count);

        Assert.All(Enumerable.Range(0, Batch.CommandsMax), nonce => Assert.True(queue.TryAdd(client, new OpenSession((ulong)nonce))));
        Assert.Equal(Batch.CommandsMax, queue.TakeBatch(Date).Count);
        Assert.Equal(1, queue.Count);
    }

    private static ulong DigestAfter(Batch batch)
    {
        var machine = new StateMachine(sessionTimeToLiveMilliseconds: 1_000);
        machine.Apply(Slot.First, batch);
        using var digest = new StateDigest();
        machine.Sessions.AddTo(digest);
        machine.Store.Snapshot().AddTo(digest);
        return digest.Take();
    }
}
