using Paxos.Operator.Api.Validation;

namespace Paxos.Swarm;

/// <summary>A PaxosCluster as a stack, with one service for each node. <see cref="ComposeFile"/> writes it down.</summary>
/// <param name="Cluster">The resource's name, which is also the stack's.</param>
/// <param name="Services">None where Swarm cannot do what the resource asks for; the findings then have errors.</param>
/// <param name="NetworkOptions">Every option that the stack's network can have; null where the resource does not want it.</param>
/// <param name="Findings">Errors, and warnings about fields that have no effect in Swarm.</param>
internal sealed record StackPlan(
    string Cluster,
    IReadOnlyList<ServicePlan> Services,
    IReadOnlyList<(string Name, string? Value)> NetworkOptions,
    IReadOnlyList<Finding> Findings)
{
    /// <summary>The first engine that can check a new container more often than one that runs already.</summary>
    private const int StartIntervalEngine = 27;

    /// <summary>Adapts the stack to the engine that is going to run it.</summary>
    /// <param name="loggingDriver">The engine's default driver.</param>
    public StackPlan AdaptTo(string loggingDriver, int engineMajor) => this with
    {
        Services =
        [
            .. Services.Select(service => service with
            {
                LimitsLog = loggingDriver == ComposeFile.LogDriver,
                HealthCheck = engineMajor < StartIntervalEngine
                    ? service.HealthCheck
                    : new LivenessCheck(TimeSpan.FromSeconds(30), StartInterval: TimeSpan.FromSeconds(1)),
            }),
        ],
    };
}
