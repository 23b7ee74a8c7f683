using Paxos.Protocol.Encoding;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Roles;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A client node's requests that all learners must answer. They need no session.</summary>
public sealed class EveryLearnerRequestTests
{
    private static readonly NodeId SecondLearner = new("learner2", Role.Learner);

    private long now = 1;

    [Fact]
    public void Request_to_every_learner_is_answered_when_the_last_one_has_answered()
    {
        var client = Ready();
        client.ReceiveFromHost(new ClientRequest(1, Encoded(new AdvanceOperation(5)), RequestKind.EveryLearner, 5_000));
        var queries = client.TakeEffects().AtOnce.Where(sent => sent.Message is Query).ToList();
        Assert.Equal([LearnerNode, SecondLearner], queries.Select(sent => sent.To));
        var requestId = ((Query)queries[0].Message).RequestId;
        var yes = new QueryResponse(requestId, ResultOf(new CompactedResult(1)));

        client.Receive(LearnerNode, yes);
        client.Receive(LearnerNode, yes);
        Assert.Empty(client.Sent<ClientResponse>());
        Assert.Equal(SecondLearner, ResentTo(client));
        client.Receive(SecondLearner, yes);

        Assert.Equal((1UL, ClientResponseKind.Done), client.Sent<ClientResponse>().Select(reply => (reply.RequestId, reply.Kind)).Single());
    }

    [Fact]
    public void Request_to_every_learner_ends_with_the_first_failure_or_names_the_silent_learners()
    {
        var client = Ready();
        client.ReceiveFromHost(new ClientRequest(1, Encoded(new AdvanceOperation(5)), RequestKind.EveryLearner, 5_000));
        client.ReceiveFromHost(new ClientRequest(2, Encoded(new AdvanceOperation(5)), RequestKind.EveryLearner, 5_000));
        var requestId = client.Sent<Query>()[0].RequestId;

        client.Receive(SecondLearner, new QueryResponse(requestId, ResultOf(new FailedResult(StoreError.Malformed, "no such kind"))));
        Pass(client, 5_000);

        var replies = client.Sent<ClientResponse>();
        Assert.Equal([(1UL, ClientResponseKind.Done), (2UL, ClientResponseKind.Unavailable)],
            replies.Select(reply => (reply.RequestId, reply.Kind)));
        Assert.IsType<FailedResult>(OperationResultCodec.Decode(replies[0].Result));
        Assert.Contains("learner1, learner2", replies[1].Reason, StringComparison.Ordinal);
    }

    private static ReadOnlyMemory<byte> ResultOf(OperationResult result)
    {
        var writer = new ByteWriter();
        OperationResultCodec.Encode(result, writer);
        return writer.ToArray();
    }

    private Client Ready()
    {
        var client = new Client(Context("client1", Role.Client, 1, Leader, LearnerNode, SecondLearner), new Prng(5), carriesGossip: false);
        Adopt(client);
        Pass(client, 1);
        client.TakeEffects();
        return client;
    }

    private NodeId ResentTo(Client client)
    {
        Pass(client, 3L * new ProtocolOptions().ResendMilliseconds);
        return client.TakeEffects().AtOnce.Single(sent => sent.Message is Query).To;
    }

    private void Pass(Client client, long milliseconds) => client.Tick(new Instant(now += milliseconds));
}
