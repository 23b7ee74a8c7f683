namespace Paxos.Swarm.Tests;

public sealed class VersionSettingsTests
{
    // Else the deployment of the resource with the new version would restart every node once more.
    [Theory]
    [InlineData("0.8.0", "0.8.1")]
    [InlineData("0.8.0", "0.9.0")]
    [InlineData("0.9.0", "0.8.0")]
    public void An_upgraded_node_has_the_variables_that_a_resource_with_that_version_gives(string before, string after)
    {
        var variables = Variables(before);

        var (added, removed) = VersionSettings.Change(after, variables, isOpen: true);

        Assert.Equal(
            Variables(after).Order(StringComparer.Ordinal),
            variables.Except(removed).Concat(added.Select(variable => variable.Split('=')[0])).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void An_upgrade_opens_no_closed_stack_and_a_downgrade_takes_its_public_pages()
    {
        Assert.DoesNotContain("PAXOS_INSECURE=true", VersionSettings.Change("0.9.0", [], isOpen: false).Added);
        Assert.Equal(["PAXOS_PUBLIC_PAGES"], VersionSettings.Change("0.8.0", ["PAXOS_PUBLIC_PAGES"], isOpen: false).Removed);
    }

    [Fact]
    public void An_upgrade_gives_a_disk_its_stamp_and_a_downgrade_takes_it()
    {
        var plan = Plan("0.8.0") with { Recovery = 7, Volume = "acceptor1-recovery7-epoch2" };
        var upgraded = plan with { Image = Plan("0.9.0").Image, Choice = 9 };

        Assert.Equal(["--env-add", "PAXOS_VOLUME_STAMP=acceptor1-recovery7-epoch2@7.2"], Options(plan, "0.9.0", choice: null).Take(2));
        Assert.Contains($"PAXOS_VOLUME_STAMP={upgraded.Stamp}", Options(plan, "0.9.0", choice: 9));
        Assert.Equal(["--env-rm", "PAXOS_VOLUME_STAMP", "--mount-rm", "/stamps"], Options(upgraded, "0.8.0", choice: 9));
        Assert.Empty(Options(upgraded, "0.9.1", choice: 9).Concat(Options(plan, "latest", choice: 9)));

        static IReadOnlyList<string> Options(ServicePlan running, string version, long? choice) =>
            StampVolume.ListUpgradeOptions(running.Cluster, DockerServiceSpec.FromPlan(running), version, choice);
    }

    private static string[] Variables(string version) => [.. Plan(version).Environment.Keys];

    private static ServicePlan Plan(string version)
    {
        var cluster = new StackCase("documented").Read();
        var spec = cluster.Spec with { Version = version, Page = new() };
        var stack = StackGenerator.Generate(cluster with { Spec = spec, Status = new() { Defaults = "0.1" } });
        return stack.Services.Single(service => service.Name == "acceptor1");
    }
}
