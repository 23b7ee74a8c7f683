using Paxos.Primitives;
using Paxos.Store.Engine;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Slowly and continuously verifies all values on disk, so that damage is repaired while another learner still has a copy. If all values
/// fit into the cache, the first pass instead warms it with the keys' current values, at full speed.
/// </summary>
internal sealed class ValueScrubber(ServingNode node, AppliedState state, ValueReads reads)
{
    private const int StepBytes = 512 << 10;

    private ValueScan? scan;
    private bool isWarming;
    private bool isWarm;
    private bool isReading;
    private double budgetBytes;
    private Instant? budgetUpdatedAt;

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Abandons the current pass after the store was replaced.</summary>
    public void Restart()
    {
        scan = null;
        isWarm = false;
    }

    public void Tick(long cacheBytes)
    {
        // A token bucket, filled at the rate that reads all values once per scrub interval.
        budgetBytes += (double)Values.Bytes * node.Now.Since(budgetUpdatedAt ?? node.Now) / node.Options.Values.ScrubMilliseconds;
        budgetBytes = Math.Min(budgetBytes, 2 * StepBytes);
        budgetUpdatedAt = node.Now;
        isWarm |= isWarming && scan is { IsOver: true };

        // Address 0 means that a value is not in a file yet.
        var shouldWarm = !isWarm && Values.HasUncached && Values.Bytes <= cacheBytes;
        if (scan is not { IsOver: false } || shouldWarm != isWarming)
        {
            scan = Values.Scan((address, isCached, isMissing) => address != 0 && !isMissing && !(shouldWarm && isCached));
            isWarming = shouldWarm;
        }

        Step();
    }

    private void Step()
    {
        if (isReading || scan is not { IsOver: false } || (!isWarming && budgetBytes < Math.Min(StepBytes, Values.Bytes / 16)))
        {
            return;
        }

        var toRead = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var (name, value) in scan.Next(isWarming ? StepBytes : (long)budgetBytes))
        {
            budgetBytes -= isWarming ? 0 : value.Length;
            if ((!isWarming || Values.IsNewest(name)) && Values.FindWritten(name) is { } fileLocation)
            {
                toRead.Add((name, fileLocation));
            }
        }

        isReading = toRead.Count > 0;
        if (isReading)
        {
            // The read itself verifies each value. It marks a damaged value for repair, and returns null for it.
            reads.Read(toRead, values =>
            {
                isReading = false;
                foreach (var ((name, _), bytes) in toRead.Zip(values).Where(it => isWarming && it.Second is not null))
                {
                    Values.Cache(name, bytes!);
                }

                Step();
            });
        }
    }
}
