namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>Gives each test a testbed. The tests of a class run one after another, and classes beside each other.</summary>
public abstract class TestbedTests : IAsyncLifetime
{
    private protected Testbed Testbed { get; private set; } = null!;

    /// <summary>For tests with <see cref="LocalFactAttribute"/>.</summary>
    private protected LocalTestbed Local => (LocalTestbed)Testbed;

    private protected NodeVersions Versions => Testbed.Versions;

    /// <inheritdoc/>
    public async Task InitializeAsync() => Testbed = await (Testbed.IsGiven ? Testbed.StartGivenAsync() : StartOwnAsync());

    /// <inheritdoc/>
    public async Task DisposeAsync()
    {
        // Also called when the start has failed.
        await using var testbed = Testbed;
    }

    private protected virtual async Task<Testbed> StartOwnAsync() => await LocalTestbed.StartAsync();
}
