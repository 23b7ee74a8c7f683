namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>A testbed for the tests of one class, one after another; classes run beside each other.</summary>
public sealed class TestbedFixture : IAsyncLifetime
{
    /// <summary>Names of pods that one class's tests may use: a network is made for each.</summary>
    private const int PodsMax = 48;

    /// <summary>The testbed; null where there can be none.</summary>
    internal Testbed? Testbed { get; private set; }

    /// <inheritdoc/>
    public async Task InitializeAsync() => Testbed = await Testbed.StartAsync(PodsMax);

    /// <inheritdoc/>
    public async Task DisposeAsync()
    {
        if (Testbed is not null)
        {
            await Testbed.DisposeAsync();
        }
    }
}
