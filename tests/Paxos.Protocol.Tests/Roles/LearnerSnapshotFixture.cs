using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Protocol.Tests.Snapshots;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Serving.Snapshots;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A learner that makes a snapshot every ten slots, and the process around it, played by the test.</summary>
public abstract class LearnerSnapshotFixture
{
    protected static readonly NodeId Peer = new("learner2", Role.Learner);

    protected static readonly NodeId Third = new("learner3", Role.Learner);

    private static readonly Batch Opening = Batch.Of(5, [new OpenSession(ClientIncarnation << 16)]);

    protected long Now { get; set; } = 1;

    protected static Learner Unadopted(params NodeId[] others)
    {
        var context = Context("learner1", Role.Learner, 1, others.Length == 0 ? [Peer] : others);
        var options = new ProtocolOptions { SnapshotSlots = 10, SnapshotChunkBytes = SnapshotSamples.ChunkBytes };
        return new Learner(context with { Options = options }, new Prng(3), carriesGossip: false);
    }

    protected static Learner Ready(params NodeId[] others)
    {
        var learner = Unadopted(others);
        Adopt(learner);
        return learner;
    }

    /// <summary>A learner that has nothing, knows that slots are chosen and received from an acceptor that they were trimmed.</summary>
    protected Learner Behind(ulong trimmedTo, params NodeId[] others)
    {
        var learner = Ready(others);
        learner.Receive(Leader, new Learn(Round(1), At(20), [], At(15), At(15), ChainHash.Empty));
        VotesRequest? request = null;
        for (var tick = 0; tick < 50 && request is null; tick++)
        {
            Now += 100;
            request = Tick(learner).All<VotesRequest>().FirstOrDefault();
        }

        learner.Receive(AcceptorNode(0), new VotesResponse(request!.Nonce, Disks[0], At(trimmedTo), request.Slots, [], [], true));
        Now += 100;
        Assert.NotEmpty(Tick(learner).All<OfferRequest>());
        return learner;
    }

    protected static void Apply(Learner learner, ulong to)
    {
        for (var slot = learner.AppliedTo.Next; slot <= At(to); slot = slot.Next)
        {
            var batch = slot == Slot.First ? Opening : BatchOf($"{slot}", slot.Number - 1);
            var chain = learner.Hash.With(slot, batch);
            learner.Receive(Leader, new Learn(Round(1), slot, [batch], Slot.None, slot, chain));
            while (learner.HasPendingWork)
            {
                learner.TakeEffects();
            }
        }
    }

    protected Effects Tick(Learner learner)
    {
        Now += 10;
        learner.Tick(new Instant(Now));
        return learner.TakeEffects();
    }

    protected static void Acknowledge(Learner learner, Effects effects)
    {
        foreach (var write in effects.All<WriteSnapshotChunk>())
        {
            learner.ReceiveFromHost(new SnapshotChunkWritten(write.Attempt, write.Index));
        }
    }

    protected (ulong Attempt, SnapshotManifest Manifest, IReadOnlyList<ReadOnlyMemory<byte>> Chunks) Written(Learner learner)
    {
        var chunks = new List<ReadOnlyMemory<byte>>();
        for (var tick = 0; tick < 100; tick++)
        {
            var effects = Tick(learner);
            foreach (var write in effects.All<WriteSnapshotChunk>())
            {
                chunks.Add(write.Chunk.ToArray());
            }

            Acknowledge(learner, effects);
            if (effects.All<SealSnapshotFile>().SingleOrDefault() is { } seal)
            {
                return (seal.Attempt, seal.Manifest, chunks);
            }
        }

        throw new InvalidOperationException("No snapshot was made.");
    }

    protected SnapshotId MakeDurable(Learner learner)
    {
        var (attempt, manifest, _) = Written(learner);
        learner.ReceiveFromHost(new SnapshotWritten(attempt));
        learner.TakeEffects();
        return manifest.Id;
    }

    protected (SnapshotManifest Manifest, IReadOnlyList<ReadOnlyMemory<byte>> Chunks) Made(ulong slot)
    {
        var learner = Ready();
        Apply(learner, slot);
        var (_, manifest, chunks) = Written(learner);
        return (manifest, chunks);
    }

    protected static void Recover(Learner learner, SnapshotManifest manifest, IEnumerable<ReadOnlyMemory<byte>> chunks)
    {
        learner.Recover(new SnapshotRecord(manifest));
        foreach (var chunk in chunks)
        {
            learner.Recover(new SnapshotChunkRecord(new SnapshotChunk(chunk)));
        }
    }

    protected static Slot ReportedSlot(Learner learner, bool isBehind = false)
    {
        learner.Receive(Leader, new SnapshotStatusRequest(Round(1), 3));
        var report = learner.Sent<SnapshotStatusResponse>().Single();
        Assert.Equal((Round(1), 3UL, isBehind), (report.Ballot, report.Sequence, report.IsBehind));
        return report.Slot;
    }
}
