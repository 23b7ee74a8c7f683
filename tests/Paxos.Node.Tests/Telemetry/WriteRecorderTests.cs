using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Log;
using Paxos.Node.Telemetry.Writes;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Telemetry;

public sealed class WriteRecorderTests
{
    private static readonly Ballot First = new(0, 1, 7);
    private static readonly SessionId Session = new(4_097);
    private static readonly Configuration Acceptors =
        Configuration.Form([new("a1", new(1, 1)), new("a2", new(2, 2)), new("a3", new(3, 3))]);

    private static readonly ReadOnlyMemory<byte> Write = OperationCodec.Encode(Put("secret key", "secret value"));
    private static readonly ReadOnlyMemory<byte> Result = OperationResultCodec.Encode(new WrittenResult(5, Bytes("secret key")));

    private readonly WriteRecorder recorder = new(new FakeTimeProvider());

    [Fact]
    public void A_write_has_a_step_for_each_role_and_nothing_of_its_key_or_of_other_traffic()
    {
        var renewal = OperationCodec.Encode(new RenewLeaseOperation(1));
        Command[] others =
            [new CommitDate(1), new PassTime(), new OpenSession(1), new ArchiveNote(Write), new Execute(Session, 9, 0, renewal)];
        recorder.OnAnswered(recorder.OnReceived(renewal), ClientResponseKind.Done, Result);

        Pass(1, Batch.Of(0, [.. others, new Execute(Session, 1, 0, Write)]));

        var report = WriteReport.Of(recorder, followed: null);
        var write = Assert.Single(report.Last);
        Assert.Equal(("4097-1", "Put"), (write.Id, write.Kind));
        Assert.Equal(
            ["client 0  5 ", "proposer 1 0.1.7 0 a1a3", "acceptor 1 0.1.7 0 ", "learner 1  5 "],
            write.Steps.Select(step => $"{step.Role} {step.Slot} {step.Ballot} {step.Revision} {string.Concat(step.Voters)}"));
        Assert.DoesNotContain("secret", $"{report}", StringComparison.Ordinal);
    }

    [Fact]
    public void Recording_allocates_nothing_and_keeps_a_bounded_number()
    {
        var batches = Enumerable.Range(1, 3 * WriteRing.Capacity).Select(number => BatchOf((ulong)number)).ToArray();
        Pass(1, batches[0]);
        var before = GC.GetAllocatedBytesForCurrentThread();

        for (var index = 1; index < batches.Length; index++)
        {
            Pass((ulong)index + 1, batches[index]);
        }

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
        Assert.Null(WriteReport.Of(recorder, WriteReport.ParseId($"4097-{2 * WriteRing.Capacity}")).Followed);
        var report = WriteReport.Of(recorder, WriteReport.ParseId($"4097-{(2 * WriteRing.Capacity) + 1}"));
        Assert.Equal(
            (4, WriteReport.WritesMax, $"4097-{batches.Length}"), (report.Followed.Steps.Count, report.Last.Count, report.Last[0].Id));
    }

    [Fact]
    public void Of_a_large_slot_the_first_writes_are_kept()
    {
        var batch = Batch.Of(0, [.. Enumerable.Range(1, 500).Select(it => new Execute(Session, (ulong)it, 0, Write))]);

        recorder.OnVoted(First, new Slot(1), batch);

        Assert.Equal(Enumerable.Range(1, 8).Reverse().Select(it => $"4097-{it}"), WriteReport.Of(recorder, null).Last.Select(it => it.Id));
    }

    [Fact]
    public void A_proposal_of_a_lost_leadership_is_not_called_chosen_and_neither_is_a_later_slot()
    {
        var second = First with { Round = 2 };
        recorder.OnProposed(First, new Slot(1), BatchOf(1));
        recorder.OnProposed(second, new Slot(1), BatchOf(2));
        recorder.OnProposed(second, new Slot(2), BatchOf(3));

        recorder.OnChosen(second, new Slot(1), Acceptors, new AcceptorSet(3));

        Assert.Equal([false, true, false], WriteReport.Of(recorder, null).Last.Select(write => write.Steps[0].HasMilliseconds));
    }

    [Fact]
    public void Waiting_refused_and_failed_writes_say_so_and_malformed_bytes_throw_nothing()
    {
        var refusal = OperationResultCodec.Encode(new FailedResult(StoreError.PermissionDenied, "secret"));
        recorder.OnAnswered(recorder.OnReceived(Write), ClientResponseKind.Done, refusal);
        recorder.OnAnswered(recorder.OnReceived(Write), ClientResponseKind.ResultUnknown, default);
        recorder.OnReceived(OperationCodec.Encode(new CalledOperation(Caller.Node, Delete("key"))));
        recorder.OnReceived(default);
        recorder.OnVoted(First, new Slot(1), Batch.Decode(new byte[] { 3, 0, 1, 99 }));

        Assert.Equal(
            ["Delete False ", "Put True ResultUnknown", "Put True PermissionDenied"],
            WriteReport.Of(recorder, null).Last
                .Select(it => $"{it.Kind} {it.Steps[0].HasMilliseconds} {it.Steps[0].Refusal}{it.Steps[0].Failure}"));
    }

    [Fact]
    public void The_revision_is_read_from_every_result_of_a_write()
    {
        OperationResult[] results =
        [
            new WrittenResult(300, default), new DeletedResult(300, 1), new CompareAndSetResult(true, 300, null),
            new TransactionResult(false, 300, []), new OutlineResult(new TransactionResult(true, 300, [])), new LeaseResult(300, 1, 1),
            new RevokedResult(300),
        ];

        Assert.All(results, result => Assert.Equal((300, null), WriteHeads.ReadOutcome(OperationResultCodec.Encode(result))));
    }

    private static Batch BatchOf(ulong sequence) => Batch.Of(0, [new CommitDate(1), new Execute(Session, sequence, 0, Write)]);

    private void Pass(ulong number, Batch batch)
    {
        var (key, slot) = (new CommandKey(Session, number), new Slot(number));
        recorder.BeginRun();
        var write = recorder.OnReceived(Write);
        recorder.OnNumbered(write, key);
        recorder.OnProposed(First, slot, batch);
        recorder.OnVoted(First, slot, batch);
        recorder.OnChosen(First, slot, Acceptors, new AcceptorSet(0b101));
        recorder.OnApplying(slot, batch);
        recorder.OnApplied(key, Result);
        recorder.OnAnswered(write, ClientResponseKind.Done, Result);
    }
}
