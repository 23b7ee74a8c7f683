using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public sealed class ViewTableTests
{
    private const int SliceBytes = 1_000;

    private static readonly NodeId Client = new("client1", Role.Client);
    private static readonly RangeOperation All = Range("k", "l");

    private readonly KeyValueStore store = new();
    private ViewTable views = new(ViewLimits.Default, new Prng(1));
    private Instant now;
    private ulong lastRequest;

    [Fact]
    public void A_small_read_is_answered_at_once_and_freezes_nothing()
    {
        Fill(keys: 3, valueBytes: 10);

        var (result, work) = views.Serve(store, default, null, Bounded(All), now);

        Assert.Equal((Line(store.Read(All)), null, 0), (Line(result!), work, views.Count));
    }

    [Theory]
    [InlineData(3, 1_000, 0)]
    [InlineData(5_000, 0, 1)]
    public void A_read_of_many_bytes_or_many_steps_is_work_for_the_host(int keys, int valueBytes, int limit)
    {
        Fill(keys, valueBytes);

        var (result, work) = views.Serve(store, default, null, Bounded(All with { Limit = limit, IsDescending = true }), now);

        Assert.Equal((null, 1), (result, views.Count));
        Assert.IsType<ViewResult>(OperationResultCodec.Decode(work!.Run().Result));
    }

    [Fact]
    public void A_page_at_an_older_revision_costs_its_keys_and_the_changes_since_and_not_the_rest_of_its_range()
    {
        Fill(keys: 50_000, valueBytes: 0);
        var page = All with { Limit = 10, Revision = store.Revision };
        store.With(Put("k", "new"), Put("k00007", "changed"), Delete("k00100", "k00110"), Put("k00105", "again"), Put("other", "v"));

        var result = Assert.IsType<RangeResult>(views.Serve(store, default, null, Bounded(page), now).Result);

        Assert.Equal((50_000, 10, true), (result.Count, result.KeyValues.Count, result.More));
    }

    [Fact]
    public void A_copy_of_a_query_whose_work_is_under_way_is_dropped()
    {
        Fill(keys: 3, valueBytes: 1_000);
        views.Serve(store, default, null, Bounded(All), now);

        Assert.Equal(default, views.Serve(store, default, null, Bounded(All), now));
        Assert.Equal(1, views.Count);
    }

    [Fact]
    public void A_large_store_is_hashed_by_the_host_as_it_was_and_one_hash_at_a_time()
    {
        Fill(keys: 2_000, valueBytes: 1_000);
        var hash = new HashOperation(0);
        var second = new ViewQuery(Client, 2);
        var expected = store.Read(hash);

        var work = views.Serve(store, default, null, hash).Work!;
        var meanwhile = views.Serve(store, second, null, hash);
        DeleteAndCompact();
        var done = work.Run();
        views.OnDone(done);

        Assert.Equal((expected, default), (OperationResultCodec.Decode(done.Result), meanwhile));
        Fill(keys: 2_000, valueBytes: 1_000);
        Assert.NotNull(views.Serve(store, second, null, hash).Work);
    }

    // Rule M2: only a call that has begun reads what is compacted.
    [Fact]
    [Trait("Rule", "M2")]
    public void A_view_outlasts_a_compaction_and_lets_no_new_call_through()
    {
        Fill(keys: 100, valueBytes: 1_000);
        var view = Open(All);
        var revision = store.Revision;
        var before = ReadSlice(view, 50);

        DeleteAndCompact();

        Assert.Equal(before.Bytes.ToArray(), ReadSlice(view, 50).Bytes.ToArray());
        Assert.Equal(StoreError.Compacted, ErrorOf(Bounded(All with { Revision = revision })));
        Assert.InRange(store.Bytes, 0, 1_000);
    }

    [Theory]
    [InlineData(1 << 20, 0, true)]
    [InlineData(4 << 20, 0, false)]
    [InlineData(1 << 20, 4 << 20, false)]
    public void Views_that_keep_too_much_alive_are_closed_and_what_they_share_counts_once(long viewBytes, long storeBytes, bool areClosed)
    {
        views = new ViewTable(new ViewLimits(viewBytes, storeBytes), new Prng(1));
        Fill(keys: 2_000, valueBytes: 1_000);
        List<ulong> opened = [Open(All), Open(All), Open(All)];
        Pass(1_000);
        Assert.Equal(3, views.Count);

        DeleteAndCompact();
        Pass(1_000);

        Assert.All(opened, view => Assert.Equal(areClosed ? StoreError.ViewClosed : null, ErrorOf(new ReadSliceOperation(view, 0))));
    }

    [Fact]
    public void A_view_that_nobody_reads_is_closed_and_one_that_is_read_stays()
    {
        Fill(keys: 3, valueBytes: 1_000);
        var idle = Open(All);
        var used = Open(All);

        Pass(ViewLimits.IdleMilliseconds - 1_000);
        ReadSlice(used, 0);
        Pass(2_000);

        Assert.Equal((StoreError.ViewClosed, null), (ErrorOf(new ReadSliceOperation(idle, 0)), ErrorOf(new ReadSliceOperation(used, 0))));
    }

    [Fact]
    public void The_number_of_views_is_bounded_and_a_new_store_closes_all()
    {
        Fill(keys: 3, valueBytes: 1_000);
        for (var count = 0; count < ViewLimits.ViewsMax + 10; count++)
        {
            Open(All);
        }

        Assert.Equal(ViewLimits.ViewsMax, views.Count);
        views.Tick(new KeyValueStore(), now);
        Assert.Equal(0, views.Count);
    }

    [Fact]
    public void Sorts_beyond_the_memory_are_refused_and_one_of_everything_always_fits()
    {
        views = new ViewTable(new ViewLimits(ViewBytes: 0, StoreBytes: 0), new Prng(1));
        Fill(keys: 2_000, valueBytes: 0);
        store.Apply(new CompactOperation(store.Revision));
        var sorted = All with { SortBy = KeyField.ModRevision };
        var first = Open(sorted);

        Assert.Equal(StoreError.NoRoomToSort, ErrorOf(Bounded(sorted)));
        Ask(new CloseViewOperation(first));
        Assert.Null(ErrorOf(Bounded(sorted)));
    }

    [Fact]
    public void Sorts_of_many_value_bytes_take_turns_while_other_reads_pass()
    {
        Fill(keys: 100, valueBytes: 1_000_000);
        var sorted = Bounded(All with { SortBy = KeyField.Value, Limit = 1 });
        ViewWork? Begin(ViewOperation read) => views.Serve(store, new ViewQuery(Client, ++lastRequest), null, read, now).Work;

        var begun = Enumerable.Range(0, 1_000).Select(_ => Begin(sorted)).OfType<ViewWork>().ToList();

        Assert.InRange(begun.Count, 1, 8);
        Assert.Equal(begun.Count, views.Count);
        Assert.NotNull(Begin(Bounded(All)));
        views.OnDone(begun[0].Run());
        Assert.NotNull(Begin(sorted));
    }

    [Fact]
    public void A_sort_of_few_large_values_is_measured_in_several_steps()
    {
        Fill(keys: 100, valueBytes: 1_000_000);
        var head = (ViewResult)Ask(Bounded(All with { SortBy = KeyField.Value, Limit = 1 }));
        var steps = 1;
        for (; head.Sizes.Count == 0; steps++)
        {
            head = (ViewResult)Ask(new MeasureViewOperation(head.View));
        }

        Assert.InRange(steps, 3, 10);
    }

    [Fact]
    [Trait("Rule", "U1")]
    public void A_view_opens_only_for_a_caller_with_the_right_and_serves_only_its_client_node()
    {
        Fill(keys: 3, valueBytes: 1_000);
        var view = Open(All);
        store.With([.. AddUsers, Enable]);
        var scans = new OpenViewOperation([new Scan(All with { Revision = store.Revision }, Scan.KeysField)], SliceBytes);

        var stolen = views.Serve(store, new ViewQuery(new NodeId("client2", Role.Client), 1), Root, new ReadSliceOperation(view, 0), now);

        Assert.Equal(StoreError.ViewClosed, ((FailedResult)stolen.Result!).Error);
        Assert.All<ViewOperation>([Bounded(All), scans], open => Assert.Equal(
            (StoreError.NoCaller, StoreError.PermissionDenied, null), (ErrorOf(open), ErrorOf(open, Ann), ErrorOf(open, Root))));
    }

    [Fact]
    public void What_is_no_read_and_a_slice_that_does_not_exist_are_malformed()
    {
        Fill(keys: 3, valueBytes: 1_000);
        ViewOperation[] wrong =
        [
            Bounded(Put("k", "v")), Bounded(Transaction([], [All], Delete("k", "l"))), Bounded(All) with { SliceBytes = 0 },
            new OpenViewOperation([], SliceBytes), new OpenViewOperation([new Scan(All, Scan.KeysField)], SliceBytes),
            new OpenViewOperation([new Scan(Put("k", "v"), Scan.KeysField)], SliceBytes), new ReadSliceOperation(Open(All), 99),
        ];

        Assert.All(wrong, operation => Assert.Equal(StoreError.Malformed, ErrorOf(operation)));
        Assert.Equal((StoreError.Malformed, 4), (store.ErrorOf(Bounded(All)), store.Revision));
    }

    private static BoundedReadOperation Bounded(Operation read) => new(read, BytesMax: 1_000, SliceBytes);

    private void Fill(int keys, int valueBytes) =>
        store.With(Enumerable.Range(0, keys).Select(number => Put($"k{number:D5}", new string('v', valueBytes))));

    private void DeleteAndCompact()
    {
        store.With(Delete("k", "l"), Put("x", "v"));
        store.Apply(new CompactOperation(store.Revision));
        store.Sweep();
    }

    private void Pass(long milliseconds) => views.Tick(store, now = now.Plus(milliseconds));

    private ulong Open(RangeOperation range)
    {
        var head = (ViewResult)Ask(Bounded(range));
        while (head.Sizes.Count == 0)
        {
            head = (ViewResult)Ask(new MeasureViewOperation(head.View));
        }

        return head.View;
    }

    private SliceResult ReadSlice(ulong view, int index) => (SliceResult)Ask(new ReadSliceOperation(view, index));

    private StoreError? ErrorOf(ViewOperation operation, Caller? caller = null) => (Ask(operation, caller) as FailedResult)?.Error;

    private OperationResult Ask(ViewOperation operation, Caller? caller = null)
    {
        var decoded = (ViewOperation)OperationCodec.Decode(OperationCodec.Encode(operation));
        var (result, work) = views.Serve(store, new ViewQuery(Client, ++lastRequest), caller, decoded, now);
        if (work?.Run() is not { } done)
        {
            return result!;
        }

        views.OnDone(done);
        return OperationResultCodec.Decode(done.Result);
    }
}
