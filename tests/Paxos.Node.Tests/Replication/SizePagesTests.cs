using Paxos.Backup.Etcd;
using Paxos.Node.Replication.Source;
using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Replication;

public sealed class SizePagesTests
{
    private static readonly FeederOptions Options = new("", "") { CommandBytes = 100_000 };

    // Keys with a prefix of 1,100 bytes cannot be told apart, and are read a few at a time.
    [Theory]
    [InlineData(0, 100, 15)]
    [InlineData(0, 100_000, 70)]
    [InlineData(900, 100_000, 100)]
    [InlineData(1_100, 100_000, 1_200)]
    public async Task Runs_of_small_and_large_values_are_read_completely_in_few_small_pages(int prefixBytes, int largeBytes, int readsMax)
    {
        var store = new KeyValueStore();
        for (var key = 0; key < 9_150; key++)
        {
            var value = new byte[key % 3_050 < 3_000 ? 50 : largeBytes];
            store.Apply(new PutOperation(Bytes($"{new string('k', prefixBytes)}{key:00000}"), value));
        }

        var sizes = await SurveyAsync(store);
        var pages = new List<SourcePage>();
        for (var pager = new SourcePager(Options, new(new(Entries.FirstKey, KeyRange.Unbounded), 0, 2_000), sizes); !pager.IsDone;)
        {
            var read = pager.Next();
            var result = (RangeResult)store.Read(new RangeOperation(read.Range.From, read.Range.RangeEnd, read.Limit, 0, 0));
            pages.Add(read.Result = new(result.KeyValues, result.More));
            pager.TryAdvance(read);
        }

        Assert.Equal(store.KeyCount, pages.Sum(page => page.Keys.Count));
        Assert.InRange(pages.Count, 1, readsMax);
        Assert.InRange(pages.Max(page => page.Keys.Sum(Entries.BytesOf)), 1, 2.1 * Options.PageBytes);
        Assert.InRange(sizes.EstimateStoreBytes(store.KeyCount).Least, 0.95 * store.Bytes, store.Bytes);
    }

    [Theory]
    [InlineData(10, 10_000)]
    [InlineData(1_000_000, 7)]
    public async Task The_history_ends_at_8_mebibytes(int valueBytes, int revisions)
    {
        var store = new KeyValueStore();
        for (var write = 0; write < 12; write++)
        {
            store.Apply(new PutOperation(Bytes($"key{write}"), new byte[valueBytes]));
        }

        Assert.Equal(store.Revision - revisions, (await SurveyAsync(store)).FindHistoryStart());
    }

    private static async Task<SourceSizes> SurveyAsync(KeyValueStore store)
    {
        var sizes = new SourceSizes(Options, store.Revision);
        var pages = new SizePages(sizes);
        await foreach (var (part, _) in BackupFile.EncodeAsync(BackupFile.LayOut(store.Snapshot()), new()))
        {
            pages.Append(part.Span);
        }

        return sizes;
    }
}
