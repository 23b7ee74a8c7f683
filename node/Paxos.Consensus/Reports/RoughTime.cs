namespace Paxos.Consensus.Reports;

/// <summary>A duration that is rounded down coarsely, so that it rarely changes: every node receives and logs each change.</summary>
public readonly record struct RoughTime
{
    private static readonly long[] Steps = [1, 2, 5, 10, 20, 30, 50, 100, 1_000];

    public RoughTime(long seconds)
    {
        var unit = UnitOf(seconds).Seconds;
        Seconds = unit * Steps.LastOrDefault(step => step <= seconds / unit);
    }

    public long Seconds { get; }

    public static RoughTime Of(TimeSpan time) => new((long)time.TotalSeconds);

    /// <summary>Such as <c>20 min</c>.</summary>
    public override string ToString() => $"{Seconds / UnitOf(Seconds).Seconds} {UnitOf(Seconds).Name}";

    private static (string Name, long Seconds) UnitOf(long seconds) => seconds switch
    {
        < 60 => ("s", 1),
        < 3_600 => ("min", 60),
        _ => ("h", 3_600),
    };
}
