namespace Paxos.Swarm.Tests;

public sealed class VersionSettingsTests
{
    // Else the deployment of the resource with the new version would restart every node once more.
    [Theory]
    [InlineData("0.1.0", "0.2.0")]
    [InlineData("0.2.0", "0.1.0")]
    [InlineData("0.1.0", "0.1.1")]
    public void An_upgraded_node_has_the_variables_that_a_resource_with_that_version_gives(string before, string after)
    {
        var variables = Variables(before);

        var (added, removed) = VersionSettings.Change(after, variables);

        Assert.Equal(
            Variables(after).Order(StringComparer.Ordinal),
            variables.Except(removed).Concat(added.Select(variable => variable.Split('=')[0])).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Only_a_version_that_cannot_change_acceptors_loses_the_settings_for_it()
    {
        string[] variables =
        [
            "PAXOS_JOIN_ONLY", "PAXOS_REPLACE_AFTER_SECONDS", "PAXOS_WATCH_PROGRESS_NOTIFY_INTERVAL", "PAXOS_MAX_TXN_OPS",
            "PAXOS_MAX_REQUEST_BYTES",
        ];

        Assert.Equal(variables, VersionSettings.Change("0.2.0", variables).Removed);
        Assert.Empty(VersionSettings.Change("0.3.1", variables).Removed);
    }

    [Fact]
    public void A_downgrade_removes_the_preferred_leaders()
    {
        string[] variables = ["PAXOS_PREFERRED_LEADERS"];

        Assert.Equal(variables, VersionSettings.Change("0.5.0", variables).Removed);
        Assert.Empty(VersionSettings.Change("0.6.0", variables).Removed);
    }

    private static string[] Variables(string version)
    {
        var cluster = new StackCase("documented").Read();
        var stack = StackGenerator.Generate(cluster with { Spec = cluster.Spec with { Version = version } });
        return [.. stack.Services.Single(service => service.Name == "acceptor1").Environment.Keys];
    }
}
