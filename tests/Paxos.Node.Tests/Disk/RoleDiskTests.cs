using Microsoft.Extensions.Logging.Abstractions;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Disk.Threads;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Tests.Disk;

public sealed class RoleDiskTests : IDisposable
{
    private readonly string folder = Path.Combine(Path.GetTempPath(), $"disk-{Guid.NewGuid():n}");
    private readonly SemaphoreSlim released = new(0);
    private RecoveredRole? recovered;

    public void Dispose()
    {
        Directory.Delete(folder, recursive: true);
        released.Dispose();
    }

    [Fact]
    public void An_earlier_incarnation_s_identity_comes_first_and_its_records_follow_in_order()
    {
        var identity = new IdentityRecord(DiskState.Blank, default, null);
        var promise = new PromiseRecord(new Ballot(0, 1, 2));
        var chosen = new ChosenRecord(new Slot(1), Batch.Noop);
        using (var disk = Open())
        {
            identity = identity with { Disk = disk.Id };
            Write(disk, [promise, identity, chosen]);
        }

        using var second = Open();

        Assert.Equal([identity, promise, chosen], recovered!.Records.Where(record => record is not NewestGroupRecord));
        Assert.Equal(identity.Disk, second.Id);
        Assert.Null(recovered!.QuarantineReason);
    }

    [Fact]
    public void Records_of_one_step_that_exceed_a_group_are_written_in_several()
    {
        var votes = Enumerable.Range(1, 3).Select(number => new ChosenRecord(new Slot((ulong)number), LargeBatch())).ToList();
        using (var disk = Open())
        {
            Write(disk, votes);
            Assert.True(disk.Statistics.Groups >= 2);
        }

        using var second = Open();

        Assert.Equal(votes, recovered!.Records.Skip(1));
    }

    // Rule K1: the quarantine is written in order, and the next start finds it instead of the records.
    [Fact]
    [Trait("Rule", "K1")]
    public void A_quarantine_outlasts_the_process()
    {
        using (var disk = Open())
        {
            Write(disk, [new PromiseRecord(new Ballot(0, 1, 2)), new QuarantineRecord("put back")]);
        }

        Assert.Null(Open());
        Assert.Empty(recovered!.Records);
        Assert.Equal("put back", recovered!.QuarantineReason);
    }

    [Fact]
    public void The_journal_position_does_not_count_seals()
    {
        using (var disk = Open())
        {
            Assert.Equal(0UL, disk.Statistics.JournalPosition);
            Write(disk, [new PromiseRecord(new Ballot(0, 1, 2))]);
            Assert.Equal(1UL, disk.Statistics.JournalPosition);
        }

        using var second = Open();

        Assert.Contains(new NewestGroupRecord(1), recovered!.Records);
        Assert.Equal(1UL, second.Statistics.JournalPosition);
    }

    // Rule T2: what was trimmed, and what was promised in it, come before the votes that are left.
    [Fact]
    [Trait("Rule", "T2")]
    public void A_trim_goes_into_the_superblock_and_deletes_segments()
    {
        var votes = Enumerable.Range(1, 8)
            .Select(number => (DurableRecord)new VoteRecord(new Ballot(0, 3, 2), new Slot((ulong)number), LargeBatch(), Slot.None))
            .ToList();
        using (var disk = Open())
        {
            Write(disk, votes);
            var before = disk.Statistics.JournalBytes;
            Write(disk, [new TrimRecord(new Slot(6))]);
            Write(disk, [new PromiseRecord(new Ballot(0, 4, 2))]);
            Assert.True(disk.Statistics.JournalBytes < before);
        }

        using var second = Open();

        Assert.Equal([new PromiseRecord(new Ballot(0, 3, 2)), new TrimRecord(new Slot(6))], recovered!.Records.Take(2));
        Assert.Contains(votes[7], recovered!.Records);
        Assert.DoesNotContain(votes[0], recovered!.Records);
    }

    [Fact]
    public void Another_node_s_folder_is_rejected()
    {
        Open().Dispose();

        var failure = Assert.Throws<DataFolderException>(() => Open("a2"));

        Assert.Contains("belongs to a1. This node is a2", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_open_elsewhere_is_rejected()
    {
        using var disk = Open();

        var failure = Assert.Throws<DataFolderException>(() => Open());

        Assert.Contains("is open in another process", failure.Message, StringComparison.Ordinal);
    }

    private void Write(RoleDisk disk, IReadOnlyList<DurableRecord> records)
    {
        disk.Barrier.Pass(records, [JournalBench.Message(1)]);
        Assert.True(released.Wait(TimeLimits.Response));
    }

    private static Batch LargeBatch() =>
        Batch.Of(1, [new Execute(new SessionId(1), 1, 1, new byte[1_500_000])]);

    private RoleDisk Open(string name = "a1")
    {
        var disk = RoleDisk.Open(
            folder,
            new DataFolderOwner(name, "acceptor"),
            new JournalOptions { SegmentBytes = 4 << 20, NextRandom = RandomSeeds.Next },
            path => new DiskStallMonitor(path, TimeProvider.System, new LogThrottle(TimeProvider.System), NullLogger.Instance),
            TimeProvider.System,
            new JournalCallbacks(
                _ => released.Release(), () => { }, _ => { }, failure => throw new InvalidOperationException("The disk failed.", failure)),
            out recovered);
        recovered = recovered.ReadWhole();
        disk?.Start();
        return disk!;
    }
}
