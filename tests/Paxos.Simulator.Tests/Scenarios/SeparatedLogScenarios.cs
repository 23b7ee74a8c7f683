using Paxos.Consensus.Log;
using Paxos.Disk.Journals;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>A learner whose log refers to its value files, instead of holding the large values again.</summary>
[Trait("Rule", "W5")]
public sealed class SeparatedLogScenarios : IDisposable
{
    private const int ValueBytes = 8_000;
    private const int SnapshotSlots = 50;

    private readonly ScenarioCluster cluster = ScenarioCluster.Running(
        Topology.Apart(proposers: 1, acceptors: 1, learners: 2, clients: 1),
        options: new ProtocolOptions
        {
            SnapshotSlots = SnapshotSlots,
            SweepMilliseconds = 100,
            Values = new() { SeparationThresholdBytes = 0, FileBytes = 2 * ValueBytes, ReleaseMilliseconds = 200 },
        });

    private byte written;

    public SeparatedLogScenarios()
    {
        Write(1);
        cluster.RunUntil(() => Learner.Snapshot is not null && Learner.Store.SeparatesValues, "values go to files");
        cluster.Run(1_000);
    }

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(8)];

    private SimulatedProcess Process => cluster.World.Find("learner1")!;

    private Learner Learner => cluster.Node<Learner>("learner1");

    private Learner Other => cluster.Node<Learner>("learner2");

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void A_value_is_written_once_and_the_log_still_gives_the_whole_batches()
    {
        var log = Process.OpenLog();
        var (start, hash, journalBytes, valueBytes) = (Learner.AppliedTo, Learner.Hash, JournalBytes(), Process.Values.Bytes);

        Write(10);
        cluster.Run(100);

        Assert.Equal(10 * ValueBytes, Process.Values.Bytes - valueBytes);
        Assert.InRange(JournalBytes() - journalBytes, 1, 11 * Paxos.Disk.Blocks.Size);
        Assert.Equal(Learner.Hash, HashAfter(log, start, hash));
    }

    [Fact]
    public void Each_start_replays_the_log_without_help_although_its_values_were_compacted()
    {
        Learner.KeepLogAfter(Learner.AppliedTo);
        WriteAndCompact(10);
        var (reached, hash) = (Learner.AppliedTo, Learner.Hash);
        cluster.Lose(envelope => envelope.To == new NodeId("learner1", Role.Learner));

        for (var start = 0; start < 3; start++)
        {
            Process.Crash(isPowerLost: false);
            Process.Start();

            Assert.Equal((reached, hash), (Learner.AppliedTo, Learner.Hash));
            cluster.Run(2_000);
        }
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void W5_After_a_crash_or_damage_the_lost_values_are_fetched_again_and_the_log_has_no_gap(int seed)
    {
        var random = new Prng((ulong)seed);
        var (start, hash) = (Learner.AppliedTo, Learner.Hash);
        Write((int)random.Next(3, 12));
        cluster.Run(random.Next(0, 30));
        if (random.Chance(0.5))
        {
            Process.Values.Damage();
        }

        Process.Crash(isPowerLost: random.Chance(0.7));
        Process.Start();
        Learner.KeepLogAfter(start);
        var log = Process.OpenLog();

        for (var step = 0; step < 600; step++)
        {
            var batches = log.Read(start.Next, int.MaxValue);
            Assert.NotNull(batches);
            Assert.NotNull(log.Read(start.Plus((ulong)batches.Count).Next, 1));
            cluster.Run(5);
        }

        Assert.Equal(Other.Store.Digest(), Learner.Store.Digest());
        Assert.Equal(Learner.Hash, HashAfter(log, start, hash));
    }

    [Fact]
    public void Values_that_wait_for_the_disk_are_not_called_lost()
    {
        var log = Process.OpenLog();
        var (start, hash) = (Learner.AppliedTo, Learner.Hash);
        Process.Values.FullUntil = cluster.World.Agenda.Now + 1_000;
        Write(1);
        cluster.Run(100);

        Assert.Equal([], log.Read(Learner.AppliedTo, 1));

        cluster.Run(5_000);
        Assert.Equal(Learner.Hash, HashAfter(log, start, hash));
    }

    [Fact]
    [Trait("Rule", "W2")]
    public void W2_The_archive_keeps_compacted_values_through_snapshots_and_they_go_once_it_has_them()
    {
        var log = Process.OpenLog();
        var (start, hash) = (Learner.AppliedTo, Learner.Hash);
        Learner.KeepLogAfter(start);
        WriteAndCompact(4 * SnapshotSlots);
        cluster.Run(5_000);
        var snapshot = Learner.Snapshot;
        cluster.Run(5_000);

        Assert.Equal(snapshot, Learner.Snapshot);
        Assert.Equal(Learner.Hash, HashAfter(log, start, hash));

        Learner.KeepLogAfter(null);
        cluster.RunUntil(() => Process.Values.Bytes <= 4 * ValueBytes, "the files are deleted");
        Assert.Null(log.Read(start.Plus(2), 1));
    }

    [Fact]
    public void The_size_of_the_log_counts_its_values()
    {
        var log = Process.OpenLog();
        var start = Learner.AppliedTo;
        Learner.KeepLogAfter(start);

        Write(1_200);

        Assert.InRange(log.MeasureAfter(start) - JournalBytes(), 1_000 * ValueBytes, 1_200 * ValueBytes);
    }

    [Fact]
    public void A_start_on_a_disk_without_space_for_a_second_copy_gives_up_the_first()
    {
        Write(20);
        cluster.Run(100);
        Process.Crash(isPowerLost: false);
        Process.Values.CapacityBytes = Process.Values.Bytes + Process.Snapshots.Bytes + (3 * ValueBytes);

        Process.Start();

        cluster.RunUntil(() => Learner.Store.Values.Log!.WaitingBytes == 0 && Learner.AppliedTo == Other.AppliedTo, "all is written");
        Assert.Equal(Other.Store.Digest(), Learner.Store.Digest());
    }

    private static ChainHash HashAfter(LearnerLogReader log, Slot slot, ChainHash hash)
    {
        foreach (var batch in log.Read(slot.Next, int.MaxValue)!)
        {
            slot = slot.Next;
            hash = hash.With(slot, batch);
        }

        return hash;
    }

    private long JournalBytes() => Process.DiskOf(Role.Learner).Index!.List().Sum(extent => (long)extent.Bytes);

    private void Write(int count)
    {
        for (var number = 0; number < count; number++)
        {
            cluster.Do(new PutOperation("k"u8.ToArray(), Enumerable.Repeat(++written, ValueBytes).ToArray()));
        }
    }

    private void WriteAndCompact(int count)
    {
        Write(count);
        cluster.Run(100);
        cluster.Do(new CompactOperation(Learner.Store.Revision));
        cluster.Run(2_000);
    }
}
