using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Watching;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;

namespace Paxos.Protocol.Tests.Watching;

/// <summary>Cases in which one watch could disturb another. The simulator's runs of watches draw the rest.</summary>
public sealed class WatchHubTests : IWatchHost
{
    private const int Capacity = 8 << 20;

    private readonly KeyValueStore store = new();
    private readonly ViewTable views = new(ViewLimits.Default with { RetainedMilliseconds = 20_000 }, new Prng(1));
    private readonly List<WatchQuery> queries = [];
    private readonly WatchHub hub;
    private Instant now;
    private int checks;
    private bool knowsUsers;

    public WatchHubTests()
    {
        hub = new WatchHub(this, new WatchLimits(Capacity, NotifyMilliseconds: 60_000), new Prng(1));
        views.Tick(store, now);
    }

    bool IWatchHost.KnowsUsers => knowsUsers;

    long IWatchHost.MillisecondsWithoutLeader => 0;

    bool IWatchHost.IsStreamingMemoryShort => false;

    [Theory]
    [InlineData(false, RequestKind.SerializableRead)]
    [InlineData(true, RequestKind.LinearizableRead)]
    public void A_cancellation_needs_the_leader_only_if_it_shares_its_round_with_a_new_watch(bool isShared, RequestKind kind)
    {
        var session = Watch("a");
        hub.Submit(session, new CancelWatch(7), now);
        hub.Submit(session, new CancelWatch(0), now);
        hub.Submit(session, isShared ? new CreateWatch(Key("b"), 0, this) : new CancelWatch(8), now);
        var first = queries.Single(query => query.Operation is StatisticsOperation);
        queries.Remove(first);

        hub.OnResult(first, Read(first), now);

        Assert.Equal(kind, queries.Single(query => query.Operation is StatisticsOperation).Kind);
        Assert.Equal(isShared ? ["Cancelled 1", "Created 1"] : ["Cancelled 1"], Take(session));
    }

    [Theory]
    [Trait("Rule", "U1")]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void A_new_watch_is_checked_once_and_beside_the_read_of_the_revision_if_users_are_known(bool areKnown, int checksAtOnce)
    {
        knowsUsers = areKnown;
        var session = hub.Open(this, connection: 1);

        hub.Submit(session, new CreateWatch(Key("a"), 0, this), now);
        Assert.Equal(checksAtOnce, checks);
        knowsUsers = true;

        Assert.Equal(["Created 1"], Take(session));
        Assert.Equal(1, checks);
    }

    [Fact]
    [Trait("Rule", "X2")]
    public void A_new_watch_is_not_told_the_position_of_a_quiet_one()
    {
        Watch("a");
        Put("z", times: 30, valueBytes: 200_000);
        var late = hub.Open(this, connection: 1);

        hub.Submit(late, new CreateWatch(Key("z"), 0, this), now);
        hub.Submit(late, new RequestProgress(), now);

        Assert.Equal(["Created 31", "Progress 31"], Take(late));
    }

    [Fact]
    [Trait("Rule", "X3")]
    public void A_new_watch_after_a_compaction_does_not_end_a_quiet_one()
    {
        var quiet = Watch("a");
        Put("m", times: 3);
        store.Apply(new CompactOperation(4));

        Watch("z");
        Put("a");

        Assert.Equal(["Events 5: 5"], Take(quiet));
    }

    [Theory]
    [Trait("Rule", "X3")]
    [InlineData(19_000, "Events 4: 2 3 4")]
    [InlineData(20_000, "Compacted 4")]
    public void Compacted_history_is_retained_for_a_time_and_only_for_watches_that_had_begun(int pause, string expected)
    {
        var paused = Watch("a");
        Put("a", times: 3);
        store.Apply(new CompactOperation(4));
        now = now.Plus(pause);
        views.Tick(store, now);
        var late = hub.Open(this, connection: 1);

        hub.Submit(late, new CreateWatch(Key("a"), StartRevision: 2, this), now);

        Assert.Equal([expected], Take(paused));
        Assert.Equal(["Created 4", "Compacted 4"], Take(late));
    }

    [Fact]
    [Trait("Rule", "X1")]
    public void Events_join_the_reply_that_waits_but_overtake_no_progress()
    {
        var session = Watch("a");

        PutAndServe("a", times: 2);
        hub.Submit(session, new RequestProgress(), now);
        Serve();
        PutAndServe("a", times: 1);

        Assert.Equal(["Events 3: 2 3", "Progress 3", "Events 4: 4"], Take(session));
    }

    [Fact]
    [Trait("Rule", "X4")]
    public void An_event_counts_once_for_all_streams_until_the_last_has_taken_it()
    {
        var sessions = Enumerable.Range(0, 2_000).Select(connection => Watch("a", (ulong)connection)).ToList();

        PutAndServe("a", times: 1, valueBytes: 1 << 20);
        Assert.InRange(hub.HeldBytes, 1 << 20, 2 << 20);
        Assert.All(sessions[1..], session => Assert.Equal(["Events 2: 2"], Take(session)));
        Assert.InRange(hub.HeldBytes, 1 << 20, 2 << 20);
        hub.Close(sessions[0], now);

        Assert.Equal(0, hub.HeldBytes);
    }

    [Fact]
    [Trait("Rule", "X4")]
    public void A_connection_that_does_not_read_holds_half_of_the_memory_and_delays_no_other()
    {
        for (var number = 0; number < 100; number++)
        {
            Watch($"{number}");
            PutAndServe($"{number}", times: 1, valueBytes: 200_000);
        }

        var other = Watch("a", connection: 2);
        Put("a", valueBytes: 1 << 20);

        Assert.Equal(["Events 102: 102"], Take(other));
        Assert.InRange(hub.HeldBytes, Capacity / 2, (Capacity / 2) + 250_000);
    }

    [Fact]
    [Trait("Rule", "X4")]
    public void Watches_of_different_keys_share_a_result_and_it_counts_once_until_the_last_is_done()
    {
        List<string> keys = ["a", "b", "c", "d"];
        var sessions = keys.ConvertAll(key => Watch(key));
        keys.ForEach(key => Put(key, valueBytes: 20_000));

        // The newest poll covers all four keys.
        hub.OnResult(queries[^1], Read(queries[^1]), now);
        Assert.InRange(hub.HeldBytes, 80_000, 100_000);
        sessions[1..].ForEach(session => hub.Close(session, now));
        Assert.InRange(hub.HeldBytes, 80_000, 100_000);
        hub.Close(sessions[0], now);

        Assert.Equal(0, hub.HeldBytes);
    }

    [Fact]
    public void Watches_of_ever_new_keys_leave_few_queries_at_the_learner()
    {
        for (var number = 1_000; number < 2_000; number++)
        {
            Watch($"{number}");
        }

        Assert.InRange(queries.Count, 1, 9);
    }

    [Theory]
    [Trait("Rule", "M6")]
    [InlineData(false)]
    [InlineData(true)]
    [InlineData(true, true)]
    public void Resuming_watches_do_not_each_scan_the_history(bool arePrefixes, bool arriveOneByOne = false)
    {
        const int Changes = 5_000;
        var keys = Enumerable.Range(1_000, 500).Select(number => $"{number}/").ToList();
        Put("1250-other", times: Changes);
        keys.ForEach(key => Put(key));
        var session = hub.Open(this, connection: 1);
        var visitsBefore = store.Budget.Meter.Visits;
        var replies = new List<string>();

        foreach (var (index, key) in keys.Select(Key).Index())
        {
            hub.Submit(session, new CreateWatch(arePrefixes ? KeyRange.OfPrefix(key.From) : key, 2 + index, this), now);
            replies.AddRange(arriveOneByOne ? Take(session) : []);
        }

        replies.AddRange(Take(session));
        now = now.Plus(SharedPass.GatherMilliseconds);
        hub.Tick(now);
        var events = replies.Concat(Take(session)).Where(reply => reply.StartsWith('E')).Select(reply => reply.Split(": ")[1]);
        Assert.Equal(Enumerable.Range(Changes + 2, keys.Count).Select(revision => $"{revision}"), events.Order());
        Assert.InRange(store.Budget.Meter.Visits - visitsBefore, 0, (arePrefixes ? 40 : 20) * Changes);
        Assert.Equal(0, session.LaggingCount);
    }

    [Fact]
    [Trait("Rule", "U1")]
    public void A_caller_is_checked_once_and_loses_only_the_watch_whose_right_is_revoked()
    {
        var sessions = Enumerable.Range(1_000, 1_000).Select(number => Watch($"{number}")).ToList();
        KeyRange[] granted =
            [new(Key("1").From, Key("1500").From), new(Key("1500").From, Key("1501").From), new(Key("1501").From, Key("2").From)];
        foreach (var name in new[] { "root", "ann" })
        {
            ApplyAsRoot(new AddRoleOperation(name), new AddUserOperation(name, default), new GrantRoleOperation(name, name));
        }

        ApplyAsRoot([.. granted.Select(range => new GrantPermissionOperation("ann", new KeyGrant(KeyAccess.Read, range)))]);
        ApplyAsRoot(new EnableAuthOperation(new byte[32]));
        Put("1500");
        Assert.Equal(["Events 2: 2"], Take(sessions[500]));
        Assert.Equal(1, checks);

        ApplyAsRoot(new RevokePermissionOperation("ann", granted[1]));
        Put("1500");
        Put("1501");

        Assert.Equal(["Denied 0", "Events 4: 4"], sessions.SelectMany(Take));
        Assert.InRange(checks, 3, 50);
    }

    [Theory]
    [InlineData(30, 21)]
    [InlineData(2_000, 40)]
    public void A_busy_feed_needs_fewer_polls_where_the_link_allows_it(int roundTrip, int expected)
    {
        var session = Watch("a");
        Put("a", times: 160, valueBytes: 60_000);
        var responses = new List<long[]>();
        var polls = 0;

        for (; responses.Sum(revisions => revisions.Length) < 160; polls++)
        {
            var poll = Assert.Single(queries);
            queries.Clear();
            now = now.Plus(roundTrip);
            hub.OnResult(poll, Read(poll), now);
            now = now.Plus(WatchLimits.RetryMilliseconds);
            hub.Tick(now);
            while (hub.Take(session, now) is { Count: > 0 } replies)
            {
                responses.AddRange(replies.Select(RevisionsOf));
            }
        }

        Assert.Equal(expected, polls);
        Assert.Equal(Enumerable.Sequence(2L, 161, 1), responses.SelectMany(revisions => revisions));
        Assert.Equal(4, responses.Max(revisions => revisions.Length));
    }

    void IWatchHost.Send(WatchQuery query)
    {
        checks += query.Operation is AuthorizeOperation ? 1 : 0;
        queries.Add(query);
    }

    void IWatchHost.Signal(WatchSession session, SessionSignal signal) => Assert.NotEqual(SessionSignal.Evicted, signal);

    void IWatchHost.OnLagging(CreateWatch watch, bool isLagging)
    {
    }

    void IWatchHost.OnEnded(CreateWatch watch)
    {
    }

    private static KeyRange Key(string key) => new(System.Text.Encoding.UTF8.GetBytes(key), default);

    private static string Describe(WatchReply reply) => $"{reply.Kind} {reply.Revision}{(reply.Batches.Count > 0 ? ":" : "")}"
        + string.Concat(reply.Batches.SelectMany(batch => batch.Changes, (_, change) => $" {change.Current.ModRevision}"));

    private static long[] RevisionsOf(WatchReply reply) =>
        [.. reply.Batches.SelectMany(it => it.Changes, (_, it) => it.Current.ModRevision)];

    private WatchSession Watch(string key, ulong connection = 1)
    {
        var session = hub.Open(this, connection);
        hub.Submit(session, new CreateWatch(Key(key), 0, this), now);
        Assert.Equal([$"Created {store.Revision}"], Take(session));
        return session;
    }

    private void Put(string key, int times = 1, int valueBytes = 1)
    {
        for (var put = 0; put < times; put++)
        {
            ApplyAsRoot(new PutOperation(Key(key).From, new byte[valueBytes]));
        }
    }

    private void ApplyAsRoot(params Operation[] operations) =>
        Assert.All(operations, it => Assert.IsNotType<FailedResult>(store.Apply(Caller.Wrap(new(CallerKind.Name, "root"), it))));

    private void PutAndServe(string key, int times, int valueBytes = 1)
    {
        for (var put = 0; put < times; put++)
        {
            Put(key, times: 1, valueBytes);
            Serve();
        }
    }

    private List<string> Take(WatchSession session)
    {
        Serve();
        var taken = new List<string>();
        while (hub.Take(session, now) is { Count: > 0 } replies)
        {
            taken.AddRange(replies.Select(Describe));
        }

        return taken;
    }

    private void Serve()
    {
        while (queries.Find(query => query.Kind != RequestKind.Watch || Read(query) is not ChangesResult { Changes: [] }) is { } query)
        {
            queries.Remove(query);
            hub.OnResult(query, Read(query), now);
        }
    }

    private OperationResult Read(WatchQuery query)
    {
        var received = OperationCodec.Decode(OperationCodec.Encode(query.Operation));
        if (received is not ViewOperation viewed)
        {
            return store.Read(Caller.Wrap(query.Caller is null ? Caller.Node : new(CallerKind.Name, "ann"), received));
        }

        var (result, work) = views.Serve(store, default, caller: null, viewed, now);
        if (work?.Run() is not { } done)
        {
            return result!;
        }

        views.OnDone(done);
        return OperationResultCodec.Decode(done.Result);
    }
}
