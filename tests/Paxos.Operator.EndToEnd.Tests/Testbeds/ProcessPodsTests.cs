namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>Gives each test pods that are processes. New tests derive from <see cref="RealHostsTests"/>.</summary>
[Trait("Hosts", "none")]
public abstract class ProcessPodsTests : IAsyncLifetime
{
    private protected LocalTestbed Testbed { get; private set; } = null!;

    private protected NodeVersions Versions => Testbed.Versions;

    /// <inheritdoc/>
    public async Task InitializeAsync() => Testbed = await LocalTestbed.StartAsync();

    /// <inheritdoc/>
    public async Task DisposeAsync()
    {
        // Also called when the start has failed.
        await using var testbed = Testbed;
    }
}
