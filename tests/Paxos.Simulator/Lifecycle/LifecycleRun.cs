using Paxos.Simulator.Features;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Lifecycle;

/// <summary>An <see cref="Owner"/> operates up to three clusters of real roles, an etcd and an object store.</summary>
internal sealed class LifecycleRun : ISeededRun
{
    private readonly Region region;
    private readonly SimulatedDeployment deployment;
    private readonly Owner owner;

    public LifecycleRun(Scenario scenario)
    {
        region = new Region(scenario);
        deployment = new SimulatedDeployment(region);
        owner = new Owner(deployment, scenario.Features, region.Random) { TriesKnownLimits = scenario.Options.TriesKnownLimits };
    }

    public Counters Counters => field ??= Count();

    public Feature Exercised => Evidence.Of(Counters) | owner.Exercised | deployment.SideTraffic.Exercised;

    public string Layout => string.Join("; ", region.Worlds.Select(world => world.Topology.ToString()).Distinct());

    /// <summary>Here these are episodes.</summary>
    public int Operations => owner.Episodes;

    public void Run() => owner.Run((int)Math.Min(region.Random.Next(2, 4), region.Scenario.Options.OperationsMax));

    private Counters Count()
    {
        var sum = new Counters
        {
            Restores = owner.Judged.Restores,
            UsersDenied = owner.Judged.ForbiddenRequests,
            Episodes = owner.Episodes,
            AdviceFollowed = owner.Judged.Advice,
        };
        sum.Add(region.Count());
        return sum;
    }
}
