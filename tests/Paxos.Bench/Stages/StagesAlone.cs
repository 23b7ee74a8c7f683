using System.Diagnostics;
using System.Globalization;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Node.Disk.Linux;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Bench.Stages;

/// <summary>
/// Measures the parts of a put alone: the disk that votes are written to, and the store that executes them. Together with a server that
/// only responds they show which part is worth improving.
/// </summary>
internal static class StagesAlone
{
    private const int PutsInABatch = 250;

    private static readonly TimeSpan Warmup = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(3);
    private static readonly int[] PutsInAGroup = [1, 64, 1_000];

    /// <summary>Measures all of them.</summary>
    public static IReadOnlyList<Stage> Measure() =>
    [
        .. PutsInAGroup.Select(JournalWith),
        StoreAlone(),
        StoreWithDecoding(),
        LargeStore(isSorted: false),
        LargeStore(isSorted: true),
    ];

    private static Stage JournalWith(int puts)
    {
        var folder = SystemStart.NewFolder();
        try
        {
            var options = new JournalOptions { NextRandom = () => (ulong)Random.Shared.NextInt64() };
            var disk = new LinuxDisk(folder);
            var opened = (JournalOpenResult.Opened)Journal.Open(disk, options);
            using var journal = opened.Journal;
            ReadOnlyMemory<byte> record = new byte[puts * (Load.ValueBytes + 32)];
            var groups = CountIn(() =>
            {
                journal.TryAppend([record], GroupSummary.None, essential: false);
                if (journal.IsPreparationDue)
                {
                    journal.PrepareStep();
                }
            });
            return new Stage("journal", groups, string.Create(
                CultureInfo.InvariantCulture, $"groups of {puts} puts, written and synced; {groups * puts:#,0} puts/s"));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static Stage StoreAlone()
    {
        var store = new KeyValueStore();
        var puts = Puts();
        var next = 0;
        return new Stage("store", CountIn(() => store.Apply(puts[next++ % puts.Length])), "puts applied");
    }

    private static Stage StoreWithDecoding()
    {
        var store = new KeyValueStore();
        var next = 0;
        var encoded = Puts().Select(put =>
        {
            var writer = new ByteWriter();
            OperationCodec.Encode(put, writer);
            return writer.ToArray();
        }).ToArray();
        return new Stage(
            "store", CountIn(() => store.Apply(OperationCodec.Decode(encoded[next++ % encoded.Length]))), "puts decoded and applied");
    }

    // What the order of a batch's keys is worth. They are sorted before the clock runs.
    private static Stage LargeStore(bool isSorted)
    {
        var store = new KeyValueStore();
        var puts = Puts(Memory.ManyKeys);
        var next = 0;
        Array.ForEach(puts, put => store.Apply(put));
        new Random(1).Shuffle(puts);
        for (var first = 0; isSorted && first < puts.Length; first += PutsInABatch)
        {
            puts.AsSpan(first, PutsInABatch).Sort((left, right) => left.Key.Span.SequenceCompareTo(right.Key.Span));
        }

        var order = isSorted ? $"sorted in batches of {PutsInABatch}" : "in random order";
        return new Stage("store", CountIn(() => store.Apply(puts[next++ % puts.Length])), $"puts among a million keys, {order}");
    }

    private static PutOperation[] Puts(int keys = Load.Keys) =>
    [
        .. Enumerable.Range(0, keys).Select(number => new PutOperation(
            System.Text.Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"bench/{number}")),
            new byte[Load.ValueBytes])),
    ];

    private static double CountIn(Action operate)
    {
        // In its first seconds a program is still being compiled.
        CountIn(operate, Warmup);
        return CountIn(operate, Duration);
    }

    // The clock is read once a slice, because reading it takes time too.
    private static double CountIn(Action operate, TimeSpan duration)
    {
        var clock = Stopwatch.StartNew();
        var count = 0L;
        while (clock.Elapsed < duration)
        {
            for (var slice = 0; slice < 16; slice++, count++)
            {
                operate();
            }
        }

        return count / clock.Elapsed.TotalSeconds;
    }
}
