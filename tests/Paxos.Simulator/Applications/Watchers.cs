using System.Text;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Simulator.Faults;
using Paxos.Simulator.History;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Applications;

/// <summary>
/// Applications that watch a range: each asks what happened from a revision on, waits for the answer, and goes on where that one ended.
/// What each answer must have is judged with the rest of the history.
/// </summary>
internal sealed class Watchers
{
    private readonly World world;
    private readonly RequestBook book;
    private readonly List<Watcher> watchers = [];

    /// <summary>Watchers that have asked nothing yet.</summary>
    public Watchers(World world, WorkloadRates rates, RequestBook book)
    {
        this.world = world;
        this.book = book;
        foreach (var client in world.Topology.NamesOf(Role.Client))
        {
            for (var count = 0; count < rates.WatchersPerClient; count++)
            {
                watchers.Add(new Watcher(client, Draw(world.Random)));
            }
        }
    }

    /// <summary>In whose names they ask; null in a run without users.</summary>
    public Users? Users { get; init; }

    /// <summary>Whether the applications have stopped sending new requests.</summary>
    public bool IsOver { get; set; }

    /// <summary>The longest deadline. With clocks that drift apart, the empty answer at the end of a long wait can come too late.</summary>
    public long DeadlineMax { get; set; } = long.MaxValue;

    /// <summary>Whether every watch has received all changes.</summary>
    public bool HaveEverything => watchers.TrueForAll(watcher =>
        world.Find(watcher.Client)!.IsLeftDead || watcher.Question.From > Stores().Max(store => store.Revision));

    /// <summary>How far each one is.</summary>
    public string Describe() => "watches are told up to " + string.Join(
        ", ", watchers.Select(watcher => $"{watcher.Question.From - 1} at {watcher.Client}"));

    /// <summary>Lets them begin.</summary>
    public void Begin()
    {
        foreach (var watcher in watchers)
        {
            PlanNext(watcher);
        }
    }

    private static ChangesOperation Draw(Prng random)
    {
        var isAll = random.Chance(0.5);
        return new ChangesOperation(Bytes(isAll ? "k" : "key1"), isAll ? Bytes("w") : default, From: 1)
        {
            ReturnsPrevious = random.Chance(0.5),
            SkipsPuts = random.Chance(0.1),
            SkipsDeletions = random.Chance(0.1),
        };
    }

    private static byte[] Bytes(string text) => Encoding.Latin1.GetBytes(text);

    private IEnumerable<KeyValueStore> Stores() => world.Learners().Select(learner => learner.Store);

    private void PlanNext(Watcher watcher) =>
        world.Agenda.After(FaultRates.Exponential(world.Random, 20) + 1, () => Send(watcher));

    private void Send(Watcher watcher)
    {
        var process = world.Find(watcher.Client)!;
        if (IsOver)
        {
            return;
        }

        if (!process.IsUp)
        {
            PlanNext(watcher);
            return;
        }

        // A stream outlasts its token.
        var caller = Users?.DrawCaller() is { } drawn ? drawn with { EndsAt = 0 } : null;
        var deadline = Math.Min(DeadlineMax, world.Random.Next(200, 4_000));
        book.Send(process, caller, watcher.Question, RequestKind.Watch, deadline, entry => OnOver(watcher, entry));
    }

    private void OnOver(Watcher watcher, HistoryEntry entry)
    {
        if (entry.Result is ChangesResult reported)
        {
            watcher.Question = watcher.Question with { From = reported.Next, KnownAccessVersion = reported.AccessVersion };
        }
        else if (entry.Result is FailedResult { Error: StoreError.Compacted })
        {
            // What was missed is gone for good: it goes on with the oldest revision that is kept.
            watcher.Question = watcher.Question with
            {
                From = Stores().Select(store => store.CompactRevision).Append(watcher.Question.From).Max(),
            };
        }

        PlanNext(watcher);
    }

    private sealed class Watcher(string client, ChangesOperation question)
    {
        public string Client => client;

        public ChangesOperation Question { get; set; } = question;
    }
}
