using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk.Journals;
using Paxos.Primitives;
using Paxos.Testing.Disks;
using static Paxos.Node.Tests.Disk.JournalBench;

namespace Paxos.Node.Tests.Disk;

// Rule D1: nothing is sent before its records are durable.
[Trait("Rule", "D1")]
public sealed class JournalWriterTests : IDisposable
{
    private readonly BlockDisk disk = new();

    // A new writer counts its pauses from timestamp 0.
    private readonly FakeTimeProvider clock = new(DateTimeOffset.MinValue);
    private readonly List<Envelope> delivered = [];
    private readonly List<DurableRecord> inSuperblock = [];
    private readonly Journal journal;
    private readonly JournalWriter writer;

    public JournalWriterTests()
    {
        journal = JournalBench.Open(disk).Journal;
        writer = NewWriter(journal, new JournalWriterOptions { WaitingBytesMax = 10_000 });
    }

    public void Dispose() => journal.Dispose();

    [Fact]
    public void Messages_leave_after_the_sync_of_their_records_and_not_before()
    {
        var calls = new List<string>();
        writer.Pass([Promise(1)], [Message(1)]);
        disk.BeforeChange = (operation, _) =>
        {
            calls.Add(operation);
            Assert.Empty(delivered);
        };

        writer.Perform(JournalWork.WriteGroup);

        Assert.Equal(["pwrite", "fdatasync"], calls);
        Assert.Equal([Message(1)], delivered);
    }

    [Fact]
    public void A_message_without_records_waits_for_the_newest_records()
    {
        writer.Pass([Promise(1)], [Message(1)]);
        var first = writer.Gather();
        writer.Pass([Promise(2)], [Message(2)]);
        writer.Pass([], [Message(3)]);

        Assert.True(writer.TryWrite(first));
        writer.Release(first);
        Assert.Equal([Message(1)], delivered);
        writer.Perform(JournalWork.WriteGroup);

        Assert.Equal([Message(1), Message(2), Message(3)], delivered);
    }

    [Fact]
    public void A_message_without_records_leaves_at_once_when_everything_is_durable()
    {
        writer.Pass([Promise(1)], []);
        writer.Perform(JournalWork.WriteGroup);

        writer.Pass([], [Message(2)]);

        Assert.Equal([Message(2)], delivered);
    }

    [Fact]
    public void A_message_that_comes_while_others_leave_does_not_overtake_them()
    {
        JournalWriter? joined = null;
        joined = new JournalWriter(journal, inSuperblock.Add, Deliver, () => { }, new JournalWriterOptions(), clock);
        joined.Pass([Promise(1)], [Message(1), Message(2)]);

        joined.Perform(JournalWork.WriteGroup);

        Assert.Equal([Message(1), Message(2), Message(3)], delivered);

        void Deliver(IReadOnlyList<Envelope> envelopes)
        {
            if (delivered.Count == 0)
            {
                joined!.Pass([], [Message(3)]);
            }

            delivered.AddRange(envelopes);
        }
    }

    [Fact]
    public void Records_that_come_while_a_group_is_written_make_the_next_group_in_order()
    {
        writer.Pass([Promise(1)], [Message(1)]);
        disk.BeforeChange = (_, _) =>
        {
            disk.BeforeChange = null;
            for (var number = 2UL; number <= 51; number++)
            {
                writer.Pass([Promise(number)], [Message(number)]);
            }
        };

        writer.Perform(JournalWork.WriteGroup);
        Assert.Single(delivered);
        writer.Perform(JournalWork.WriteGroup);

        Assert.Equal(Enumerable.Range(1, 51).Select(number => Message((ulong)number)), delivered);
        Assert.Equal(2, writer.Statistics.Groups);
    }

    [Fact]
    public void A_group_holds_no_more_than_the_journal_allows()
    {
        writer.Pass([Vote(1, 9_000), Vote(2, 9_000)], [Message(1)]);

        writer.Perform(JournalWork.WriteGroup);
        Assert.Empty(delivered);
        writer.Perform(JournalWork.WriteGroup);

        Assert.Equal([Message(1)], delivered);
    }

    [Fact]
    public void A_record_larger_than_a_group_is_rejected() =>
        Assert.Throws<ArgumentException>(() => writer.Pass([Vote(1, 16 * 1024)], []));

    [Fact]
    public void A_record_for_the_superblock_is_written_in_order()
    {
        var trim = new TrimRecord(new Slot(1));
        writer.Pass([Promise(1), trim], [Message(1)]);
        disk.BeforeChange = (_, _) => Assert.Empty(inSuperblock);

        writer.Perform(JournalWork.WriteGroup);

        Assert.Equal([trim], inSuperblock);
        Assert.Equal([Message(1)], delivered);
    }

    [Fact]
    public void There_is_no_capacity_while_too_many_bytes_wait()
    {
        writer.Pass([Vote(1, 9_000)], []);
        Assert.True(writer.HasCapacity);
        writer.Pass([Vote(2, 9_000)], []);
        Assert.False(writer.HasCapacity);

        writer.Perform(JournalWork.WriteGroup);

        Assert.True(writer.HasCapacity);
    }

    [Fact]
    public void A_journal_that_is_not_synced_gathers_small_records_for_a_while()
    {
        var options = new JournalWriterOptions { GatherBytesMax = 1_000 };
        using var unsynced = JournalBench.Open(new BlockDisk(), JournalBench.Options() with { SyncEachGroup = false }).Journal;
        var gathering = NewWriter(unsynced, options);

        gathering.Pass([Vote(1, 10)], []);
        Assert.Equal((JournalWork.WriteGroup, options.GatherFor), gathering.PlanWork());
        gathering.Pass([Vote(2, 1_000)], []);
        Assert.Equal((JournalWork.WriteGroup, TimeSpan.Zero), gathering.PlanWork());
        gathering.Perform(JournalWork.WriteGroup);
        gathering.Pass([Vote(3, 10)], []);
        clock.Advance(options.GatherFor);

        Assert.Equal((JournalWork.WriteGroup, TimeSpan.Zero), gathering.PlanWork());
    }

    [Fact]
    public void An_idle_journal_is_sealed_once()
    {
        writer.Pass([Promise(1)], []);
        writer.Perform(JournalWork.WriteGroup);
        Assert.Equal((JournalWork.Seal, new JournalWriterOptions().SealAfter), writer.PlanWork());

        writer.Perform(JournalWork.Seal);

        Assert.Equal((JournalWork.Prepare, Timeout.InfiniteTimeSpan), writer.PlanWork());
        Assert.Equal(2, JournalBench.Open(disk.AfterKill()).Groups.Count);
    }

    [Fact]
    public void Stopping_writes_what_waits_and_seals()
    {
        writer.Pass([Promise(1), Promise(2)], []);

        writer.Stop();
        Run();

        Assert.Equal(JournalWork.End, writer.PlanWork().Work);
        var found = JournalBench.Open(disk.AfterKill());
        Assert.Equal(2, found.Records.Count);
        Assert.Equal(2, found.Groups.Count);
    }

    [Fact]
    public void On_a_full_disk_votes_wait_promises_pass_and_space_is_noticed()
    {
        disk.Capacity = disk.UsedBytes;
        for (var number = 1UL; number <= 3; number++)
        {
            writer.Pass([Vote(number, number < 3 ? 15_000 : 10)], [Message(number)]);
            Run();
        }

        Assert.Equal(3, delivered.Count);
        Assert.NotEmpty(writer.Statistics.SpaceError);

        writer.Pass([Vote(4, 15_000)], [Message(4)]);
        Run();
        Assert.Equal(3, delivered.Count);
        writer.Pass([Promise(5)], [Message(5)]);
        Run();
        Assert.Equal(5, delivered.Count); // The promise takes the vote along, which came before it.

        writer.Pass([Vote(6, 15_000)], [Message(6)]);
        Run();
        Assert.Equal(5, delivered.Count);
        disk.Capacity = long.MaxValue;
        clock.Advance(new JournalWriterOptions().SpaceRetryInterval);
        Run();
        Assert.Equal(6, delivered.Count);
    }

    [Theory]
    [Trait("Rule", "E6")]
    [InlineData(false)]
    [InlineData(true)]
    public void A_promise_is_not_written_before_the_identity_that_came_before_it(bool inOneStep)
    {
        var identity = new IdentityRecord(DiskState.Blank, new DiskId(1, 1), null);
        if (!inOneStep)
        {
            writer.Pass([identity], []);
        }

        writer.Pass(inOneStep ? [identity, Promise(1)] : [Promise(1)], [Message(1)]);

        writer.Perform(JournalWork.WriteGroup);
        Assert.Equal([identity], inSuperblock);
        Assert.Equal(0UL, journal.JournalPosition);
        Assert.Empty(delivered);

        writer.Perform(JournalWork.WriteGroup);
        Assert.Equal(1UL, journal.JournalPosition);
        Assert.Equal([Message(1)], delivered);
    }

    [Fact]
    public void Serves_that_wait_for_a_disk_that_hangs_are_bounded_and_no_request_to_the_host_is_lost()
    {
        var bounded = NewWriter(journal, new JournalWriterOptions { WaitingMessagesMax = 2 });
        var toHost = Message(9) with { To = NodeId.Host };
        bounded.Pass([Promise(1)], [Message(1)]);

        bounded.Pass([], [Message(2)]);
        bounded.Pass([], [Message(3), toHost]);
        bounded.Perform(JournalWork.WriteGroup);

        Assert.Equal([Message(1), Message(2), toHost], delivered);
    }

    private static VoteRecord Vote(ulong slot, int bytes) => new(
        new Ballot(0, 1, 1), new Slot(slot), Batch.Of(1, [new Execute(new SessionId(1), 1, 1, new byte[bytes])]), Slot.None);

    private JournalWriter NewWriter(Journal written, JournalWriterOptions options) =>
        new(written, inSuperblock.Add, delivered.AddRange, () => { }, options, clock);

    /// <summary>Does all work that is due.</summary>
    private void Run()
    {
        for (var (work, after) = writer.PlanWork();
            after == TimeSpan.Zero && work != JournalWork.End;
            (work, after) = writer.PlanWork())
        {
            writer.Perform(work);
        }
    }
}
