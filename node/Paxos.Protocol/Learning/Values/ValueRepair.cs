using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Fetches missing large values from other learners, by key and revision, and writes them to local value files: damaged values, and those
/// that a fetched snapshot only references. The learner keeps applying the log, so a value that the others have compacted soon becomes
/// unnecessary here too.
/// </summary>
internal sealed class ValueRepair(BaseNode node, AppliedState state, ValueWriter writer)
{
    private const int NamesShownMax = 20;
    private const int UrgentMax = 256;
    private const int LateMax = 16;

    private readonly SortedDictionary<ulong, ValuesAttempt> requested = [];

    // Requests that timed out. Their responses are still accepted (rule Q1 in protocol.md).
    private readonly List<ValuesAttempt> late = [];
    private readonly SourceTimeouts timeouts = new(node);
    private readonly List<ColdValue> urgent = [];
    private ValueScan? scan;
    private Instant nextPass;
    private Instant nextUrgentRequest;
    private Instant? failingSince;
    private int passes;
    private int nextSource;
    private int nextUrgentSource;

    // Consecutive passes in which every request got a response without any value. Each pass rotates the learner asked for a value.
    private int failedPasses;
    private bool isPassFailing;
    private long missingCount;
    private long repairedCount;

    /// <summary>
    /// Whether every running learner has reported that it lacks the missing values too. Requests continue at a lower rate.
    /// </summary>
    public bool IsUnrecoverable { get; private set; }

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Starts over after the store was replaced.</summary>
    public void Restart()
    {
        scan = null;
        ResetFailures();
    }

    /// <summary>Requests these values ahead of the background scan, because a read or a batch waits for them.</summary>
    public void Prioritize(IEnumerable<ColdValue> values) => urgent.AddRange(values.Take(UrgentMax - urgent.Count));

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
            isPassFailing = false;
        }

        if (Values.MissingCount > missingCount)
        {
            ResetFailures();
        }

        missingCount = Values.MissingCount;
        Request();
        CheckUnrecoverable();
    }

    /// <returns>Whether at least one value was repaired.</returns>
    public bool OnResponse(ValuesResponse response)
    {
        var request = requested.GetValueOrDefault(response.Nonce) ?? late.Find(attempt => attempt.Nonce == response.Nonce);
        if (request is null)
        {
            return false;
        }

        requested.Remove(request.Nonce);
        late.Remove(request);
        timeouts.OnResponse(request.Source);
        var before = repairedCount;
        foreach (var (name, bytes) in request.Names.Zip(response.Values))
        {
            if (Values.Find(name)?.Cold is { IsMissing: true } missing && missing.Place.Matches(bytes.Span))
            {
                // Copied, because it is a slice of a whole frame.
                Values.Place(name, bytes.ToArray());
                repairedCount++;
            }
        }

        if (repairedCount > before)
        {
            ResetFailures();
        }

        return repairedCount > before;
    }

    /// <summary>Sends requests, up to the limit of requests in flight.</summary>
    public void Request()
    {
        if (Values.MissingCount == 0 || !writer.HasBackgroundCapacity
            || node.Context.OthersWith(Role.Learner) is not { Count: > 0 } sources)
        {
            return;
        }

        if (urgent.Count > 0 && node.Now.HasReached(nextUrgentRequest) && requested.Count <= node.Options.ChunksInFlightMax)
        {
            var bytesLeft = (long)node.Options.ChunkBytesMax;
            var first = urgent.TakeWhile((it, index) => (bytesLeft -= it.Name.Key.Length + it.Place.Length) >= 0 || index == 0);
            Send(sources[nextUrgentSource++ % sources.Count], [.. first.Select(value => value.Name)]);
            urgent.Clear();
            nextUrgentRequest = node.Now.Plus(1);
        }

        if (scan is null or { IsOver: true } && requested.Count == 0 && node.Now.HasReached(nextPass))
        {
            failedPasses = scan is not null && isPassFailing ? failedPasses + 1 : 0;
            scan = Values.Scan((_, _, isMissing) => isMissing);
            isPassFailing = true;
            nextSource = ++passes;
            nextPass = node.Now.Plus((IsUnrecoverable ? 20L : 1L) * node.Options.ResendMilliseconds);
        }

        while (scan is { IsOver: false } && requested.Count < node.Options.ChunksInFlightMax && writer.HasBackgroundCapacity
            && scan.Next(node.Options.ChunkBytesMax) is { Count: > 0 } found)
        {
            writer.UseBackgroundStep();
            Send(sources[nextSource++ % sources.Count], [.. found.Select(value => value.Name)]);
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

    private void ResetFailures()
    {
        IsUnrecoverable = false;
        failedPasses = 0;
        isPassFailing = false;
        failingSince = null;
    }

    private void CheckUnrecoverable()
    {
        failingSince ??= node.Now;
        var wasUnrecoverable = IsUnrecoverable;
        IsUnrecoverable = failedPasses >= node.Context.OthersWith(Role.Learner).Count
            && node.Now.Since(failingSince.Value) >= node.Options.ChunkTimeoutMilliseconds;
        if (IsUnrecoverable && !wasUnrecoverable)
        {
            var first = Values.Scan((_, _, isMissing) => isMissing);
            var names = new List<ValueName>();
            while (!first.IsOver && names.Count < Math.Min(NamesShownMax, missingCount))
            {
                names.AddRange(first.Next(bytesMax: 1).Select(value => value.Name));
            }

            node.Report(new ValuesLost(missingCount, names));
        }
    }

    private void Complete()
    {
        if (missingCount > 0 || repairedCount > 0)
        {
            node.Report(new ValuesComplete(repairedCount));
            missingCount = 0;
            repairedCount = 0;
            requested.Clear();
            late.Clear();
            urgent.Clear();
            Restart();
        }
    }

    private sealed record ValuesAttempt(ulong Nonce, NodeId Source, IReadOnlyList<ValueName> Names, Instant DueAt);
}
