using Paxos.Bench.Systems;

namespace Paxos.Bench.Rounds;

/// <summary>What sends the requests by which systems are compared.</summary>
internal interface IRequestClient
{
    /// <summary>Writes the keys that gets read.</summary>
    public Task FillAsync(ISystem system);

    /// <summary>Measures for about <paramref name="seconds"/>.</summary>
    public Task<Sample> RunAsync(ISystem system, Run run, int seconds);
}
