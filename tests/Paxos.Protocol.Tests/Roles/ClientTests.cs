using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// Ongaro's thesis, section 6.3: a client's commands carry session and serial number, so that sending again does not execute again.
public sealed class ClientTests
{
    private static readonly SessionId Session = SessionId.Of(Slot.First, 0);

    private static readonly NodeId SecondLearner = new("learner2", Role.Learner);

    private long now = 1;

    [Fact]
    public void Write_is_submitted_under_a_session_and_answered_by_the_learner()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        var execute = Assert.IsType<Execute>(Assert.Single(Assert.Single(client.Sent<Submit>()).Commands));

        client.Receive(LearnerNode, Executed(execute));

        var reply = Assert.Single(client.Sent<ClientResponse>());
        Assert.Equal(ClientResponseKind.Done, reply.Kind);
        Assert.Equal(0, client.PendingCount);
    }

    [Fact]
    [Trait("Rule", "Q8")]
    public void Large_write_is_sent_again_only_when_neither_the_leader_nor_the_applied_log_has_it()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, new string('a', 20_000)));
        client.TakeEffects();

        var inquiry = PassUntil<CommandsInquiry>(client);
        Assert.Equal(0, CountResentAfter(client, new SubscribeResponse(1, At(4), "proposer1")));
        client.Receive(Leader, new CommandsAbsent("client1", inquiry.Commands, ChosenTo: At(5)));

        Assert.Equal(0, CountResentAfter(client, new SubscribeResponse(1, At(4), "proposer1")));
        Assert.Equal(1, CountResentAfter(client, new SubscribeResponse(1, At(5), "proposer1")));
    }

    [Fact]
    public void Write_without_an_answer_is_sent_again_with_the_same_number()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        var first = client.Sent<Submit>()[0].Commands[0];

        var again = PassUntil<Submit>(client);

        Assert.Equal(((Execute)first).Sequence, Assert.IsType<Execute>(again.Commands[0]).Sequence);
    }

    [Theory]
    [InlineData(RequestKind.Write)]
    [InlineData(RequestKind.LinearizableRead)]
    public void Request_is_not_sent_again_while_earlier_ones_are_answered(RequestKind kind)
    {
        var client = Ready();
        var answers = Send(client, kind, count: 5);

        Assert.All(answers[..^1], answer => Assert.Equal(0, CountResentAfter(client, answer)));

        Pass(client, 100);
        Assert.Single(TakeAnswers(client));
    }

    [Theory]
    [InlineData(RequestKind.Write)]
    [InlineData(RequestKind.LinearizableRead)]
    public void Request_is_sent_again_although_later_ones_are_answered(RequestKind kind)
    {
        var client = Ready();
        var answers = Send(client, kind, count: 3);

        Assert.Equal([0, 1], answers[1..].Select(answer => CountResentAfter(client, answer)));
    }

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData(false)]
    [InlineData(true)]
    public void Write_without_a_response_is_a_failure_unless_the_own_learner_applies_a_long_batch(bool isBusy)
    {
        var client = Ready();
        client.Context.LocalRoles.IsLearnerBusy = isBusy;
        client.ReceiveFromHost(Write(1, "a"));

        Pass(client, 2_000);
        Pass(client, 1_500);

        Assert.Equal(!isBusy, client.Calls.Writes.IsOverdue(client.Now));
    }

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData("proposer1", 8, 4_000)]
    [InlineData("proposer1", 40, 3_000)]
    [InlineData("proposer2", 8, 3_000)]
    public void Patience_follows_slow_writes_while_the_same_leader_is_missed_only_briefly(string next, int missedTicks, long patience)
    {
        var client = Ready();
        foreach (var leader in new[] { next, "proposer1" })
        {
            client.Calls.ExpectCommit();
            foreach (var reported in Enumerable.Repeat("", missedTicks).Concat([leader, leader]))
            {
                client.Receive(LearnerNode, new SubscribeResponse(1, Slot.None, reported));
                Pass(client, 100);
            }

            client.Calls.OnCommit();
        }

        Assert.Equal(patience, client.Calls.Writes.PatienceMilliseconds);
    }

    [Fact]
    public void New_leader_gets_the_unanswered_writes_at_once()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        client.TakeEffects();

        client.Receive(LearnerNode, new SubscribeResponse(1, Slot.None, "proposer2"));

        var effects = client.TakeEffects();
        Assert.Equal("proposer2", effects.AtOnce.Single(sent => sent.Message is Submit).To.Name);
    }

    [Fact]
    public void Result_of_a_write_that_was_sent_is_unknown_at_its_deadline()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        client.TakeEffects();

        Pass(client, 5_000);

        Assert.Equal(ClientResponseKind.ResultUnknown, Assert.Single(client.Sent<ClientResponse>()).Kind);
    }

    [Fact]
    [Trait("Rule", "S7")]
    public void Costly_write_that_was_sent_is_awaited_beyond_its_deadline_for_a_bounded_time()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a") with { OvertimeMilliseconds = 3_000 });
        client.TakeEffects();

        Pass(client, 7_000);
        Assert.Empty(client.Sent<ClientResponse>());
        Pass(client, 1_000);

        Assert.Equal(ClientResponseKind.ResultUnknown, Assert.Single(client.Sent<ClientResponse>()).Kind);
    }

    [Fact]
    public void Write_that_was_never_sent_is_certainly_not_stored_at_its_deadline()
    {
        var client = new Client(Context("client1", Role.Client), new Prng(5), carriesGossip: false);
        client.Tick(new Instant(now));
        client.ReceiveFromHost(Write(1, "a"));
        client.TakeEffects();

        Pass(client, 5_000);

        var reply = Assert.Single(client.Sent<ClientResponse>());
        Assert.Equal(ClientResponseKind.Unavailable, reply.Kind);
        Assert.Contains("acceptor1", reply.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejection_of_the_only_copy_is_final_when_there_is_no_space()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        client.TakeEffects();

        client.Receive(Leader, new Rejected(RejectionReason.NoSpace, "proposer1", [new CommandKey(Session, 1)]));

        Assert.Equal(ClientResponseKind.NoSpace, Assert.Single(client.Sent<ClientResponse>()).Kind);
    }

    [Fact]
    public void Expired_session_leaves_sent_writes_unknown_and_never_sends_them_under_another()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        client.TakeEffects();

        client.Receive(LearnerNode,
            new CommandResponses([new CommandResponse(new CommandKey(Session, 1), CommandResponseKind.SessionExpired, default)]));

        var effects = client.TakeEffects();
        Assert.Equal(ClientResponseKind.SessionExpired, Assert.Single(effects.All<ClientResponse>()).Kind);
        Assert.DoesNotContain(effects.All<Submit>(), submit => submit.Commands.OfType<Execute>().Any());
    }

    [Fact]
    public void Answered_numbers_are_acknowledged_with_the_next_command()
    {
        var client = Ready();
        client.ReceiveFromHost(Write(1, "a"));
        client.Receive(LearnerNode, Executed((Execute)client.Sent<Submit>()[0].Commands[0]));
        client.ReceiveFromHost(Write(2, "b"));

        var second = Assert.IsType<Execute>(client.Sent<Submit>()[0].Commands[0]);

        Assert.Equal(2UL, second.Sequence);
        Assert.Equal(2UL, second.AckedBelow);
    }

    [Fact]
    public void Requests_beyond_the_bound_are_rejected()
    {
        var client = Ready();
        var bound = new ProtocolOptions().PendingRequestsMax;
        for (var request = 0; request <= bound; request++)
        {
            client.ReceiveFromHost(Write((ulong)request, "a"));
        }

        Assert.Equal(ClientResponseKind.Overloaded, Assert.Single(client.Sent<ClientResponse>()).Kind);
        Assert.Equal(bound, client.PendingCount);
    }

    [Fact]
    public void Urgent_requests_have_a_bounded_room_beyond_the_bound()
    {
        var client = Ready();
        var bound = new ProtocolOptions().PendingRequestsMax;
        for (var request = 0; request < 2 * bound; request++)
        {
            client.ReceiveFromHost(Write((ulong)request, "a") with { IsUrgent = request >= bound });
        }

        Assert.Equal(bound + (bound / 8), client.PendingCount);
    }

    [Fact]
    public void Urgent_writes_get_a_session_that_no_other_write_fills()
    {
        var client = Ready();
        var own = SessionId.Of(Slot.First, 1);
        client.ReceiveFromHost(Write(1, "renew") with { IsUrgent = true });
        Assert.Equal(Session, Assert.IsType<Execute>(Assert.Single(client.Sent<Submit>()[0].Commands)).Session);
        client.Receive(LearnerNode, new SessionOpened(Assert.IsType<OpenSession>(PassUntil<Submit>(client).Commands[0]).Nonce, own));
        for (var request = 2UL; request < 2 * SessionTable.WindowMax; request++)
        {
            client.ReceiveFromHost(Write(request, "a"));
        }

        Assert.All(client.Sent<Submit>().SelectMany(submit => submit.Commands), sent => Assert.Equal(Session, ((Execute)sent).Session));
        client.ReceiveFromHost(Write(0, "renew") with { IsUrgent = true });

        var renewal = Assert.IsType<Execute>(Assert.Single(Assert.Single(client.Sent<Submit>()).Commands));
        Assert.Equal((own, 1UL), (renewal.Session, renewal.Sequence));
    }

    [Fact]
    public void Silent_learner_is_replaced_by_the_next_which_gets_its_reads()
    {
        var client = Ready();
        client.ReceiveFromHost(new ClientRequest(1, Append("read"), RequestKind.LinearizableRead, 5_000));
        Assert.Equal("learner1", client.TakeEffects().AtOnce.Single(sent => sent.Message is Query).To.Name);

        for (var step = 0; step < 11; step++)
        {
            Pass(client, 100);
        }

        var effects = client.TakeEffects();
        Assert.Equal("learner2", client.LearnerName);
        Assert.Contains(effects.AtOnce, sent => sent.Message is Query && sent.To == SecondLearner);
        Assert.Contains(effects.AtOnce, sent => sent.Message is SubscribeRequest { Generation: 2 } && sent.To == SecondLearner);
    }

    [Fact]
    public void Idle_session_is_kept_alive()
    {
        var client = Ready();

        for (var second = 0; second < 21; second++)
        {
            Pass(client, 1_000);
            client.Receive(new NodeId(client.LearnerName, Role.Learner), new SubscribeResponse(Generation(client), Slot.None, "proposer1"));
        }

        Assert.Contains(client.Sent<Submit>(), submit => submit.Commands.Any(command => command is KeepAlive));
    }

    [Fact]
    public void Watch_is_sent_once_and_again_when_the_learner_changes()
    {
        var client = Ready();
        client.ReceiveFromHost(new ClientRequest(1, Append("watch"), RequestKind.Watch, 60_000));
        var first = client.TakeEffects().AtOnce.Single(sent => sent.Message is Query);
        Assert.Equal("learner1", first.To.Name);
        Assert.Equal(59_800, ((Query)first.Message).WaitMilliseconds);
        Pass(client, 900);
        Assert.DoesNotContain(client.Sent<Query>(), query => query.Kind == RequestKind.Watch);

        Pass(client, 100);
        var second = client.TakeEffects().AtOnce.Single(sent => sent.Message is Query { Kind: RequestKind.Watch });
        client.Receive(SecondLearner, new QueryResponse(((Query)second.Message).RequestId, new byte[] { 7 }));

        Assert.Equal("learner2", second.To.Name);
        Assert.Equal((1UL, ClientResponseKind.Done), client.Sent<ClientResponse>().Select(reply => (reply.RequestId, reply.Kind)).Single());
        Assert.Equal(0, client.WatchCount);
    }

    // A process that is restarted counts its requests from 1 again, and a learner may answer a watch of an earlier incarnation much later.
    [Fact]
    public void Response_to_an_earlier_incarnation_is_ignored()
    {
        var client = Ready();
        client.ReceiveFromHost(new ClientRequest(1, Append("watch"), RequestKind.Watch, 60_000));
        client.ReceiveFromHost(new ClientRequest(2, Append("read"), RequestKind.SerializableRead, 60_000));
        client.TakeEffects();

        foreach (var requestId in new[] { 1UL, 2UL })
        {
            client.Receive(LearnerNode, new QueryResponse(requestId, new byte[] { 7 }));
            client.Receive(LearnerNode, new QueryResponse(requestId ^ ((ClientIncarnation - 1) << 16), new byte[] { 7 }));
        }

        Assert.Empty(client.Sent<ClientResponse>());
    }

    [Fact]
    public void Watch_without_any_answer_ends_with_its_deadline()
    {
        var client = Ready();
        client.ReceiveFromHost(new ClientRequest(1, Append("watch"), RequestKind.Watch, 500));
        client.TakeEffects();

        Pass(client, 499);
        Assert.Empty(client.Sent<ClientResponse>());
        Pass(client, 1);

        Assert.Equal(ClientResponseKind.Unavailable, Assert.Single(client.Sent<ClientResponse>()).Kind);
        Assert.Equal(0, client.WatchCount);
    }

    [Theory]
    [Trait("Rule", "U3")]
    [InlineData("FF")]
    [InlineData("00")]
    [InlineData("1800")]
    [InlineData("1603000000001F7F")]
    [InlineData("2000091F00")]
    public void A_write_that_would_stop_the_learners_is_refused_and_never_proposed(string hex)
    {
        var client = Ready();

        client.ReceiveFromHost(new ClientRequest(1, Convert.FromHexString(hex), RequestKind.Write, 5_000));

        var result = OperationResultCodec.Decode(Assert.Single(client.Sent<ClientResponse>()).Result);
        Assert.Equal(StoreError.Malformed, Assert.IsType<FailedResult>(result).Error);
        Assert.Equal(0, client.PendingCount);
    }

    private static ulong Generation(Client client) => client.LearnerName == "learner1" ? 1UL : 2UL;

    [Theory]
    [InlineData(3_000)]
    [InlineData(19_900)]
    public void Idle_sessions_come_to_renew_at_the_same_times_whenever_they_were_opened(long openedAt)
    {
        var client = Ready(readDate: () => new CommitDate(openedAt + now));
        var seconds = new List<long>();
        while (openedAt + now < 110_000)
        {
            Pass(client, 50);
            if (client.Sent<Submit>().Any(submit => submit.Commands is [KeepAlive]))
            {
                seconds.Add((openedAt + now) / 1_000);
                client.Receive(LearnerNode, new CommandResponses([new(new(Session, 0), CommandResponseKind.Executed, default)]));
            }
        }

        Assert.Equal([60, 80, 100], seconds[^3..]);
    }

    private Client Ready(Func<CommitDate>? readDate = null)
    {
        var context = Context("client1", Role.Client, ClientIncarnation, Leader, LearnerNode, SecondLearner) with { ReadDate = readDate };
        var client = new Client(context, new Prng(5), carriesGossip: false);
        Adopt(client, ClientIncarnation);
        Pass(client, 1);
        client.Receive(LearnerNode, new SubscribeResponse(1, Slot.None, "proposer1"));
        Pass(client, 1);
        var open = client.Sent<Submit>().SelectMany(submit => submit.Commands).OfType<OpenSession>().Single();
        client.Receive(LearnerNode, new SessionOpened(open.Nonce, Session));
        client.TakeEffects();
        return client;
    }

    private static Message[] Send(Client client, RequestKind kind, ulong count)
    {
        for (var id = 1UL; id <= count; id++)
        {
            client.ReceiveFromHost(Write(id, "a") with { Kind = kind });
        }

        return TakeAnswers(client);
    }

    // What a learner would answer to each request that the client node has sent.
    private static Message[] TakeAnswers(Client client) =>
    [
        .. client.TakeEffects().AtOnce.SelectMany(IEnumerable<Message> (sent) => sent.Message switch
        {
            Submit submit => submit.Commands.OfType<Execute>().Select(Executed),

            // The rest are the probes of its health.
            Query query when !OperationCodec.HasCaller(query.Operation) => [new QueryResponse(query.RequestId, new byte[] { 1 })],
            _ => [],
        }),
    ];

    private int CountResentAfter(Client client, Message answer)
    {
        client.Receive(LearnerNode, answer);
        Pass(client, 200);
        return TakeAnswers(client).Length;
    }

    private T PassUntil<T>(Client client)
        where T : Message
    {
        for (var step = 0; step < 20; step++)
        {
            Pass(client, 100);
            if (client.Sent<T>() is { Count: > 0 } sent)
            {
                return sent[0];
            }
        }

        throw new InvalidOperationException($"No {typeof(T).Name} within two seconds.");
    }

    private void Pass(Client client, long milliseconds) => client.Tick(new Instant(now += milliseconds));

    private static ClientRequest Write(ulong id, string text) => new(id, Append(text), RequestKind.Write, 5_000);

    private static CommandResponses Executed(Execute command) =>
        new([new CommandResponse(new CommandKey(command.Session, command.Sequence), CommandResponseKind.Executed, new byte[] { 1 })]);
}
