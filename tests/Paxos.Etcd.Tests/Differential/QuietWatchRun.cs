using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>
/// Watches of disjoint keys come and go at two servers, each on a stream of its own, while nearly all writes go to a key that nobody
/// watches, and the store is compacted to the present.
/// </summary>
internal sealed class QuietWatchRun(int seed, EtcdConnection reference, EtcdConnection subject) : IDisposable
{
    private const int Keys = 5;

    private readonly Random random = new(seed);
    private readonly SortedDictionary<int, QuietWatch> watches = [];
    private long revision = 1;

    public List<string> Differences { get; } = [];

    /// <summary>The reports of progress so far. Only the subject is asked: they are judged by rule, not compared.</summary>
    public int Reports { get; private set; }

    public async Task RunAsync(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            var key = random.Next(Keys);
            await ((random.Next(10), watches.GetValueOrDefault(key)) switch
            {
                ( < 4, _) => SendAsync(new PutRequest { Key = ByteString.CopyFromUtf8("unwatched") }),
                (4, _) => SendAsync(new CompactionRequest { Revision = revision }),
                (5, var watch) => PutAsync(key, watch),
                (_, null) => CreateAsync(key),
                (6, var watch) => watch.Actual.RequestProgressAsync(),
                _ => FinishAsync(key),
            });
        }

        foreach (var key in watches.Keys.ToList())
        {
            await FinishAsync(key);
        }
    }

    public void Dispose() => watches.Values.ToList().ForEach(watch => watch.Dispose());

    private static ByteString KeyOf(int key) => ByteString.CopyFromUtf8($"quiet/{key}");

    private async Task SendAsync(IMessage request)
    {
        var answers = await Task.WhenAll(reference.SendAsync(request), subject.SendAsync(request));
        revision = Math.Max(revision, answers[0].Revision);
        Compare(request, answers[0].Text, answers[1].Text);
    }

    private async Task CreateAsync(int key)
    {
        var request = new WatchCreateRequest { Key = KeyOf(key) };
        var expected = reference.OpenWatches();
        var actual = subject.OpenWatches();
        var logs = await Task.WhenAll(expected.CreateAsync(request), actual.CreateAsync(request));
        watches[key] = new QuietWatch(expected, actual, new WatchPair(request, revision, logs[0], logs[1]));
        if (random.Next(2) == 0)
        {
            await actual.RequestProgressAsync();
        }
    }

    private async Task PutAsync(int key, QuietWatch? watch)
    {
        await SendAsync(new PutRequest { Key = KeyOf(key) });
        if (watch is var (expected, actual, pair))
        {
            var events = pair.Expected.Events + 1;
            await Task.WhenAll(expected.WaitForEventsAsync(pair.Expected, events), actual.WaitForEventsAsync(pair.Actual, events));
        }
    }

    private async Task FinishAsync(int key)
    {
        using var watch = watches[key];
        watches.Remove(key);
        await Task.WhenAll(watch.Expected.CancelAsync(watch.Pair.Expected), watch.Actual.CancelAsync(watch.Pair.Actual));
        Reports += watch.Pair.Actual.Reports;
        Compare(watch.Pair.Request, watch.Pair.Expected.Text, watch.Pair.Actual.Text);
    }

    private void Compare(IMessage request, string expected, string actual)
    {
        if (expected != actual)
        {
            Differences.Add($"At revision {revision}: {MessageText.Format(request)}\n  etcd: {expected}\n  here: {actual}");
        }
    }

    private sealed record QuietWatch(WatchStream Expected, WatchStream Actual, WatchPair Pair) : IDisposable
    {
        public void Dispose()
        {
            Expected.Dispose();
            Actual.Dispose();
        }
    }
}
