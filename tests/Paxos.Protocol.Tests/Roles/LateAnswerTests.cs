using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A learner's time-out repeats a request, and never invalidates its answer.</summary>
public sealed class LateAnswerTests : LearnerSnapshotFixture
{
    // The later read may have begun after a write that the first answer does not cover (etcd issue 21399).
    [Theory]
    [Trait("Rule", "Q1")]
    [InlineData(200)]
    [InlineData(10_000)]
    public void A_late_read_index_releases_the_reads_before_its_request_and_no_others(long milliseconds)
    {
        var learner = new LearnerHarness();
        learner.Node.Receive(ClientNode, Read(1));
        var first = Assert.Single(learner.Node.Sent<ReadIndexRequest>());
        learner.Node.Receive(ClientNode, Read(2));
        var later = new List<ReadIndexRequest>();
        for (var passed = 0; passed < milliseconds; passed += 100)
        {
            learner.PassWithLeader(100);
            later.AddRange(learner.Node.Sent<ReadIndexRequest>());
        }

        learner.Node.Receive(Leader, new ReadIndexResponse(first.Nonce, At(1)));
        Assert.Equal(1UL, Assert.Single(learner.Node.Sent<QueryResponse>()).RequestId);
        learner.Node.Receive(Leader, new ReadIndexResponse(later[^1].Nonce, At(1)));

        Assert.Equal(2UL, Assert.Single(learner.Node.Sent<QueryResponse>()).RequestId);
        Assert.DoesNotContain(first, later);
    }

    [Fact]
    [Trait("Rule", "Q1")]
    public void Votes_of_a_quorum_count_after_other_sources_were_asked()
    {
        var learner = Ready();
        var batch = Batch.Of(5, [new PassTime()]);
        learner.Receive(Leader, new Learn(Round(2), At(2), [], At(1), At(1), ChainHash.Empty));
        var requests = new List<VotesRequest>();
        for (var tick = 0; tick < 100; tick++)
        {
            requests.AddRange(Tick(learner).All<VotesRequest>());
        }

        for (var index = 0; index < 2; index++)
        {
            Vote[] votes = [new Vote(At(1), Round(1), batch, IsChosen: false)];
            var response = new VotesResponse(requests[0].Nonce, Disks[index], Slot.None, Range(1, 1), votes, [], IsLast: true);
            learner.Receive(AcceptorNode(index), response);
        }

        Assert.Equal(At(1), learner.AppliedTo);
    }

    [Fact]
    [Trait("Rule", "Q1")]
    public void A_chunk_counts_after_its_source_was_given_up()
    {
        var (manifest, chunks) = Made(10);
        var learner = Behind(10);
        learner.Receive(Peer, new OfferResponse(manifest.Bytes));
        Now += 3_000;
        Tick(learner);

        learner.Receive(Peer, new ChunkResponse(manifest.Id, 0, chunks[0]));

        Assert.StartsWith("1 of ", learner.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_restarted_client_node_gets_its_session_although_it_had_a_higher_generation_before()
    {
        var learner = new LearnerHarness();
        learner.Node.Receive(ClientNode, new SubscribeRequest(Generation: 9, ClientIncarnation, []));

        learner.Node.Receive(ClientNode, new SubscribeRequest(Generation: 1, ClientIncarnation + 1, []));
        learner.Run(0, new OpenSession((ClientIncarnation + 1) << 16));

        Assert.Single(learner.Node.Sent<SessionOpened>());
    }

    private static Query Read(ulong id) =>
        new(id, RequestKind.LinearizableRead, Encoded(new RangeOperation(new byte[] { 0 }, new byte[] { 0 }, 0, 0, 0)));
}
