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

/// <summary>A client of etcd's API, which the command line chooses.</summary>
internal interface ILoadClient : IRequestClient
{
    /// <summary>What the tables call it.</summary>
    public string Name { get; }

    /// <summary>Puts each of so many keys in turn, with <see cref="Load.Writers"/> workers.</summary>
    /// <returns>Puts a second.</returns>
    public Task<double> PutAsync(ISystem system, int puts, int keys);
}
