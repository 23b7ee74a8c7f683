using Paxos.Processes.Browsing;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>One browser for the tests of a class.</summary>
#pragma warning disable CA1001 // xunit disposes it by IAsyncLifetime.
public sealed class BrowserFixture : IAsyncLifetime
#pragma warning restore CA1001
{
    private readonly ChromiumBrowser browser = new();

    public Task InitializeAsync() => browser.StartAsync();

    public Task DisposeAsync() => browser.DisposeAsync().AsTask();

    internal Task<ChromiumPage> OpenAsync() => browser.OpenAsync();
}
