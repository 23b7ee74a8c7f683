using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;

namespace Paxos.Swarm.Rollout;

/// <summary>What a rollout gets from the program that runs it.</summary>
/// <param name="ReadVariable">Returns the value of an environment variable; null if it is not set.</param>
/// <param name="Endpoints">They are asked where there is no way to the stack's own nodes, and may belong to another cluster.</param>
public sealed record RolloutContext(IReporter Reporter, Func<string, string?> ReadVariable, IReadOnlyList<Endpoint> Endpoints);
