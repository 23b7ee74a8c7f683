using Paxos.Cli.Bench;

namespace Paxos.Bench.Rounds;

/// <summary>One thing that is asked of every system.</summary>
/// <param name="Workload">What.</param>
/// <param name="Workers">How many requests are under way at once.</param>
internal readonly record struct Run(BenchWorkload Workload, int Workers)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Workload.ToString().ToLowerInvariant()}, {Workers} worker{(Workers == 1 ? "" : "s")}";
}
