using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.ClientApi;

public sealed class ClientRequestsTests
{
    private static readonly NodeId Client = new("c1", Role.Client);
    private readonly Inbox inbox = new(10, 1_000);

    [Fact]
    public async Task A_response_reaches_its_caller()
    {
        var requests = Open(inbox);

        var first = SendAsync(requests);
        var second = SendAsync(requests);
        var taken = Taken();
        requests.Complete(new ClientResponse(taken[1].RequestId, ClientResponseKind.Done, new byte[] { 2 }, ""));
        requests.Complete(new ClientResponse(taken[0].RequestId, ClientResponseKind.NoSpace, default, "full"));

        Assert.Equal(ClientResponseKind.NoSpace, (await first).Kind);
        Assert.Equal(2, (await second).Result.Span[0]);
        Assert.Equal((0, 2L, 1L), (requests.PendingCount, requests.Total, requests.Failures));
    }

    [Fact]
    public async Task A_cancelled_request_is_forgotten()
    {
        var requests = Open(inbox);
        using var cancellation = new CancellationTokenSource();
        var asking = SendAsync(requests, cancellation.Token);

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => asking);
        Assert.Equal(0, requests.PendingCount);
        requests.Complete(new ClientResponse(Taken()[0].RequestId, ClientResponseKind.Done, default, ""));
    }

    // Another client node responds sooner than this one finds leader and learner.
    [Fact]
    public async Task A_node_that_has_not_joined_rejects_requests_at_once()
    {
        var requests = TestRequests.Create(inbox, TimeProvider.System, isOpen: false);

        var reply = await SendAsync(requests);

        Assert.Equal(ClientResponseKind.Unavailable, reply.Kind);
        Assert.Equal(0, inbox.Count);
    }

    [Fact]
    public async Task A_full_inbox_rejects_requests_at_once()
    {
        var requests = Open(new Inbox(0, 0));

        var reply = await SendAsync(requests);

        Assert.Equal(ClientResponseKind.Overloaded, reply.Kind);
    }

    [Fact]
    public async Task A_stopping_node_rejects_new_requests_and_fails_those_that_take_too_long()
    {
        var requests = Open(inbox);
        var asking = SendAsync(requests);

        await requests.DrainAsync(TimeSpan.Zero, CancellationToken.None);
        var late = await SendAsync(requests);

        Assert.Equal(ClientResponseKind.ResultUnknown, (await asking).Kind);
        Assert.Equal(ClientResponseKind.Unavailable, late.Kind);
    }

    [Fact]
    public async Task A_stopping_node_does_not_wait_for_watches()
    {
        var requests = Open(inbox);
        var watching = requests.SendAsync(
            new byte[] { 1 }, RequestKind.Watch, TimeSpan.FromSeconds(1), Requester.Node, CancellationToken.None);

        await requests.DrainAsync(TimeSpan.MaxValue, CancellationToken.None).WaitAsync(TimeLimits.Response);

        Assert.Equal(ClientResponseKind.ResultUnknown, (await watching).Kind);
    }

    private static ClientRequests Open(Inbox inbox) => TestRequests.Create(inbox, TimeProvider.System);

    private static Task<ClientResponse> SendAsync(ClientRequests requests, CancellationToken cancellationToken = default) =>
        requests.SendAsync(new byte[] { 1 }, RequestKind.Write, TimeSpan.FromSeconds(1), Requester.Node, cancellationToken);

    private List<ClientRequest> Taken()
    {
        var taken = new List<Envelope>();
        inbox.Take(taken, 10);
        return [.. taken.Select(envelope => (ClientRequest)envelope.Message)];
    }
}
