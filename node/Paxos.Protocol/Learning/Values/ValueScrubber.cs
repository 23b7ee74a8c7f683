using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Slowly and continuously verifies all values on disk, so that damage is repaired while another learner still has a copy. If all values
/// fit into the cache, the first pass instead warms it with the keys' current values, at full speed.
/// </summary>
internal sealed class ValueScrubber(BaseNode node, AppliedState state, ValueReads reads)
{
    private const int StepBytes = 512 << 10;

    private ValueScan? scan;
    private bool isWarming;
    private bool isWarm;
    private bool isReading;
    private double credit;
    private Instant? creditedAt;

    private StoreValues Values => state.Machine.Store.Values;

    /// <summary>Abandons the current pass after the store was replaced.</summary>
    public void Restart()
    {
        scan = null;
        isWarm = false;
    }

    public void Tick(long cacheBytes)
    {
        credit += (double)Values.Bytes * node.Now.Since(creditedAt ?? node.Now) / node.Options.Values.ScrubMilliseconds;
        credit = Math.Min(credit, 2 * StepBytes);
        creditedAt = node.Now;
        isWarm |= isWarming && scan is { IsOver: true };
        var warms = !isWarm && Values.HasCold && Values.Bytes <= cacheBytes;
        if (scan is not { IsOver: false } || warms != isWarming)
        {
            scan = Values.Scan((address, isCached, isMissing) => address != 0 && !isMissing && !(warms && isCached));
            isWarming = warms;
        }

        Step();
    }

    private void Step()
    {
        if (isReading || scan is not { IsOver: false } || (!isWarming && credit < Math.Min(StepBytes, Values.Bytes / 16)))
        {
            return;
        }

        var wanted = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var (name, value) in scan.Next(isWarming ? StepBytes : (long)credit))
        {
            credit -= isWarming ? 0 : value.Length;
            if ((!isWarming || Values.IsNewest(name)) && Values.FindWritten(name) is { } place)
            {
                wanted.Add((name, place));
            }
        }

        isReading = wanted.Count > 0;
        if (isReading)
        {
            reads.Read(wanted, values =>
            {
                isReading = false;
                foreach (var ((name, _), bytes) in wanted.Zip(values).Where(it => isWarming && it.Second is not null))
                {
                    Values.Cache(name, bytes!);
                }

                Step();
            });
        }
    }
}
