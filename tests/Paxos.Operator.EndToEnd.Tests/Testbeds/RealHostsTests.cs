namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>Gives each test a namespace on real hosts, which it shares with the tests of other classes.</summary>
[Trait("Suite", "hosts")]
public abstract class RealHostsTests : TestbedTests
{
    /// <summary>For tests with <see cref="LocalFactAttribute"/>.</summary>
    private protected HostsTestbed Hosts => (HostsTestbed)Testbed;

    private protected override async Task<Testbed> StartOwnAsync() => await HostsTestbed.StartAsync(this is ExclusiveHostsTests);
}

/// <summary>For tests that drain, add or lose hosts. They run one at a time, after all others.</summary>
[Collection(nameof(ExclusiveHosts))]
public abstract class ExclusiveHostsTests : RealHostsTests;

[CollectionDefinition(nameof(ExclusiveHosts), DisableParallelization = true)]
public sealed class ExclusiveHosts;
