using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Event = Paxos.Node.Protos.Etcd.Event;
using Filter = Paxos.Node.Protos.Etcd.WatchCreateRequest.Types.FilterType;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class WatchServiceTests
{
    private const int ManyWatchers = 10_000;

    [Fact]
    public async Task A_node_that_has_long_had_no_leader_does_not_wait_for_one_to_create_a_watch()
    {
        await using var port = await EtcdPort.StartAsync();
        port.Leaders.Observe(hasLeader: false);
        await Wait.UntilAsync("there has been no leader for 2 s", () => port.Leaders.WithoutLeader.TotalSeconds > 2);
        var needsLeader = false;
        port.Role.Instead = (request, _) =>
        {
            needsLeader |= request.Kind == RequestKind.LinearizableRead;
            return null;
        };
        await using var caller = port.Watch();

        Assert.True((await caller.CreateAsync("k")).Created);
        Assert.False(needsLeader);
    }

    [Fact]
    public async Task A_watch_that_has_caught_up_receives_the_stores_revision()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "");
        await port.PutAsync("other", "");
        await using var caller = port.Watch();

        await caller.CreateAsync("k", from: 1);

        Assert.Equal(3, (await caller.NextAsync()).Header.Revision);
    }

    [Fact]
    public async Task A_node_that_stops_sends_watches_elsewhere()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        await caller.CreateAsync("k");

        await port.Leaders.StopAsync();

        var end = await Assert.ThrowsAsync<RpcException>(caller.NextAsync);
        Assert.Equal((StatusCode.Unavailable, "etcdserver: server stopped"), (end.StatusCode, end.Status.Detail));
    }

    [Fact]
    public async Task A_watch_is_created_and_then_gets_the_changes_in_its_range()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("b", "before");
        await using var caller = port.Watch();

        var created = await caller.CreateAsync("b", "d");
        await port.PutAsync("a", "1");
        await port.PutAsync("b", "2");
        await port.PutAsync("c", "3");

        Assert.Equal((true, false, 0L, 2L), (created.Created, created.Canceled, created.WatchId, created.Header.Revision));
        Assert.Equal(["4 b", "5 c"], await caller.EventsAsync(2));
    }

    [Fact]
    public async Task A_watch_from_an_old_revision_gets_all_changes_since_and_continues()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "1");
        await port.PutAsync("k", "2");
        await using var caller = port.Watch();

        await caller.CreateAsync("k", from: 2);
        var past = await caller.EventsAsync(2);
        await port.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = EtcdPort.Bytes("k") });
        var deleted = (await caller.NextAsync()).Events.Single();

        Assert.Equal(["2 k", "3 k"], past);
        Assert.Equal(
            (Event.Types.EventType.Delete, 4L, 0L, 0),
            (deleted.Type, deleted.Kv.ModRevision, deleted.Kv.Version, deleted.Kv.Value.Length));
    }

    [Fact]
    public async Task A_watch_from_a_future_revision_gets_nothing_before_it_not_even_progress()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();

        await caller.CreateAsync("k", from: 4);
        await port.PutAsync("k", "2");
        await caller.RequestProgressAsync();
        await port.PutAsync("k", "3");
        await port.PutAsync("k", "4");

        Assert.Equal(["4 k"], (await caller.NextAsync()).Events.Select(change => $"{change.Kv.ModRevision} k"));
    }

    [Fact]
    public async Task Each_watch_has_its_own_filters_and_previous_values()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "old");
        await using var caller = port.Watch();
        await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("k"), PrevKv = true, Filters = { Filter.Nodelete } });
        await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("k"), Filters = { Filter.Noput } });
        await caller.NextAsync();
        await caller.NextAsync();

        await port.PutAsync("k", "new");
        var put = await caller.NextAsync();
        await port.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = EtcdPort.Bytes("k") });
        var deletion = await caller.NextAsync();

        Assert.Equal((0L, "old"), (put.WatchId, put.Events.Single().PrevKv.Value.ToStringUtf8()));
        Assert.Equal((1L, null), (deletion.WatchId, deletion.Events.Single().PrevKv));
    }

    [Fact]
    public async Task An_invalid_watch_is_created_and_cancelled_at_once()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("k"), WatchId = 7 });
        Assert.Equal(7, (await caller.NextAsync()).WatchId);

        var negative = await caller.CreateAsync("k", from: -1);
        var empty = await caller.CreateAsync("b", "a");
        await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("k"), WatchId = 7 });
        var duplicate = await caller.NextAsync();

        Assert.All(
            [negative, empty, duplicate],
            answer => Assert.Equal((true, true, -1L), (answer.Created, answer.Canceled, answer.WatchId)));
        Assert.Equal(
            ["etcdserver: mvcc: required revision has been compacted", "mvcc: watcher range is empty",
                "mvcc: duplicate watch ID provided on the WatchStream"],
            [negative.CancelReason, empty.CancelReason, duplicate.CancelReason]);
    }

    [Fact]
    public async Task A_watch_gets_nothing_after_its_cancellation()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        await caller.CreateAsync("k");
        await caller.CreateAsync("k");

        await caller.CancelAsync(0);
        var cancelled = await caller.NextAsync();
        await port.PutAsync("k", "1");
        var response = await caller.NextAsync();

        Assert.Equal((0L, true), (cancelled.WatchId, cancelled.Canceled));
        Assert.Equal(1, response.WatchId);
    }

    [Fact]
    public async Task Progress_covers_everything_written_before_the_request()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        await caller.CreateAsync("k");
        await port.PutAsync("elsewhere", "1");
        await port.PutAsync("elsewhere", "2");

        await caller.RequestProgressAsync();
        var progress = await caller.NextAsync();

        Assert.Equal((-1L, 0, 3L), (progress.WatchId, progress.Events.Count, progress.Header.Revision));
    }

    [Fact]
    public async Task A_watch_with_progress_notify_gets_its_progress_from_time_to_time()
    {
        await using var port = await EtcdPort.StartAsync(settings: ["--watch-progress-notify-interval", "100ms"]);
        await port.PutAsync("elsewhere", "1");
        await using var caller = port.Watch();
        await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("k"), ProgressNotify = true });
        await caller.NextAsync();

        var progress = await caller.NextAsync();

        Assert.Equal((0L, 0, 2L), (progress.WatchId, progress.Events.Count, progress.Header.Revision));
    }

    [Fact]
    public async Task The_events_of_a_revision_come_in_one_response_unless_fragments_are_allowed()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("a"), RangeEnd = EtcdPort.Bytes("b"), PrevKv = true });
        await caller.SendAsync(new WatchCreateRequest
        {
            Key = EtcdPort.Bytes("a"),
            RangeEnd = EtcdPort.Bytes("b"),
            PrevKv = true,
            Fragment = true,
            StartRevision = 8,
        });
        await caller.NextAsync();
        await caller.NextAsync();
        for (var number = 0; number < 6; number++)
        {
            await port.PutAsync($"a{number}", new string('v', 1_000_000));
        }

        Assert.Equal(6, (await caller.EventsAsync(6)).Count);
        await port.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = EtcdPort.Bytes("a"), RangeEnd = EtcdPort.Bytes("b") });
        var responses = new List<WatchResponse>();
        while (responses.Sum(response => response.Events.Count) < 2 * 6)
        {
            responses.Add(await caller.NextAsync());
        }

        // Each watch reads a large revision by itself, so either may come first.
        var whole = Assert.Single(responses, response => response.WatchId == 0);
        var parts = responses.FindAll(part => part.WatchId == 1);
        Assert.Equal(parts.Select((_, index) => index < parts.Count - 1), parts.Select(part => part.Fragment));
        Assert.Equal((0L, 6, false), (whole.WatchId, whole.Events.Count, whole.Fragment));
        Assert.Equal(6, parts.Sum(part => part.Events.Count));
        Assert.InRange(parts.Count, 2, 6);
        Assert.All(parts, part => Assert.InRange(part.CalculateSize(), 1, WatchFragments.BytesMax));
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task A_caller_that_does_not_read_delays_no_other_and_misses_nothing()
    {
        const int writes = 3_000;
        await using var port = await EtcdPort.StartAsync();
        await using var idle = port.Watch();
        await using var busy = port.Watch();
        await idle.CreateAsync("k", "l");
        await busy.CreateAsync("k", "l");

        // Far more than fits into all buffers between the two.
        var value = new string('v', 10_000);
        var reading = busy.EventsAsync(writes);
        for (var number = 0; number < writes; number++)
        {
            await port.PutAsync($"k{number}", value);
        }

        var expected = Enumerable.Range(0, writes).Select(number => $"{number + 2} k{number}");
        Assert.Equal(expected, await reading);
        Assert.Equal(expected, await idle.EventsAsync(writes));
    }

    [Fact]
    public async Task The_store_gets_no_queries_for_a_caller_that_has_gone()
    {
        await using var port = await EtcdPort.StartAsync();
        var caller = port.Watch();
        await caller.CreateAsync("k");
        await port.PutAsync("k", "1");
        Assert.Equal(["2 k"], await caller.EventsAsync(1));

        await caller.DisposeAsync();
        await port.UntilNobodyWatchesAsync("k");

        // The store was not blocked by the responses that the caller did not read.
        Assert.InRange(port.Role.Revision, 2, 1_000);
    }

    [Fact]
    public async Task A_watch_continues_at_its_position_after_a_lost_query()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caller = port.Watch();
        await caller.CreateAsync("k");
        await port.PutAsync("k", "1");
        Assert.Equal(["2 k"], await caller.EventsAsync(1));

        var losses = 0;
        port.Role.Instead = (request, operation) => request.Kind == RequestKind.Watch && losses++ < 3
            ? new ClientResponse(request.RequestId, ClientResponseKind.Unavailable, default, "the learner is gone")
            : null;
        for (var number = 2; number < 12; number++)
        {
            await port.PutAsync("k", $"{number}");
        }

        Assert.Equal(Enumerable.Range(3, 10).Select(revision => $"{revision} k"), await caller.EventsAsync(10));
        Assert.True(losses > 3);
    }

    [Theory]
    [InlineData(1, ManyWatchers)]
    [InlineData(ManyWatchers / 10, 10)]
    [Trait("Area", "slow")]
    public async Task Ten_thousand_watches_get_a_change_with_one_query_of_the_store(int streams, int watchesEach)
    {
        await using var port = await EtcdPort.StartAsync();
        var callers = Enumerable.Range(0, streams).Select(_ => port.Watch()).ToList();
        foreach (var caller in callers)
        {
            var reading = Task.Run(async () =>
            {
                for (var number = 0; number < watchesEach; number++)
                {
                    Assert.True((await caller.NextAsync()).Created);
                }
            });
            for (var number = 0; number < watchesEach; number++)
            {
                await caller.SendAsync(new WatchCreateRequest { Key = EtcdPort.Bytes("k") });
            }

            await reading;
        }

        var queries = port.Role.WatchQueries;
        await port.PutAsync("k", "1");
        foreach (var caller in callers)
        {
            Assert.Equal(watchesEach, (await caller.EventsAsync(watchesEach)).Count);
        }

        Assert.InRange(port.Role.WatchQueries - queries, 0, 2);
        foreach (var caller in callers)
        {
            await caller.DisposeAsync();
        }
    }

    // etcd's client for Go waits for this response before its caller can do anything else.
    [Fact]
    public async Task A_watch_at_a_node_that_is_cut_off_is_created_and_gets_what_its_learner_has()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "1");
        port.Role.Instead = (request, _) => request.Kind is RequestKind.LinearizableRead or RequestKind.Write
            ? new ClientResponse(request.RequestId, ClientResponseKind.Unavailable, default, "no leader is known")
            : null;
        await using var caller = port.Watch();

        var created = await caller.CreateAsync("k", from: 1);

        Assert.Equal((true, 2), (created.Created, created.Header.Revision));
        Assert.Equal(["2 k"], await caller.EventsAsync(1));
    }

    [Fact]
    public async Task A_caller_that_requires_a_leader_gets_an_error_when_there_is_none()
    {
        await using var port = await EtcdPort.StartAsync();
        await using var caring = port.Watch(("hasleader", "true"));
        await using var other = port.Watch();
        await caring.CreateAsync("k");
        await other.CreateAsync("k");

        port.CutOff();
        var failure = await Assert.ThrowsAsync<RpcException>(caring.NextAsync);
        var entry = await Assert.ThrowsAsync<RpcException>(async () => await port.Kv.RangeAsync(
            new RangeRequest { Key = EtcdPort.Bytes("k") }, new Metadata { { "hasleader", "true" } }));
        await port.PutAsync("k", "1");

        Assert.Equal((StatusCode.Unavailable, "etcdserver: no leader"), (failure.StatusCode, failure.Status.Detail));
        Assert.Equal("etcdserver: no leader", entry.Status.Detail);
        Assert.Equal(["2 k"], await other.EventsAsync(1));
    }
}
