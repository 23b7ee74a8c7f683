using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Testing.Roles;
using Paxos.Testing.Store;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A learner makes snapshots, reports them, and exchanges them with others.</summary>
public sealed class LearnerSnapshotTests : LearnerSnapshotFixture
{
    [Fact]
    [Trait("Rule", "T1")]
    public void Snapshot_is_written_in_slices_and_reported_only_once_it_is_durable()
    {
        var learner = Ready();
        Apply(learner, 10);
        var (attempt, manifest, chunks) = Written(learner);

        Assert.True(chunks.Count > 3);
        Assert.Equal(At(10), manifest.Slot);
        Assert.Equal(Slot.None, ReportedSlot(learner));
        learner.ReceiveFromHost(new SnapshotWritten(attempt));
        Assert.Equal(At(10), ReportedSlot(learner));
        Assert.Equal(learner.Hash, manifest.ChainHash);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Short_writes_that_visit_many_keys_cause_a_snapshot_so_that_no_start_replays_them_for_long(bool areCostly)
    {
        var context = Context("learner1", Role.Learner);
        var learner = new LearnerHarness(context with { Options = new() { ReplayVisitsMax = 100_000 } });
        learner.Do(0, [.. Enumerable.Range(0, 1_000).Select(number => StoreTexts.Put($"q{number}", ""))]);
        var oldest = StoreTexts.Range("q", areCostly ? "r" : "q1", limit: 1) with { SortBy = KeyField.CreateRevision };

        for (var write = 0; write < 200; write++)
        {
            learner.Do(0, StoreTexts.Transaction([], [StoreTexts.Put("worker", ""), oldest]));
        }

        Assert.Equal(areCostly ? "Writing" : "Idle", learner.Node.SnapshotState);
    }

    [Fact]
    public void Slow_disk_slows_the_snapshot_and_not_the_learner()
    {
        var learner = Ready();
        Apply(learner, 10);
        var written = 0;
        for (var tick = 0; tick < 50; tick++)
        {
            written += Tick(learner).All<WriteSnapshotChunk>().Count();
        }

        Assert.Equal(4, written);
        Apply(learner, 11);
        Assert.Equal(At(11), learner.AppliedTo);
    }

    // The older snapshot and the log after it stay, to fall back on.
    [Fact]
    public void Log_before_the_older_snapshot_is_trimmed()
    {
        var learner = Ready();
        Apply(learner, 10);
        MakeDurable(learner);
        Assert.Empty(learner.TakeEffects().Records.OfType<TrimRecord>());
        Apply(learner, 20);
        var (attempt, _, _) = Written(learner);
        learner.ReceiveFromHost(new SnapshotWritten(attempt));

        Assert.Equal([new TrimRecord(At(10))], learner.TakeEffects().Records.OfType<TrimRecord>());
    }

    [Fact]
    public void Full_disk_keeps_the_last_good_snapshot_and_the_next_one_is_tried_later()
    {
        var learner = Ready();
        Apply(learner, 10);
        MakeDurable(learner);
        Apply(learner, 20);
        var begun = Assert.Single(learner.Sent<BeginSnapshotFile>());
        learner.ReceiveFromHost(new SnapshotWriteFailed(begun.Attempt, "no space"));

        Assert.Equal([new SnapshotFailed(At(20), "no space")], learner.TakeEffects().Events);
        Assert.Equal(At(10), ReportedSlot(learner, isBehind: true));
        Apply(learner, 21);
        Now += 10_000;
        Assert.Equal(At(21), Assert.Single(Tick(learner).All<BeginSnapshotFile>()).Slot);
    }

    [Fact]
    public void Snapshot_and_log_after_it_are_recovered()
    {
        var (manifest, chunks) = Made(10);
        var learner = Unadopted();
        learner.Recover(new IdentityRecord(DiskState.Active, new DiskId(7, 7), RoleFixture.Three));
        Recover(learner, manifest, chunks);
        learner.Recover(new TrimRecord(At(5)));
        learner.Recover(new ChosenRecord(At(9), BatchOf("9", 8)));
        learner.Recover(new ChosenRecord(At(11), BatchOf("11", 10)));

        Assert.Equal(At(11), learner.AppliedTo);
        Assert.Equal(11, learner.Store.Revision);
        Assert.Equal(manifest.Id, learner.Snapshot);
    }

    [Fact]
    [Trait("Rule", "T3")]
    public void Damaged_snapshot_is_not_recovered()
    {
        var (manifest, chunks) = Made(10);
        var learner = Unadopted();
        learner.Recover(new IdentityRecord(DiskState.Active, new DiskId(7, 7), RoleFixture.Three));
        var damaged = chunks[1].ToArray();
        damaged[5] ^= 1;
        Recover(learner, manifest, [chunks[0], damaged, .. chunks.Skip(2)]);

        Assert.Equal(Slot.None, learner.AppliedTo);
        Assert.Null(learner.Snapshot);
        Assert.Contains("Chunk 1", Assert.Single(learner.TakeEffects().Events.OfType<SnapshotRefused>()).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Trimmed_slots_are_restored_from_a_snapshot_whose_chunks_arrive_in_any_order()
    {
        var (manifest, chunks) = Made(10);
        var learner = Behind(10);
        learner.Receive(Peer, new OfferResponse(manifest.Bytes));
        var requests = new List<ChunkRequest>();
        for (var round = 0; round < chunks.Count + 2 && learner.AppliedTo < At(10); round++)
        {
            var effects = Tick(learner);
            requests.AddRange(effects.All<ChunkRequest>());
            Acknowledge(learner, effects);
            Assert.True(requests.Count <= 4);
            requests.Reverse();
            foreach (var ask in requests.ToArray())
            {
                learner.Receive(Peer, new ChunkResponse(ask.Snapshot, ask.Index, chunks[ask.Index]));
            }

            requests.Clear();
            effects = learner.TakeEffects();
            requests.AddRange(effects.All<ChunkRequest>());
            Acknowledge(learner, effects);
        }

        Assert.Equal(At(10), learner.AppliedTo);
        Assert.Equal(10, learner.Store.Revision);
        Assert.Equal(manifest.ChainHash, learner.Hash);
    }

    // Another learner still held the slots, and its log arrived before the last chunk.
    [Fact]
    public void Fetching_ends_when_the_log_has_passed_the_snapshot()
    {
        var (manifest, chunks) = Made(10);
        var learner = Behind(10);
        learner.Receive(Peer, new OfferResponse(manifest.Bytes));
        var requests = learner.Sent<ChunkRequest>();
        Apply(learner, 12);

        requests.ToList().ForEach(ask => learner.Receive(Peer, new ChunkResponse(ask.Snapshot, ask.Index, chunks[ask.Index])));

        Assert.Equal(At(12), learner.AppliedTo);
        Assert.Equal("Idle", learner.SnapshotState);
    }

    [Fact]
    [Trait("Rule", "T3")]
    public void Source_with_a_damaged_chunk_is_dropped_and_the_other_chunks_are_kept()
    {
        var (manifest, chunks) = Made(10);
        var learner = Behind(10, Peer, Third);
        learner.Receive(Peer, new OfferResponse(manifest.Bytes));
        var first = learner.Sent<ChunkRequest>();
        learner.Receive(Peer, new ChunkResponse(manifest.Id, 0, chunks[0]));
        var damaged = chunks[1].ToArray();
        damaged[0] ^= 0x40;
        learner.Receive(Peer, new ChunkResponse(manifest.Id, 1, damaged));

        Assert.Contains(learner.TakeEffects().Events, fact => fact is SnapshotRefused { Source: "learner2" });
        learner.Receive(Third, new OfferResponse(manifest.Bytes));
        var second = learner.TakeEffects().AtOnce.Where(envelope => envelope.Message is ChunkRequest).ToArray();

        Assert.Equal([0, 1, 2, 3], first.Select(ask => ask.Index));
        Assert.All(second, envelope => Assert.Equal(Third, envelope.To));
        Assert.Equal([1, 2, 3, 4], second.Select(envelope => ((ChunkRequest)envelope.Message).Index));
    }

    [Fact]
    public void Silent_source_is_replaced_by_another_that_offers_the_same_snapshot()
    {
        var (manifest, chunks) = Made(10);
        var learner = Behind(10, Peer, Third);
        learner.Receive(Peer, new OfferResponse(manifest.Bytes));
        learner.Receive(Peer, new ChunkResponse(manifest.Id, 0, chunks[0]));
        learner.TakeEffects();
        Now += 2_000;

        var effects = Tick(learner);
        learner.Receive(Third, new OfferResponse(manifest.Bytes));

        Assert.NotEmpty(effects.All<OfferRequest>());
        Assert.Equal(1, learner.Sent<ChunkRequest>().Min(ask => ask.Index));
        Assert.StartsWith("1 of ", learner.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Rule", "T3")]
    public void Offer_of_another_cluster_or_a_damaged_one_is_rejected_with_its_reason()
    {
        var (manifest, _) = Made(10);
        var foreign = new SnapshotManifest(
            99, manifest.Epoch, manifest.Slot, manifest.ChainHash, manifest.Length, manifest.ChunkBytes, manifest.Chunks);
        var learner = Behind(10);
        learner.Receive(Peer, new OfferResponse(foreign.Bytes));
        learner.Receive(Peer, new OfferResponse(manifest.Bytes[..^1]));

        var reasons = learner.TakeEffects().Events.OfType<SnapshotRefused>().Select(refused => refused.Reason).ToArray();
        Assert.Contains("belongs to cluster 0000000000000063", reasons[0], StringComparison.Ordinal);
        Assert.Contains("damaged or truncated", reasons[1], StringComparison.Ordinal);
        Assert.Contains("waits for a learner with a snapshot", learner.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    public void Chunks_read_for_others_at_the_same_time_are_bounded()
    {
        var learner = Ready();
        Apply(learner, 10);
        var id = MakeDurable(learner);
        for (var index = 0; index < 20; index++)
        {
            learner.Receive(Peer, new ChunkRequest(id, index));
        }

        Assert.Equal(16, learner.Sent<ReadSnapshotChunk>().Count);
        learner.ReceiveFromHost(new SnapshotChunkRead(Peer, id, 0, new byte[] { 1 }));
        Assert.Single(learner.Sent<ChunkResponse>());
    }
}
