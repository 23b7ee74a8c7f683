using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Fetches missing values from the stores of other learners, by name: those that are damaged, and all that a fetched snapshot leaves apart.
/// The learner follows the log meanwhile, so a value that the others have compacted is soon not needed here either.
/// </summary>
internal sealed class ValueMender(BaseNode node, AppliedState state, ValueWriter writer)
{
    private const int NamesShownMax = 20;
    private const int HurriedMax = 256;
    private const int LateMax = 16;

    private readonly SortedDictionary<ulong, ValuesAttempt> requested = [];

    // Requests whose time-out has passed. Their answers still count (rule Q1).
    private readonly List<ValuesAttempt> late = [];
    private readonly SourceTimeouts timeouts = new(node);
    private readonly List<ColdValue> hurried = [];
    private ValueScan? scan;
    private Instant nextPass;
    private Instant nextHurry;
    private Instant? fruitlessSince;
    private int passes;
    private int turn;
    private int hurries;

    // Passes in a row in which every request was answered, and none with a value. Each pass asks another learner for each value.
    private int fruitlessPasses;
    private bool isPassFruitless;
    private long missingCount;
    private long mendedCount;

    /// <summary>Whether every running learner has said that it lacks the missing values too. They are still asked for.</summary>
    public bool IsHopeless { get; private set; }

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Begins anew, for another store.</summary>
    public void Restart()
    {
        scan = null;
        Hope();
    }

    /// <summary>Asks for values out of turn, because something waits for them.</summary>
    public void Hurry(IEnumerable<ColdValue> values) => hurried.AddRange(values.Take(HurriedMax - hurried.Count));

    public void Tick()
    {
        if (Values.MissingCount == 0)
        {
            Complete();
            return;
        }

        foreach (var attempt in requested.Values.Where(attempt => node.Now.HasReached(attempt.DueAt)).ToList())
        {
            requested.Remove(attempt.Nonce);
            late.Add(attempt);
            late.RemoveRange(0, Math.Max(0, late.Count - LateMax));
            isPassFruitless = false;
        }

        if (Values.MissingCount > missingCount)
        {
            Hope();
        }

        missingCount = Values.MissingCount;
        Request();
        JudgeHope();
    }

    /// <returns>Whether it has brought a value.</returns>
    public bool OnResponse(ValuesResponse response)
    {
        var request = requested.GetValueOrDefault(response.Nonce) ?? late.Find(attempt => attempt.Nonce == response.Nonce);
        if (request is null)
        {
            return false;
        }

        requested.Remove(request.Nonce);
        late.Remove(request);
        timeouts.OnAnswer(request.Source);
        var before = mendedCount;
        foreach (var (name, bytes) in request.Names.Zip(response.Values))
        {
            if (Values.Find(name)?.Cold is { IsMissing: true } missing && missing.Place.Matches(bytes.Span))
            {
                // Copied, because it is a slice of a whole frame.
                Values.Place(name, bytes.ToArray());
                mendedCount++;
            }
        }

        if (mendedCount > before)
        {
            Hope();
        }

        return mendedCount > before;
    }

    /// <summary>Sends as many requests as may be under way.</summary>
    public void Request()
    {
        if (Values.MissingCount == 0 || !writer.HasSpareRoom || node.Context.OthersWith(Role.Learner) is not { Count: > 0 } sources)
        {
            return;
        }

        if (hurried.Count > 0 && node.Now.HasReached(nextHurry) && requested.Count <= node.Options.ChunksInFlightMax)
        {
            var room = (long)node.Options.ChunkBytesMax;
            var first = hurried.TakeWhile((it, index) => (room -= it.Name.Key.Length + it.Place.Length) >= 0 || index == 0);
            Send(sources[hurries++ % sources.Count], [.. first.Select(value => value.Name)]);
            hurried.Clear();
            nextHurry = node.Now.Plus(1);
        }

        if (scan is null or { IsOver: true } && requested.Count == 0 && node.Now.HasReached(nextPass))
        {
            fruitlessPasses = scan is not null && isPassFruitless ? fruitlessPasses + 1 : 0;
            (scan, isPassFruitless, turn) = (Values.Scan((_, _, isMissing) => isMissing), true, ++passes);
            nextPass = node.Now.Plus((IsHopeless ? 20L : 1L) * node.Options.ResendMilliseconds);
        }

        while (scan is { IsOver: false } && requested.Count < node.Options.ChunksInFlightMax && writer.HasSpareRoom
            && scan.Next(node.Options.ChunkBytesMax) is { Count: > 0 } found)
        {
            writer.TakeSpareTurn();
            Send(sources[turn++ % sources.Count], [.. found.Select(value => value.Name)]);
        }
    }

    private void Send(NodeId source, IReadOnlyList<ValueName> names)
    {
        var nonce = node.Random.NextBits();
        var dueAt = node.Now.Plus(timeouts.Stretch(source, node.Options.ChunkTimeoutMilliseconds));
        requested[nonce] = new ValuesAttempt(nonce, source, names, dueAt);
        timeouts.OnRequest(source);
        node.SendAtOnce(source, new ValuesRequest(nonce, names));
    }

    private void Hope() => (IsHopeless, fruitlessPasses, isPassFruitless, fruitlessSince) = (false, 0, false, null);

    private void JudgeHope()
    {
        fruitlessSince ??= node.Now;
        var wasHopeless = IsHopeless;
        IsHopeless = fruitlessPasses >= node.Context.OthersWith(Role.Learner).Count
            && node.Now.Since(fruitlessSince.Value) >= node.Options.ChunkTimeoutMilliseconds;
        if (IsHopeless && !wasHopeless)
        {
            var (first, names) = (Values.Scan((_, _, isMissing) => isMissing), new List<ValueName>());
            while (!first.IsOver && names.Count < Math.Min(NamesShownMax, missingCount))
            {
                names.AddRange(first.Next(bytesMax: 1).Select(value => value.Name));
            }

            node.Report(new ValuesLost(missingCount, names));
        }
    }

    private void Complete()
    {
        if (missingCount > 0 || mendedCount > 0)
        {
            node.Report(new ValuesComplete(mendedCount));
            (missingCount, mendedCount) = (0, 0);
            requested.Clear();
            late.Clear();
            hurried.Clear();
            Restart();
        }
    }

    private sealed record ValuesAttempt(ulong Nonce, NodeId Source, IReadOnlyList<ValueName> Names, Instant DueAt);
}
