using Paxos.Simulator.Features;

namespace Paxos.Simulator.Running;

/// <summary>The run of one seed, and what it has to report afterwards.</summary>
internal interface ISeededRun
{
    /// <summary>What has happened.</summary>
    public Counters Counters { get; }

    /// <summary>The features that have had an effect.</summary>
    public Feature Exercised => Evidence.Of(Counters);

    /// <summary>Its processes, for people.</summary>
    public string Layout { get; }

    /// <summary>How many there were of what <see cref="RunOptions.OperationsMax"/> limits.</summary>
    public int Operations { get; }

    /// <summary>Runs all phases.</summary>
    /// <exception cref="ViolationException">A checker has found something.</exception>
    public void Run();
}
