using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

public sealed class SurveyTests
{
    private readonly KeyValueStore store = new();
    private int steps;

    [Fact]
    public void A_level_has_keys_and_counted_prefixes_page_by_page()
    {
        Fill("/r/x/1", "/r/y", "a", "a/", "a/b/1", "a/b/2", "a/c", "a0", "gone/1").With(Delete("gone/1"));

        Assert.Equal("/r/:2 a a/:4 a0", List(SurveyKind.Level, ""));
        Assert.Equal("a/ a/b/:2 a/c", List(SurveyKind.Level, "a/"));
        Assert.Equal("/r/:2", List(SurveyKind.Level, "/"));
        Assert.Equal("", List(SurveyKind.Level, "gone/"));
    }

    [Fact]
    public void The_highest_bytes_and_the_longest_keys_end_a_level()
    {
        var name = new string('k', SurveyOperation.NameBytesMax);
        Fill(name, $"{name}a/1", $"{name}{new string('b', 1 << 20)}").With(new PutOperation(new byte[] { 255, 255 }, default));

        var rows = Run<SurveyResult>(new SurveyOperation(SurveyKind.Level, default, 10)).Rows;

        Assert.Equal([(RowKind.Key, 1L), (RowKind.Cut, 3L), (RowKind.Key, 1L)], rows.Select(row => (row.Kind, row.Keys)));
        Assert.All(rows, row => Assert.InRange(row.Name.Length, 2, name.Length));
        Assert.Equal(3, Run<VersionsResult>(new VersionsOperation(rows[1].Name, IsCut: true, 0, 0)).Versions.Single().Version.ModRevision);
        Assert.Single(Run<SurveyResult>(new SurveyOperation(SurveyKind.Level, new byte[] { 255 }, 10)).Rows);
    }

    [Fact]
    public void A_large_prefix_is_one_step_in_a_level_and_several_in_a_search()
    {
        Fill([.. Enumerable.Range(0, 100_000).Select(number => $"many/{number:d6}"), "other/99999"]);

        Assert.Equal(("many/:100000 other/:1", 1), (List(SurveyKind.Level, ""), steps));
        Assert.Equal(("many/099999 other/99999", 5), (List(SurveyKind.Search, "", "99999"), steps));
    }

    [Fact]
    public void Usage_adds_up_to_the_store_and_joins_a_prefix_that_lies_in_several_steps()
    {
        Fill([.. Enumerable.Range(0, 90_000).Select(number => $"{(number % 3 == 0 ? $"{number}" : "5")}/{number:d5}")]);
        store.With(Put("z/1", new string('v', 9_000)), Put("z/1", "v"), Put("z/2", "v"), Delete("z/2"));

        var tally = Measure(limit: 2);

        Assert.Equal((store.Bytes, store.KeyCount), (tally.Total.AllBytes, tally.Total.Keys));
        Assert.Equal(
            [("5/", 60_000, 60_000 * 248, 0), ("z/", 1, 244, 9_080 + 244 + 80)],
            tally.Largest.Select(row => (Text(row.Name), (int)row.Keys, (int)row.Bytes, (int)row.HistoryBytes)));
        store.With(new AdvanceOperation(store.Revision + 1));
        Assert.Equal(0, Measure(limit: 2).Total.HistoryBytes);
    }

    [Fact]
    public void What_a_user_may_not_read_is_neither_named_nor_counted()
    {
        Fill("a/1", "a/2", "a/3", "b/1", "c/1", "c/2").With(AddUsers)
            .With(Enable, Grant(KeyAccess.Read, "a/2"), Grant(KeyAccess.Write, "b", "c"), Grant(KeyAccess.Read, "c/2", "\0"));

        Assert.Equal("a/:1 c/:1", List(SurveyKind.Level, "", caller: Ann));
        Assert.Equal("", List(SurveyKind.Search, "", "1", Ann));
        Assert.Equal(2, Measure(limit: 9, Ann).Total.Keys);
        Assert.Empty(Run<VersionsResult>(new VersionsOperation(Bytes("b/1"), IsCut: false, 0, 0), Ann).Versions);
        Assert.Empty(Run<VersionsResult>(new VersionsOperation(Bytes("b"), IsCut: true, 0, 0), Ann).Versions);
        Assert.Equal(StoreError.PermissionDenied, Run<FailedResult>(new SurveyOperation(SurveyKind.Level, default, 1), Caller.Node).Error);
    }

    [Fact]
    public void Versions_come_newest_first_with_cut_values_and_none_that_is_compacted()
    {
        Fill([.. Enumerable.Repeat("k", 14)]).With(Delete("k"), Put("k", new string('v', 1 << 20)), new CompactOperation(4));

        var newest = Run<VersionsResult>(new VersionsOperation(Bytes("k"), IsCut: false, 0, 0));
        var older = Run<VersionsResult>(new VersionsOperation(Bytes("k"), IsCut: false, 0, Before: 8));

        Assert.Equal((VersionsOperation.ValueBytesMax, 1 << 20), (newest.Versions[0].Version.Value.Length, newest.Versions[0].ValueBytes));
        Assert.True(newest is { More: true, Versions: [_, { Version.IsTombstone: true }, .., { Version.ModRevision: 8 }] });
        Assert.Equal([7, 6, 5, 4], older.Versions.Select(shown => shown.Version.ModRevision));
        Assert.Single(Run<VersionsResult>(new VersionsOperation(Bytes("k"), IsCut: false, After: 16, 0)).Versions);
    }

    [Fact]
    public void A_lock_lists_its_oldest_keys_but_not_to_a_user_who_may_read_only_some()
    {
        foreach (var lease in Enumerable.Range(10, 8).Reverse())
        {
            store.With(new GrantLeaseOperation(lease, 60), Leased($"lock/{lease:x}", lease), Leased($"other/{lease}", lease));
        }

        store.With(Delete("lock/11"));
        var all = Run<LeaseSurveyResult>(new LeaseSurveyOperation(default, default, Lease: 10, Limit: 100));
        store.With(AddUsers).With(Enable, Grant(KeyAccess.Read, "lock/b"));
        var own = Run<LeaseSurveyResult>(new LeaseSurveyOperation(default, default, Lease: 0, Limit: 100), Ann);

        Assert.Equal(["lock/a", "other/10"], all.Keys.Select(key => Text(key.Name)));
        Assert.Equal([16L, 15, 14, 13, 12, 11], all.Locks.Single().First.Select(key => key.Lease.Id));
        Assert.Equal((7, new Lease(10, 60, 60_000)), (all.Locks[0].Count, all.Keys[0].Lease));
        Assert.Equal(("lock/b", 1, 0), (Text(own.Keys.Single().Name), own.Locks.Single().Count, own.Locks[0].First.Count));
    }

    [Fact]
    public void Leased_keys_come_in_bounded_pages_whatever_their_number_and_length()
    {
        Fill([.. Enumerable.Range(0, SurveyOperation.VisitsMax).Select(number => $"a/{number:d5}")])
            .With(new GrantLeaseOperation(1, 60), Leased("a/1", 1), Leased("z", 1))
            .With(Enumerable.Range(0, 300).Select(number => Leased($"{new string('k', 2_000)}{number}", 1)));
        var pages = new List<LeaseSurveyResult>();

        do
        {
            pages.Add(Run<LeaseSurveyResult>(new LeaseSurveyOperation(default, pages.LastOrDefault()?.Next ?? default, 0, int.MaxValue)));
        }
        while (!pages[^1].Next.IsEmpty && pages.Count < 10);

        Assert.Equal([1, 100, 100, 1], pages.Select(page => page.Keys.Count));
        Assert.Empty(pages[0].Locks.Single().First);
        Assert.All(pages, page => Assert.InRange(page.Next.Length, 0, SurveyOperation.NameBytesMax));
    }

    [Fact]
    public void Without_room_for_keys_the_scan_passes_any_number_of_them_and_lists_a_bounded_number_of_locks()
    {
        store.With(new GrantLeaseOperation(1, 60)).With(Enumerable.Range(0, 5_000).Select(number => Leased($"a/key{number}", 1)))
            .With(Enumerable.Range(0, 101).Select(number => Leased($"lock{number:d3}/1", 1)));

        var found = Run<LeaseSurveyResult>(new LeaseSurveyOperation(default, default, Lease: 0, Limit: 0));

        Assert.Equal((0, 100, "lock100/1"), (found.Keys.Count, found.Locks.Count, Text(found.Next)));
    }

    [Theory]
    [InlineData("order", false, "orders")]
    [InlineData("order", true, "Orders orders")]
    [InlineData("äRGER", true, "Ärger")]
    public void A_search_ignores_case_if_it_is_asked_to(string text, bool ignoresCase, string expected)
    {
        Fill("Orders", "orders", "Ärger").With(new PutOperation(new byte[] { 255, 255 }, default));
        var search = new SurveyOperation(SurveyKind.Search, default, 10) { Text = Bytes(text), IgnoresCase = ignoresCase };

        var found = Run<SurveyResult>(search);

        Assert.Equal(expected, string.Join(' ', found.Rows.Select(row => Text(row.Name))));
    }

    private static PutOperation Leased(string key, long lease) => new(Bytes(key), Bytes("v")) { Lease = lease };

    private KeyValueStore Fill(params string[] keys) => store.With(keys.Select(key => Put(key, "v")));

    private string List(SurveyKind kind, string prefix, string text = "", Caller? caller = null)
    {
        var rows = Walk(new(kind, Bytes(prefix), Limit: 2) { Text = Bytes(text) }, caller).SelectMany(step => step.Rows);
        return string.Join(' ', rows.Select(row => Text(row.Name) + (row.Kind == RowKind.Key ? "" : $":{row.Keys}")));
    }

    private UsageTally Measure(int limit, Caller? caller = null)
    {
        var tally = new UsageTally(default, limit);
        Walk(new(SurveyKind.Usage, default, limit), caller).ToList().ForEach(tally.Add);
        return tally;
    }

    private IEnumerable<SurveyResult> Walk(SurveyOperation survey, Caller? caller)
    {
        do
        {
            steps++;
            var step = Run<SurveyResult>(survey, caller);
            survey = survey with { From = step.Next };
            yield return step;
        }
        while (!survey.From.IsEmpty);
    }

    private T Run<T>(ViewOperation operation, Caller? caller = null)
    {
        var sent = (ViewOperation)OperationCodec.Decode(OperationCodec.Encode(operation));
        var (result, work) = new ViewTable(ViewLimits.Default, new Prng(1)).Serve(store, default, caller, sent, default);
        return Assert.IsType<T>(result ?? OperationResultCodec.Decode(work!.Run().Result));
    }
}
