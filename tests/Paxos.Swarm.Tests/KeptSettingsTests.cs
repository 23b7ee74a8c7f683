namespace Paxos.Swarm.Tests;

public sealed class KeptSettingsTests
{
    [Theory]
    [InlineData(3, 5, false)]
    [InlineData(5, 3, false)]
    [InlineData(1, 3, true)]
    [InlineData(3, 7, true)]
    public void A_node_restarts_only_if_all_acceptors_of_its_list_may_fail(int before, int after, bool restarts)
    {
        var running = DockerServiceSpec.FromPlan(AcceptorOf(before));

        var differences = ServiceComparison.Compare(AcceptorOf(after).Keep(running), running);

        Assert.Equal(restarts ? ["PAXOS_ACCEPTORS"] : Array.Empty<string>(), differences.Select(difference => difference.Field));
    }

    [Fact]
    public void An_acceptor_that_restarts_anyway_gets_the_present_list_and_keeps_its_volume_and_join_only()
    {
        var running = DockerServiceSpec.FromPlan(AcceptorOf(5).AsJoining().OnNewVolume(3) with { EndpointMode = "vip" });

        var differences = ServiceComparison.Compare(AcceptorOf(3).Keep(running), running);

        Assert.Equal(["EndpointSpec.Mode", "PAXOS_ACCEPTORS"], differences.Select(difference => difference.Field));
    }

    private static ServicePlan AcceptorOf(int count)
    {
        var cluster = new StackCase("documented").Read();
        var spec = cluster.Spec with { Acceptors = cluster.Spec.Acceptors with { Replicas = count } };
        return StackGenerator.Generate(cluster with { Spec = spec }).Services.Single(plan => plan.Name == "acceptor1");
    }
}
