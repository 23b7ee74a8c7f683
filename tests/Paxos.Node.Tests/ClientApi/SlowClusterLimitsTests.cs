using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Reconfiguring;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Telemetry.Metering;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Observability.Pages;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.ClientApi;

/// <summary>How long a client node waits follows how long the cluster takes.</summary>
public sealed class SlowClusterLimitsTests
{
    private readonly Inbox inbox = new(Inbox.EnvelopesMax, Inbox.BytesMax);
    private readonly ManualTime clock = new();
    private ClientRequests requests;

    public SlowClusterLimitsTests() => requests = Open(electionTimeout: TimeSpan.FromMilliseconds(500));

    [Theory]
    [InlineData(5, 7)]
    [InlineData(3_000, 19)]
    [InlineData(60_000, 37)]
    public void The_limit_of_a_call_follows_the_time_of_recent_writes(int writeMilliseconds, int limitSeconds)
    {
        Write(TimeSpan.FromMilliseconds(writeMilliseconds));

        Assert.Equal(limitSeconds, LimitOfCall(DateTime.MaxValue));
        Assert.Equal(limitSeconds, LimitOfCall(clock.GetUtcNow().UtcDateTime.AddMinutes(1)));
    }

    [Fact]
    public void The_first_writes_get_the_time_of_a_slow_cluster_if_it_serves()
    {
        Assert.Equal(0, (requests.Timeouts with { IsRoleReady = false }).AllowanceFor(RequestKind.Write).TotalSeconds);
        Assert.Equal((12, 0), (requests.Timeouts.AllowanceFor(RequestKind.Write).TotalSeconds, requests.Timeouts.Allowance.TotalSeconds));

        Write(TimeSpan.FromMilliseconds(5));
        Assert.Equal(0, requests.Timeouts.AllowanceFor(RequestKind.Write).TotalSeconds);
    }

    [Fact]
    public void A_callers_own_deadline_holds_in_a_slow_cluster()
    {
        Write(TimeSpan.FromSeconds(3));

        Assert.Equal(9, LimitOfCall(clock.GetUtcNow().UtcDateTime.AddSeconds(10)));
    }

    [Fact]
    public void Writes_that_waited_for_the_same_election_lengthen_no_limit()
    {
        Write(TimeSpan.FromMilliseconds(5));

        Write(TimeSpan.FromSeconds(3), count: 2 * RecentMinimum.Samples);

        Assert.Equal(7, LimitOfCall(DateTime.MaxValue));
    }

    [Fact]
    public void The_limit_rises_when_writes_stay_slow_and_falls_with_the_first_fast_one()
    {
        Write(TimeSpan.FromMilliseconds(5));
        for (var write = 0; write < RecentMinimum.Samples; write++)
        {
            Write(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(11, LimitOfCall(DateTime.MaxValue));
        Write(TimeSpan.FromMilliseconds(5));
        Assert.Equal(7, LimitOfCall(DateTime.MaxValue));
    }

    [Fact]
    public void The_limit_of_a_call_is_five_seconds_and_two_configured_elections()
    {
        requests = Open(electionTimeout: TimeSpan.FromSeconds(5));

        Assert.Equal(15, LimitOfCall(DateTime.MaxValue));
    }

    [Theory]
    [InlineData(5, 2)]
    [InlineData(3_000, 6)]
    public void A_node_that_stops_waits_longer_for_slow_writes(int writeMilliseconds, int drainSeconds)
    {
        Write(TimeSpan.FromMilliseconds(writeMilliseconds));

        Assert.Equal(drainSeconds, requests.Timeouts.Drain.TotalSeconds);
    }

    [Theory]
    [InlineData(5, 7)]
    [InlineData(500, 15)]
    public async Task A_change_of_members_is_tried_longer_in_a_slow_cluster(int writeMilliseconds, int limitSeconds)
    {
        Write(TimeSpan.FromMilliseconds(writeMilliseconds));
        var status = new FakeStatusSource(StatusSamples.Everything with { Leader = null });
        var acceptors = new AcceptorsService(new AcceptorsRequests(inbox, proposer: null), relay: null!, members: null!, status, clock);
        var start = clock.GetTimestamp();

        var change = new MemberChanges(acceptors, status, requests, clock).RunAsync(_ => null, Call(DateTime.MaxValue));

        await Assert.ThrowsAsync<RpcException>(() => clock.RunUntilAsync(change, within: TimeSpan.FromSeconds(1)));
        Assert.Equal(limitSeconds, clock.GetElapsedTime(start).TotalSeconds);
    }

    [Fact]
    public async Task A_watch_begins_at_a_confirmed_revision_although_the_leader_is_far_away()
    {
        await using var port = await EtcdPort.StartAsync();
        RequestKind? answered = null;
        port.Role.Instead = (request, _) =>
        {
            if (request is { Kind: RequestKind.LinearizableRead, DeadlineMilliseconds: < 3_000 })
            {
                return new(request.RequestId, ClientResponseKind.Unavailable, default, "no answer in time");
            }

            answered ??= request.Kind;
            return null;
        };
        await using var caller = port.Watch();

        await caller.CreateAsync("k");

        Assert.Equal(RequestKind.LinearizableRead, answered);
    }

    private static HttpCallContext Call(DateTime deadline) => new(new DefaultHttpContext(), deadline);

    private ClientRequests Open(TimeSpan electionTimeout) => TestRequests.Create(inbox, clock, electionTimeout: electionTimeout);

    private double LimitOfCall(DateTime deadline) =>
        new StoreGateway(new(null!, null!, null!, null!, requests, null!, null!), status: null!, clock, EtcdStatus.Conventions)
            .DeadlineOf(Call(deadline)).TotalSeconds;

    private void Write(TimeSpan time, int count = 1)
    {
        for (var write = 0; write < count; write++)
        {
            var requester = new Requester(null, "", RequestClass.Bulk);
            _ = requests.SendAsync(new byte[1], RequestKind.Write, TimeSpan.FromMinutes(2), requester, CancellationToken.None);
        }

        var taken = new List<Envelope>();
        inbox.Take(taken, int.MaxValue);
        clock.Advance(time);
        foreach (var request in taken.Select(envelope => (ClientRequest)envelope.Message))
        {
            requests.Complete(new ClientResponse(request.RequestId, ClientResponseKind.Done, default, string.Empty));
        }
    }
}
