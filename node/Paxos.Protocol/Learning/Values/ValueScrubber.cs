using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Reads all values from their files, again and again and slowly, so that damage is mended while another learner still has the value.
/// Where the cache holds all values, a first pass reads the keys' present ones at full speed instead, and they stay.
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

    /// <summary>Gives up the pass, which belongs to another store.</summary>
    public void Restart() => (scan, isWarm) = (null, false);

    public void Tick(long cacheBytes)
    {
        credit += (double)Values.Bytes * node.Now.Since(creditedAt ?? node.Now) / node.Options.Values.ScrubMilliseconds;
        (credit, creditedAt) = (Math.Min(credit, 2 * StepBytes), node.Now);
        isWarm |= isWarming && scan is { IsOver: true };
        var warms = !isWarm && Values.HasCold && Values.Bytes <= cacheBytes;
        if (scan is not { IsOver: false } || warms != isWarming)
        {
            (scan, isWarming) = (Values.Scan((address, isCached, isMissing) => address != 0 && !isMissing && !(warms && isCached)), warms);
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
