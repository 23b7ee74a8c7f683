using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>A learner whose value files and snapshots share a finite disk. The simulated files check rules W1 and W2.</summary>
public sealed class FullDiskScenarios : IDisposable
{
    private const int FileBytes = 40_000;
    private const int ValueBytes = 2_000;
    private const int Keys = 210;

    private readonly ScenarioCluster cluster = ScenarioCluster.Running(
        Topology.Apart(proposers: 1, acceptors: 1, learners: 2, clients: 1),
        options: new ProtocolOptions { SnapshotSlots = 50, Values = new() { SeparationThresholdBytes = 0, FileBytes = FileBytes } });

    public FullDiskScenarios()
    {
        Learner.MayProposeValueSeparation = true;
        for (var number = 0; number < Keys; number++)
        {
            cluster.Do(new PutOperation(Key(number), Enumerable.Repeat((byte)number, ValueBytes).ToArray()));
        }
    }

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(12)];

    private SimulatedProcess Process => cluster.World.Find("learner1")!;

    private Learner Learner => cluster.Node<Learner>("learner1");

    public void Dispose() => cluster.Dispose();

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Area", "slow")]
    public void After_a_deletion_writes_fit_again_and_the_disk_never_fills_whenever_the_learner_crashes(int seed)
    {
        var random = new Prng((ulong)seed);
        ShrinkDisk(missingBytes: random.Next(0, FileBytes / 2));
        var step = random.Next(2, 10);

        DeleteAndCompact(number => number % step == 0);
        for (var steps = 0; steps < 3_000; steps++)
        {
            cluster.Run(10);
            Assert.InRange(Process.Values.FreeBytes!.Value, FileBytes, long.MaxValue);
            if (steps < 1_000 && random.Chance(0.003))
            {
                Process.Crash();
                Process.Start();
            }
        }

        AssertRecovers();
        Assert.Equal(2, Process.Snapshots.Addresses.Count());
    }

    [Fact]
    public void Garbage_in_the_open_file_is_collected()
    {
        ShrinkDisk(missingBytes: ValueBytes);

        DeleteAndCompact(number => number >= Keys - 5);

        AssertRecovers();
    }

    [Fact]
    public void Deleted_small_values_leave_the_snapshots()
    {
        for (var number = Keys; number < 2 * Keys; number++)
        {
            cluster.Do(new PutOperation(Key(number), new byte[200]));
        }

        ShrinkDisk(missingBytes: FileBytes);

        cluster.Do(new DeleteRangeOperation(Key(Keys), Key(2 * Keys)));
        DeleteAndCompact(_ => false);

        AssertRecovers();
    }

    [Fact]
    [Trait("Rule", "W2")]
    public void W2_Without_a_free_byte_the_older_snapshot_gives_its_space_to_the_next_one()
    {
        // Both snapshots come to hold all keys, so that the next one is smaller than either.
        for (var slot = 0; slot < 100; slot++)
        {
            cluster.Do(new DeleteRangeOperation(Key(Keys), default));
        }

        ShrinkDisk(missingBytes: 0);
        Process.Values.CapacityBytes -= Process.Values.FreeBytes;

        cluster.Do(new DeleteRangeOperation(Key(0), Key(Keys * 3 / 4)));
        DeleteAndCompact(_ => false);

        // A snapshot that has failed is tried again after this time.
        cluster.Run(cluster.World.Options.SnapshotRetryMilliseconds);
        AssertRecovers();
    }

    private static byte[] Key(int number) => [(byte)'k', (byte)(number >> 8), (byte)number];

    // Leaves so much less than the reserve free.
    private void ShrinkDisk(long missingBytes)
    {
        Process.Values.CapacityBytes = 1 << 30;
        cluster.Run(7_000);
        Process.Values.CapacityBytes -= Learner.Headroom!.WritableBytes + missingBytes;
        cluster.RunUntil(() => Learner.Headroom.WritableBytes <= 0, "no write fits");
    }

    private void DeleteAndCompact(Func<int, bool> isDeleted)
    {
        foreach (var number in Enumerable.Range(0, Keys).Where(isDeleted))
        {
            cluster.Do(new DeleteRangeOperation(Key(number), default));
        }

        cluster.Run(100);
        cluster.Do(new CompactOperation(Learner.Store.Revision));
    }

    private void AssertRecovers()
    {
        var other = cluster.Node<Learner>("learner2");
        cluster.RunUntil(() => Learner.Headroom?.WritableBytes > 0 && Learner.AppliedTo == other.AppliedTo, "writes fit again");
        Assert.Equal(other.Store.Digest(), Learner.Store.Digest());
        Assert.Equal(0, Learner.Values.Damaged);
    }
}
