using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>Gives each test a testbed. The tests of a class run one after another, and classes beside each other.</summary>
public abstract class RealHostsTests : IAsyncLifetime
{
    private protected Testbed Testbed { get; private set; } = null!;

    /// <summary>For tests with <see cref="LocalFactAttribute"/>.</summary>
    private protected HostsTestbed Hosts => (HostsTestbed)Testbed;

    private protected NodeVersions Versions => Testbed.Versions;

    /// <inheritdoc/>
    public async Task InitializeAsync() => Testbed = await Testbed.StartAsync(isExclusive: this is ExclusiveHostsTests);

    /// <inheritdoc/>
    public async Task DisposeAsync()
    {
        // Also called when the start has failed.
        await using var testbed = Testbed;
    }

    /// <summary>Runs paxosctl with nothing but what a user's Secret has.</summary>
    private protected async Task<string> CallAsync(Dictionary<string, string> secret, params string[] command)
    {
        var (code, text) = await TryCallAsync(secret, command);
        Assert.True(code == 0, text);
        return text.Trim();
    }

    /// <summary>Waits until the Secret's address leads to a primary. A standby refuses the deletion, and it makes no revision.</summary>
    private protected Task UntilWritableAsync(TestCluster primary, Dictionary<string, string> secret) => primary.EventuallyAsync(
        $"{secret["host"]} accepts writes", async () => (await TryCallAsync(secret, "del", "absent")).Code == 0);

    private protected async Task<(int Code, string Text)> TryCallAsync(Dictionary<string, string> secret, params string[] command)
    {
        var authority = Path.Combine(RealHosts.Folder, Hosts.Namespace, "ca.crt");
        await File.WriteAllTextAsync(authority, secret["ca.crt"]);
        return await Shell.TryAsync(await Programs.PaxosctlAsync(), [
            "--endpoints", $"https://{secret["host"]}:{secret["port"]}", "--cacert", authority,
            "--user", $"{secret["username"]}:{secret["password"]}", "--timeout", "60s", .. command]);
    }
}

/// <summary>For tests that drain, add or lose hosts. They run one at a time, after all others.</summary>
[Trait("Hosts", "exclusive")]
[Collection(nameof(ExclusiveHosts))]
public abstract class ExclusiveHostsTests : RealHostsTests;

[CollectionDefinition(nameof(ExclusiveHosts), DisableParallelization = true)]
public sealed class ExclusiveHosts;
