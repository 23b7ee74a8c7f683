using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

public sealed class LearnerTests
{
    private static readonly Batch Opening = Batch.Of(5, [new OpenSession(ClientIncarnation << 16)]);

    private static readonly SessionId Session = SessionId.Of(Slot.First, 0);

    [Fact]
    [Trait("Rule", "L3")]
    public void Chosen_batches_are_applied_in_order_and_logged()
    {
        var learner = Ready();

        learner.Receive(Leader, Learned(1, 0, Opening, BatchOf("a", 1)));
        Assert.Equal(Slot.None, learner.AppliedTo);
        learner.Receive(Leader, Learned(3, 2));

        Assert.Equal(At(2), learner.AppliedTo);
        Assert.Equal(2, learner.Store.Revision);
        Assert.Equal([At(1), At(2)], learner.TakeEffects().Records.OfType<ChosenRecord>().Select(record => record.Slot));
    }

    [Fact]
    public void Missing_slot_is_requested_from_another_learner_after_a_delay()
    {
        var learner = Ready(new NodeId("learner2", Role.Learner));
        learner.Receive(Leader, Learned(2, 2, BatchOf("a", 1)));
        learner.Tick(new Instant(10));
        Assert.Empty(learner.Sent<FetchRequest>());

        learner.Tick(new Instant(100));
        learner.Tick(new Instant(150));
        Assert.Equal([new FetchRequest(Range(1, 1), 4)], learner.Sent<FetchRequest>());
        learner.Receive(new NodeId("learner2", Role.Learner), new FetchResponse(At(1), [Opening], true));

        Assert.Equal(At(2), learner.AppliedTo);
    }

    // The leader proposed one batch in that slot at this ballot, and reports itself that the slot is chosen.
    [Fact]
    [Trait("Rule", "L5")]
    public void Missing_slot_is_read_from_one_acceptor_that_voted_in_the_leaders_ballot()
    {
        var learner = Lacking(1);
        var (acceptor, request) = Assert.Single(VotesRequests(learner));

        learner.Receive(acceptor, Votes(request, acceptor, new Vote(At(1), Round(1), Opening, IsChosen: false)));

        Assert.Equal(At(1), learner.AppliedTo);
    }

    [Fact]
    [Trait("Rule", "L5")]
    public void Missing_slot_is_read_from_a_quorum_if_one_acceptor_has_only_a_vote_of_an_older_ballot()
    {
        var learner = Lacking(1);
        var (first, request) = Assert.Single(VotesRequests(learner));
        var old = new Vote(At(1), Round(0), Opening, IsChosen: false);

        learner.Receive(first, Votes(request, first, old));
        Assert.Equal(Slot.None, learner.AppliedTo);
        var all = VotesRequests(learner);
        Assert.Equal(3, all.Count);
        learner.Receive(AcceptorNode(0), Votes(all[0].Request, AcceptorNode(0), old));
        Assert.Equal(Slot.None, learner.AppliedTo);
        learner.Receive(AcceptorNode(1), Votes(all[0].Request, AcceptorNode(1), old));

        Assert.Equal(At(1), learner.AppliedTo);
    }

    [Fact]
    public void Source_that_helped_gets_the_next_request_after_its_last_response()
    {
        var other = new NodeId("learner2", Role.Learner);
        var learner = Lacking(3, other);
        Assert.Equal([new FetchRequest(Range(1, 3), 4)], learner.Sent<FetchRequest>());

        learner.Receive(other, new FetchResponse(At(1), [Opening], IsLast: false));
        Assert.Empty(learner.Sent<FetchRequest>());
        learner.Receive(other, new FetchResponse(At(2), [BatchOf("a", 1)], IsLast: true));

        Assert.Equal(At(2), learner.AppliedTo);
        Assert.Equal([new FetchRequest(Range(3, 3), 4)], learner.Sent<FetchRequest>());
    }

    // Each source gets one request without a pause. A learner that no source can help must not fill the network.
    [Fact]
    public void Sources_that_cannot_help_are_followed_by_the_next_at_once_and_then_there_is_a_pause()
    {
        var other = new NodeId("learner2", Role.Learner);
        var learner = Lacking(1, other);
        learner.TakeEffects();

        learner.Receive(other, new FetchResponse(At(1), [], IsLast: true));
        var (acceptor, request) = Assert.Single(VotesRequests(learner));
        learner.Receive(acceptor, Votes(request, acceptor));
        Assert.Equal(3, VotesRequests(learner).Count);
        learner.Tick(new Instant(200));
        Assert.Empty(learner.Sent<FetchRequest>());
        learner.Tick(new Instant(250));
        Assert.Single(learner.Sent<FetchRequest>());
        learner.Receive(other, new FetchResponse(At(1), [], IsLast: true));

        Assert.Empty(VotesRequests(learner));
    }

    [Fact]
    public void Request_for_many_slots_is_answered_in_messages_of_bounded_length()
    {
        var options = new ProtocolOptions { ChunkBytesMax = 1, FetchResponsesMax = 2 };
        var learner = new Learner(Context("learner1", Role.Learner, 1) with { Options = options }, new Prng(3), carriesGossip: false);
        Adopt(learner);
        learner.Receive(Leader, Learned(1, 3, Opening, BatchOf("a", 1), BatchOf("a", 1)));
        learner.TakeEffects();

        learner.Receive(new NodeId("learner2", Role.Learner), new FetchRequest(Range(1, 3), 9));

        Assert.Equal(
            [(At(1), 1, false), (At(2), 1, true)],
            learner.Sent<FetchResponse>().Select(answer => (answer.First, answer.Batches.Count, answer.IsLast)));
    }

    [Fact]
    public void Responses_go_to_the_subscribed_client_node_and_again_when_it_subscribes_anew()
    {
        var learner = Ready();
        learner.Receive(ClientNode, new SubscribeRequest(1, ClientIncarnation, []));
        learner.TakeEffects();
        learner.Receive(Leader, Learned(1, 1, Opening));
        Assert.Equal([new SessionOpened(ClientIncarnation << 16, Session)], learner.Sent<SessionOpened>());

        learner.Receive(Leader, Learned(2, 2, BatchOf("a", 1)));
        var first = Assert.Single(Assert.Single(learner.Sent<CommandResponses>()).Responses);
        learner.Receive(ClientNode, new SubscribeRequest(2, ClientIncarnation, [new SubscribedSession(Session, 1)]));
        var again = Assert.Single(Assert.Single(learner.Sent<CommandResponses>()).Responses);

        Assert.Equal(new CommandKey(Session, 1), first.Key);
        Assert.Equal(CommandResponseKind.Executed, again.Kind);
        Assert.True(first.Result.Span.SequenceEqual(again.Result.Span));
    }

    [Fact]
    [Trait("Rule", "L3")]
    public void Command_chosen_twice_is_executed_once_and_gets_the_same_response()
    {
        var learner = Ready();
        learner.Receive(ClientNode, new SubscribeRequest(1, ClientIncarnation, [new SubscribedSession(Session, 1)]));
        learner.TakeEffects();

        learner.Receive(Leader, Learned(1, 3, Opening, BatchOf("a", 1), BatchOf("a", 1)));

        var answers = Assert.Single(learner.Sent<CommandResponses>()).Responses;
        Assert.Equal(2, answers.Count);
        Assert.True(answers[0].Result.Span.SequenceEqual(answers[1].Result.Span));
        Assert.Equal(2, learner.Store.Revision);
    }

    [Fact]
    [Trait("Rule", "R1")]
    public void Linearizable_read_waits_for_the_leaders_slot()
    {
        var learner = Ready();
        learner.Receive(Leader, Learned(1, 1, Opening));
        learner.TakeEffects();
        learner.Receive(ClientNode, new Query(1, RequestKind.LinearizableRead, ReadAll()));
        var request = Assert.Single(learner.Sent<ReadIndexRequest>());

        learner.Receive(Leader, new ReadIndexResponse(request.Nonce, At(2)));
        Assert.Empty(learner.Sent<QueryResponse>());
        learner.Receive(Leader, Learned(2, 2, BatchOf("a", 1)));

        Assert.Equal(1UL, Assert.Single(learner.Sent<QueryResponse>()).RequestId);
    }

    // If they still differ after that, the learner stops.
    [Fact]
    [Trait("Rule", "L4")]
    public void Batches_that_differ_from_the_leaders_hash_are_discarded_and_fetched_again()
    {
        var learner = Ready(new NodeId("learner2", Role.Learner));
        var right = ChainHash.Empty.With(At(1), Opening);

        learner.Receive(Leader, new Learn(Round(1), At(1), [BatchOf("damaged")], Slot.None, At(1), right));
        Assert.Equal(Slot.None, learner.AppliedTo);
        Assert.Single(learner.TakeEffects().Events.OfType<LearnerHashMismatch>());
        learner.Tick(new Instant(100));
        learner.Tick(new Instant(150));
        learner.Receive(new NodeId("learner2", Role.Learner), new FetchResponse(At(1), [Opening], true));

        Assert.Equal(At(1), learner.AppliedTo);
        Assert.Equal(right, learner.Hash);
    }

    [Fact]
    public void Learner_of_another_cluster_does_not_join_the_one_it_finds()
    {
        var other = Configuration.Form([new ConfiguredAcceptor("acceptor1", new DiskId(8, 8))]);
        var learner = new Learner(Context("learner1", Role.Learner), new Prng(3), carriesGossip: false);
        learner.Recover(new IdentityRecord(DiskState.Active, new DiskId(7, 7), other));

        Adopt(learner);

        Assert.Equal(other, learner.Configuration);
        Assert.Contains($"{other.ClusterId:x16}", learner.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    public void Recovered_log_is_applied_again()
    {
        var learner = new Learner(Context("learner1", Role.Learner), new Prng(3), carriesGossip: false);
        learner.Recover(new IdentityRecord(DiskState.Active, new DiskId(7, 7), Three));
        learner.Recover(new ChosenRecord(At(1), Opening));
        learner.Recover(new ChosenRecord(At(2), BatchOf("a", 1)));
        learner.Recover(new ChosenRecord(At(4), BatchOf("b", 2)));

        Assert.Equal(At(2), learner.AppliedTo);
        Assert.Equal(2, learner.Store.Revision);
        Assert.True(learner.TakeEffects().IsEmpty);
    }

    private static Learner Ready(params NodeId[] others)
    {
        var learner = new Learner(Context("learner1", Role.Learner, 1, others), new Prng(3), carriesGossip: false);
        Adopt(learner);
        return learner;
    }

    // A learner that has requested the slots up to this one.
    private static Learner Lacking(ulong chosenTo, params NodeId[] others)
    {
        var learner = Ready(others);
        learner.Receive(Leader, Learned(chosenTo + 1, chosenTo));
        learner.Tick(new Instant(100));
        learner.TakeEffects();
        learner.Tick(new Instant(150));
        return learner;
    }

    private static IReadOnlyList<(NodeId Acceptor, VotesRequest Request)> VotesRequests(Learner learner) =>
        [.. learner.TakeEffects().AtOnce.Where(sent => sent.Message is VotesRequest).Select(sent => (sent.To, (VotesRequest)sent.Message))];

    private static VotesResponse Votes(VotesRequest request, NodeId acceptor, params Vote[] votes) =>
        new(request.Nonce, Disks[AcceptorNames.ToList().IndexOf(acceptor.Name)], Slot.None, request.Slots, votes, [], IsLast: true);

    private static ReadOnlyMemory<byte> ReadAll() =>
        Encoded(new RangeOperation(new byte[] { 0 }, new byte[] { 0 }, 0, 0, 0));

    private static Learn Learned(ulong first, ulong chosenTo, params Batch[] batches)
    {
        // The hash of everything up to the watermark, as the leader of a new cluster computes it.
        var log = new[] { Opening, BatchOf("a", 1), BatchOf("a", 1) };
        var hash = ChainHash.Empty;
        for (var slot = 1UL; slot <= chosenTo; slot++)
        {
            hash = hash.With(At(slot), log[slot - 1]);
        }

        return new Learn(Round(1), At(first), batches, Slot.None, At(chosenTo), hash);
    }
}
