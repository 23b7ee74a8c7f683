using Microsoft.Extensions.Time.Testing;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Network.Connections;
using Paxos.Node.Tests.ClientApi;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Tests.FlowControl;

/// <summary>In which order, and how many at a time, requests reach the client role.</summary>
public sealed class FairQueueingTests
{
    private const int Large = 64 << 10;
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(4);

    private readonly Inbox inbox = new(Inbox.EnvelopesMax, Inbox.BytesMax);
    private readonly FakeTimeProvider clock = new();
    private readonly ClientRequests requests;

    public FairQueueingTests()
    {
        requests = TestRequests.Create(inbox, clock);
    }

    [Theory]
    [InlineData(RequestKind.Write)]
    [InlineData(RequestKind.LinearizableRead)]
    [InlineData(RequestKind.SerializableRead)]
    public void Few_requests_of_a_flood_are_in_flight_and_a_newcomer_is_the_next(RequestKind kind)
    {
        Send(Connection(), count: 100, Large, kind);
        var underWay = Taken();
        Send(Connection(), count: 1, Large / 2, kind);
        Assert.Equal((InFlightWindow.CountMin, 0), (underWay.Count, inbox.Count));

        Answer(underWay[0]);

        Assert.Equal(Large / 2, Assert.Single(Taken()).Operation.Length);
    }

    [Fact]
    public void User_with_many_connections_gets_no_larger_share_than_one_with_a_single()
    {
        for (var connection = 0; connection < 20; connection++)
        {
            Send(Connection("many"), count: 10, Large);
        }

        Send(Connection("one"), count: 100, Large + 1);

        var served = new Queue<ClientRequest>(Taken());
        var ofOne = Enumerable.Range(0, 104).Count(_ =>
        {
            var next = served.Dequeue();
            Answer(next);
            Taken().ForEach(served.Enqueue);
            return next.Operation.Length > Large;
        });

        Assert.InRange(ofOne, 40, 60);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(100, true)]
    public void Window_of_a_flood_grows_only_if_lone_requests_take_as_long(int loneMilliseconds, bool grows)
    {
        Send(Connection(), count: 1, bytes: 10);
        clock.Advance(TimeSpan.FromMilliseconds(loneMilliseconds));
        Answer(Assert.Single(Taken()));
        Send(Connection(), count: 1_000, Large);

        for (var round = 0; round < 10; round++)
        {
            clock.Advance(TimeSpan.FromMilliseconds(100));
            Taken().ForEach(request => Answer(request));
        }

        Assert.Equal(grows, inbox.Count > InFlightWindow.CountMin);
    }

    [Fact]
    public void Reads_weigh_what_the_last_response_of_their_connection_did()
    {
        var lister = Connection();
        Send(lister, count: 1, bytes: 10, RequestKind.LinearizableRead);
        Answer(Assert.Single(Taken()), bytes: 256 << 10);

        Send(lister, count: 100, bytes: 10, RequestKind.LinearizableRead);

        Assert.Equal(InFlightWindow.CountMin, inbox.Count);
    }

    [Fact]
    public async Task Full_node_refuses_the_flood_and_takes_lone_and_urgent_requests_at_once()
    {
        var flooder = Connection();
        var flood = Send(flooder, ClientRequests.PendingMax + 1, bytes: 100);
        Taken();

        Send(Connection(), count: 1, bytes: 100);
        Send(flooder with { Class = RequestClass.Cleanup }, count: 1, bytes: 100);
        Send(flooder with { Class = RequestClass.Liveness }, count: 1, bytes: 100);

        Assert.Equal(ClientResponseKind.Overloaded, (await flood[^1]).Kind);
        Assert.Equal([false, true, true], Taken().Select(request => request.IsUrgent));
    }

    [Fact]
    public void Reads_that_wait_for_a_quorum_do_not_hold_up_serializable_ones()
    {
        var caller = Connection();
        Send(caller, count: 100, Large, RequestKind.LinearizableRead);
        Taken();

        Send(caller, count: 1, Large, RequestKind.SerializableRead);

        Assert.Single(Taken());
    }

    [Theory]
    [InlineData(true, ClientResponseKind.Overloaded, "still queued after 3000 ms")]
    [InlineData(false, ClientResponseKind.Unavailable, "no response in time")]
    public async Task Request_that_times_out_in_the_queue_is_refused_and_never_sent(bool isServing, ClientResponseKind kind, string reason)
    {
        // A fast response shows that the delays below are a queue, and not the distance.
        Send(Connection(), count: 1, bytes: 10);
        Answer(Assert.Single(Taken()));
        var flood = Send(Connection(), count: 10, Large);
        clock.Advance(TimeSpan.FromSeconds(1));
        var underWay = Taken();
        if (isServing)
        {
            Answer(underWay[0]);
            Assert.Equal(3_000, Taken()[0].DeadlineMilliseconds);
        }

        clock.Advance(TimeSpan.FromSeconds(2));
        underWay.ForEach(request => Answer(request));

        Assert.Equal((kind, 0), ((await flood[^1]).Kind, inbox.Count));
        Assert.Contains(reason, (await flood[^1]).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cancelling_withdraws_what_waits_and_frees_no_capacity()
    {
        using var cancellation = new CancellationTokenSource();
        var flood = Send(Connection(), count: 10, Large, cancellationToken: cancellation.Token);
        var underWay = Taken();
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(flood));

        Send(Connection(), count: 1, Large + 1);
        Assert.Equal(0, inbox.Count);
        underWay.ForEach(request => Answer(request));

        Assert.Equal(Large + 1, Assert.Single(Taken()).Operation.Length);
    }

    [Theory]
    [Trait("Rule", "S7")]
    [InlineData(WorkLimits.CostlyVisits - 1, false)]
    [InlineData(WorkLimits.CostlyVisits, true)]
    public async Task Heavy_write_is_sent_again_with_its_work_and_a_costly_one_may_outlast_its_deadline(long visits, bool hasOvertime)
    {
        var write = Assert.Single(SendHeavy(count: 1, visits));
        await Wait.UntilAsync("it is sent again", () => inbox.Count == 1);

        var again = Assert.Single(Taken());
        Answer(again);

        Assert.Equal((visits, hasOvertime), (again.Visits, again.OvertimeMilliseconds > 0));
        Assert.Equal((ClientResponseKind.Done, 0, 0L), ((await write).Kind, requests.PendingCount, requests.Failures));
    }

    [Fact]
    [Trait("Rule", "S7")]
    public async Task Queued_costly_writes_leave_the_learners_idle_time()
    {
        SendHeavy(count: 2, WorkLimits.CostlyVisits);
        await Wait.UntilAsync("one is sent and one is queued", () => inbox.Count == 1 && requests.QueuedCount == 1);

        clock.Advance(TimeSpan.FromMilliseconds(100));
        var first = Assert.Single(Taken());
        requests.Complete(new ClientResponse(first.RequestId, ClientResponseKind.Done, default, "") { Visits = first.Visits });

        clock.Advance(TimeSpan.FromMilliseconds(24));
        Assert.Empty(Taken());
        clock.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Single(Taken());
    }

    [Fact]
    public async Task Stopping_node_rejects_queued_requests_as_not_executed()
    {
        var flood = Send(Connection(), InFlightWindow.CountMin + 1, Large);

        await requests.DrainAsync(TimeSpan.Zero, CancellationToken.None);

        Assert.Equal((ClientResponseKind.ResultUnknown, ClientResponseKind.Unavailable), ((await flood[0]).Kind, (await flood[^1]).Kind));
        Assert.Equal(InFlightWindow.CountMin, inbox.Count);
    }

    [Fact]
    public void Operation_gives_the_user_and_the_class()
    {
        var delete = new DeleteRangeOperation(default, default);
        var put = new PutOperation(default, default);
        Operation[] operations =
        [
            new RenewLeaseOperation(1), new RevokeLeaseOperation(1), new StatisticsOperation(),
            delete, new CompactOperation(1), new TransactionOperation([], [delete], []),
            put, new TransactionOperation([], [delete, put], []), new TransactionOperation([], [delete], [put]),
        ];

        var found = operations.Select(operation => Requester.Of(null, Caller.Wrap(new(CallerKind.Token, "ann"), operation))).ToArray();

        RequestClass[] classes = [RequestClass.Liveness, RequestClass.Cleanup, RequestClass.Bulk];
        Assert.Equal(classes.SelectMany(each => Enumerable.Repeat(each, 3)), found.Select(requester => requester.Class));
        Assert.All(found, requester => Assert.Equal("ann", requester.User));
    }

    private static Requester Connection(string user = "") => new(new CallerConnection(), user, RequestClass.Bulk);

    private Task<ClientResponse>[] Send(
        Requester requester, int count, int bytes, RequestKind kind = RequestKind.Write, CancellationToken cancellationToken = default) =>
        [.. Enumerable.Repeat(new byte[bytes], count).Select(it => requests.SendAsync(it, kind, Deadline, requester, cancellationToken))];

    // Sends writes that the client role finds heavy.
    private Task<ClientResponse>[] SendHeavy(int count, long visits)
    {
        var writes = Send(Requester.Of(null, new DeleteRangeOperation(new byte[1], new byte[1])), count, bytes: 10);
        foreach (var request in Taken())
        {
            Assert.NotNull(request.Weighable);
            requests.Complete(new ClientResponse(request.RequestId, ClientResponseKind.Heavy, default, "") { Visits = visits });
        }

        return writes;
    }

    private void Answer(ClientRequest request, int bytes = 1) =>
        requests.Complete(new ClientResponse(request.RequestId, ClientResponseKind.Done, new byte[bytes], string.Empty));

    private List<ClientRequest> Taken()
    {
        var taken = new List<Envelope>();
        inbox.Take(taken, int.MaxValue);
        return [.. taken.Select(envelope => (ClientRequest)envelope.Message)];
    }
}
