using PuppeteerSharp;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>One headless Chromium for the tests of a class. It is the one on the PATH, so nothing is downloaded.</summary>
public sealed class BrowserFixture : IAsyncLifetime
{
    private static readonly string[] Names = ["chromium", "chromium-browser", "google-chrome"];

    private static readonly string[] Offline =
        ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run", "--disable-quic"];

    private IBrowser? browser;

    public async Task InitializeAsync() => browser = await Puppeteer.LaunchAsync(new()
    {
        ExecutablePath = Names.Select(name => InstalledProgram.Find(name)).FirstOrDefault(path => path is not null)
            ?? throw new FileNotFoundException($"None of {string.Join(", ", Names)} is on the PATH. Run: ./test.sh --install node"),

        // Chromium refuses to start its sandbox as root.
        Args = Environment.IsPrivilegedProcess ? [.. Offline, "--disable-gpu", "--no-sandbox"] : [.. Offline, "--disable-gpu"],
        Timeout = (int)TimeLimits.Process.TotalMilliseconds,
    });

    public async Task DisposeAsync()
    {
        // Also called when the start has failed.
        await using var started = browser;
    }

    internal Task<IPage> OpenAsync() => browser!.NewPageAsync();
}
