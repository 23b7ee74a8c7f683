using System.Diagnostics;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>Measures the longest time without a success, from its creation until now.</summary>
internal sealed class GapClock
{
    private readonly Lock gate = new();
    private readonly Stopwatch sinceLast = Stopwatch.StartNew();
    private TimeSpan longest;

    public TimeSpan Longest
    {
        get
        {
            lock (gate)
            {
                return sinceLast.Elapsed > longest ? sinceLast.Elapsed : longest;
            }
        }
    }

    public void Note()
    {
        lock (gate)
        {
            longest = Longest;
            sinceLast.Restart();
        }
    }
}
