using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store.Engine;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Fetches missing large values from other learners, by key and revision, and writes them to local value files: damaged values, and those
/// that a fetched snapshot only references. The learner keeps applying the log, so a value that the others have compacted soon becomes
/// unnecessary here too.
/// </summary>
internal sealed class ValueRepair(ServingNode node, AppliedState state, ValueWriter writer)
{
    private const int NamesShownMax = 20;
    private const int UrgentValuesMax = 256;
    private const int TimedOutRequestsMax = 16;

    private readonly SortedDictionary<ulong, FetchAttempt> inFlight = [];

    // Requests that timed out. Their responses are still accepted (rule Q1 in protocol.md).
    private readonly List<FetchAttempt> timedOut = [];
    private readonly SourceTimeouts timeouts = new(node);
    private readonly List<ColdValue> urgentValues = [];
    private ValueScan? scan;
    private Instant nextPassAt;
    private Instant nextUrgentRequest;
    private Instant? failingSince;
    private int passCount;
    private int nextSource;
    private int nextUrgentSource;

    // A pass is one scan over all missing values; each pass asks a different learner for a given value. This counts the consecutive passes
    // in which every request got a response, but no value.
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
    public void Prioritize(IEnumerable<ColdValue> values) => urgentValues.AddRange(values.Take(UrgentValuesMax - urgentValues.Count));

    public void Tick()
    {
        if (Values.MissingCount == 0)
        {
            Complete();
            return;
        }

        foreach (var attempt in inFlight.Values.Where(attempt => timeouts.HasPassed(attempt.Source, attempt.Deadline)).ToList())
        {
            inFlight.Remove(attempt.Nonce);
            timedOut.Add(attempt);
            timedOut.RemoveRange(0, Math.Max(0, timedOut.Count - TimedOutRequestsMax));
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
        var request = inFlight.GetValueOrDefault(response.Nonce) ?? timedOut.Find(attempt => attempt.Nonce == response.Nonce);
        if (request is null)
        {
            return false;
        }

        inFlight.Remove(request.Nonce);
        timedOut.Remove(request);
        timeouts.OnResponse(request.Source);
        var repairedBefore = repairedCount;
        foreach (var (name, bytes) in request.Names.Zip(response.Values))
        {
            // Cold describes a value that is not in memory. Accept the bytes only if they match its recorded length and checksum.
            if (Values.Find(name)?.Cold is { IsMissing: true } missing && missing.Place.Matches(bytes.Span))
            {
                // Append the value to a value file. Copy it, or it would keep the whole network buffer alive.
                Values.Place(name, bytes.ToArray());
                repairedCount++;
            }
        }

        if (repairedCount > repairedBefore)
        {
            ResetFailures();
        }

        return repairedCount > repairedBefore;
    }

    /// <summary>Sends requests, up to the limit of requests in flight.</summary>
    public void Request()
    {
        if (Values.MissingCount == 0 || !writer.HasBackgroundCapacity
            || node.Context.OthersWith(Role.Learner) is not { Count: > 0 } sources)
        {
            return;
        }

        urgentValues.RemoveAll(value => IsArriving(value.Name));
        if (urgentValues.Count > 0 && node.Now.HasReached(nextUrgentRequest) && inFlight.Count <= node.Options.ChunksInFlightMax)
        {
            var bytesLeft = (long)node.Options.ChunkBytesMax;
            var firstChunk = urgentValues.TakeWhile((it, index) => (bytesLeft -= it.Name.Key.Length + it.Place.Length) >= 0 || index == 0);
            Send(sources[nextUrgentSource++ % sources.Count], [.. firstChunk.Select(value => value.Name)]);
            urgentValues.Clear();
            nextUrgentRequest = node.Now.Plus(1);
        }

        if (scan is null or { IsOver: true } && inFlight.Count == 0 && node.Now.HasReached(nextPassAt))
        {
            failedPasses = scan is not null && isPassFailing ? failedPasses + 1 : 0;
            scan = Values.Scan((_, _, isMissing) => isMissing);
            isPassFailing = true;
            nextSource = ++passCount;
            nextPassAt = node.Now.Plus((IsUnrecoverable ? 20L : 1L) * node.Options.ResendMilliseconds);
        }

        while (scan is { IsOver: false } && inFlight.Count < node.Options.ChunksInFlightMax && writer.HasBackgroundCapacity
            && scan.Next(node.Options.ChunkBytesMax) is { Count: > 0 } found)
        {
            writer.UseBackgroundStep();
            Send(sources[nextSource++ % sources.Count], [.. found.Select(value => value.Name)]);
        }
    }

    private bool IsArriving(ValueName name) => inFlight.Values.Any(attempt => node.Context.Links.DelayFrom(attempt.Source.Name) > 0
        && attempt.Names.Any(asked => asked.Revision == name.Revision && asked.Key.Span.SequenceEqual(name.Key.Span)));

    private void Send(NodeId source, IReadOnlyList<ValueName> names)
    {
        var nonce = node.Random.NextBits();
        var deadline = node.Now.Plus(timeouts.Stretch(source, node.Options.ChunkTimeoutMilliseconds));
        inFlight[nonce] = new FetchAttempt(nonce, source, names, deadline);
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
        var others = node.Context.OthersWith(Role.Learner);
        IsUnrecoverable = failedPasses >= others.Count
            && node.Now.Since(failingSince.Value) >= node.Options.ChunkTimeoutMilliseconds
            && (wasUnrecoverable || !others.Any(IsAhead));
        if (IsUnrecoverable && !wasUnrecoverable)
        {
            var missingScan = Values.Scan((_, _, isMissing) => isMissing);
            var names = new List<ValueName>();
            while (!missingScan.IsOver && names.Count < Math.Min(NamesShownMax, missingCount))
            {
                names.AddRange(missingScan.Next(bytesMax: 1).Select(value => value.Name));
            }

            node.Report(new ValuesLost(missingCount, names));
        }
    }

    // Such a learner may lack a value only because it has applied a compaction that this one has not reached.
    private bool IsAhead(NodeId other) => node.Membership.Find(other.Name)?.Hints.Applied > state.AppliedTo;

    private void Complete()
    {
        if (missingCount > 0 || repairedCount > 0)
        {
            node.Report(new ValuesComplete(repairedCount));
            missingCount = 0;
            repairedCount = 0;
            inFlight.Clear();
            timedOut.Clear();
            urgentValues.Clear();
            Restart();
        }
    }

    private sealed record FetchAttempt(ulong Nonce, NodeId Source, IReadOnlyList<ValueName> Names, Instant Deadline);
}
