using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Sends two servers the same requests, one after another, and compares their responses.</summary>
/// <param name="seed">Decides every request, together with the reference's responses.</param>
/// <param name="reference">The server whose responses are right.</param>
/// <param name="subject">The server under test.</param>
internal sealed class DifferentialRun(int seed, EtcdConnection reference, IEtcdEndpoint subject)
{
    // The first one or two are enough to find the cause. After a wrong write, many others follow from it.
    private const int DifferencesMax = 5;
    private const int HistoryMax = 15;
    private const int CompactionsOfRound = 6;

    private readonly World world = new();
    private readonly List<string> differences = [];
    private readonly Queue<string> recent = new();

    /// <summary>What was asked.</summary>
    public Tally Tally { get; } = new();

    /// <summary>Transactions that both refused, each for another reason.</summary>
    public int RefusedOtherwise { get; private set; }

    /// <summary>Each difference with the changes before it; empty when there is none.</summary>
    public string Differences => differences.Count == 0
        ? string.Empty
        : $"Seed {seed}, {Tally}\n{string.Join("\n", differences)}";

    /// <summary>Sends at least this many requests, or stops when there are enough differences.</summary>
    /// <param name="requests">How many.</param>
    /// <param name="referenceEndpoint">Where the reference's history is read.</param>
    /// <param name="watches">The streams for watches at both; null where there are to be none.</param>
    public async Task RunAsync(int requests, string referenceEndpoint, Func<WatchStream>? watches)
    {
        var generator = new RequestGenerator(new Random(seed), world);
        using var history = await History.FollowAsync(referenceEndpoint);
        while (Tally.Requests < requests && differences.Count < DifferencesMax)
        {
            using var expected = reference.OpenWatches();
            using var actual = watches?.Invoke();
            var pairs = new List<WatchPair>();
            foreach (var draw in generator.Round().TakeWhile(_ => differences.Count < DifferencesMax))
            {
                var request = draw();
                if (request is not WatchCreateRequest watch)
                {
                    await SendAsync(request);
                }
                else if (actual is not null)
                {
                    pairs.Add(await CreateAsync(watch, expected, actual));
                }
            }

            await history.ReachAsync(world.Revision);
            foreach (var pair in pairs.TakeWhile(_ => differences.Count < DifferencesMax))
            {
                // A watch of a compacted revision receives its end only.
                var isCompacted = pair.Request.StartRevision > 0 && pair.Request.StartRevision < world.Compacted;
                var events = isCompacted ? int.MaxValue : history.CountFor(pair.Request, pair.Current);
                await FinishAsync(pair, events, expected, actual!);
            }

            // Not earlier: a watch that has not caught up yet may or may not see revisions that are being compacted.
            for (var count = 0; count < CompactionsOfRound && differences.Count < DifferencesMax; count++)
            {
                await SendAsync(generator.Compaction());
            }
        }
    }

    /// <summary>Puts one request to both.</summary>
    public async Task SendAsync(IMessage request)
    {
        var answers = await Task.WhenAll(reference.SendAsync(request), subject.SendAsync(request));
        var before = world.Revision;
        world.Learn(request, answers[0]);

        // A transaction with several mistakes is rejected for one of them; 3.4 and later versions check them in another order.
        if (request is TxnRequest && answers[0].IsError && answers[1].IsError && answers[0] != answers[1])
        {
            RefusedOtherwise++;
            answers[1] = answers[0];
        }

        Compare(request, answers[0].Text, answers[1].Text, answers[0].IsError);
        if (world.Revision > before || request is CompactionRequest)
        {
            Keep($"  {MessageText.Format(request)}\n    {answers[0].Text}");
        }
    }

    private async Task<WatchPair> CreateAsync(WatchCreateRequest request, WatchStream expected, WatchStream actual)
    {
        var logs = await Task.WhenAll(expected.CreateAsync(request), actual.CreateAsync(request));
        return new WatchPair(request, world.Revision, logs[0], logs[1]);
    }

    private async Task FinishAsync(WatchPair pair, int events, WatchStream expected, WatchStream actual)
    {
        await Task.WhenAll(expected.WaitForEventsAsync(pair.Expected, events), actual.WaitForEventsAsync(pair.Actual, events));
        await Task.WhenAll(expected.CancelAsync(pair.Expected), actual.CancelAsync(pair.Actual));
        Compare(pair.Request, pair.Expected.Text, pair.Actual.Text, pair.Expected.IsRefused);
    }

    private void Compare(IMessage request, string expected, string actual, bool isError)
    {
        Tally.Count(request, isError);
        if (expected != actual)
        {
            differences.Add($"""
                Request {Tally.Requests}: {MessageText.Format(request)}
                  etcd: {expected}
                  here: {actual}
                after, among others,
                {string.Join('\n', recent)}
                """);
        }
    }

    private void Keep(string change)
    {
        recent.Enqueue(change);
        if (recent.Count > HistoryMax)
        {
            recent.Dequeue();
        }
    }
}
