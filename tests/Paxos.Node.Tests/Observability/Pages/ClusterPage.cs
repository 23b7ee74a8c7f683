using System.Text.Json;
using Paxos.Processes;
using PuppeteerSharp;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>The cluster's page in a tab, as its reader uses it.</summary>
internal sealed class ClusterPage(IPage tab) : IAsyncDisposable
{
    private static readonly Lazy<Task<string>> Axe = new(async () =>
    {
        await Command.RunAsync(Repository.Root, "bash", "-c", "source tests/Shared/npm.sh && install_npm_packages tests/checks");
        return await File.ReadAllTextAsync(Path.Combine(Repository.Root, "tests/checks/node_modules/axe-core/axe.min.js"));
    });

    private readonly IReadOnlyCollection<string> complaints = tab.RecordComplaints();

    public IPage Tab => tab;

    public static async Task<ClusterPage> OpenAsync(BrowserFixture browser, ClusterNode node)
    {
        var page = new ClusterPage(await browser.OpenAsync());
        await page.Tab.ShowAsAsync(1280, 800, "light");
        await page.Tab.GoToAsync($"http://127.0.0.1:{node.WebPort}/");
        await page.UntilShownAsync("#seen", node.Name);
        return page;
    }

    public Task UntilShownAsync(string selector, string text) => tab.WaitForAsync(Find(selector, text));

    public Task GoAsync(string filters) => tab.EvaluateExpressionAsync($"location.hash = {Quote(filters)}");

    public async Task ClickAsync(string selector, string text)
    {
        await UntilShownAsync(selector, text);
        await tab.EvaluateExpressionAsync($"{Find(selector, text)}.click()");
    }

    public async Task ScrollAndClickAsync(string selector, string text)
    {
        await UntilShownAsync(selector, text);
        await tab.EvaluateExpressionAsync($"{Find(selector, text)}.scrollIntoView({{ block: 'center' }})");
        await ClickAsync(selector, text);
    }

    /// <summary>Waits until the element is in the window, and nothing covers its beginning.</summary>
    public Task UntilInViewAsync(string selector, string text) => tab.WaitForAsync(
        "((it, box = it?.getBoundingClientRect()) => it?.contains(document.elementFromPoint(box.x + 8, box.y + 8)))"
        + $"({Find(selector, text)})");

    public Task<string[]> TextsAsync(string selector) =>
        tab.EvaluateFunctionAsync<string[]>("(selector) => [...document.querySelectorAll(selector)].map((it) => it.textContent)", selector);

    public async Task FillAsync(string selector, string text)
    {
        await tab.EvaluateExpressionAsync($"document.querySelector({Quote(selector)}).select()");
        await tab.Keyboard.SendCharacterAsync(text);
    }

    /// <summary>At a phone's and a desk's width, light and dark: it fits, and axe-core finds nothing. It saves a picture of each.</summary>
    public async Task AssertUsableAsync(string name)
    {
        await tab.EvaluateExpressionAsync($"{await Axe.Value}; 0");
        (int, string)[] views = TestRun.IsLong
            ? [(390, "dark"), (390, "light"), (1280, "dark"), (1280, "light")]
            : [(390, "dark"), (1280, "light")];
        foreach (var (width, scheme) in views)
        {
            await tab.ShowAsAsync(width, width < 1_000 ? 844 : 900, scheme);
            await tab.EvaluateExpressionAsync("new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))");
            await tab.SaveScreenshotAsync($"{name}-{width}-{scheme}", wholePage: false);
            var found = await tab.EvaluateExpressionAsync<string>(
                "axe.run().then((all) => all.violations.map((it) => `${it.id}: ${it.nodes[0].html}`).join())");
            Assert.True(found.Length == 0, $"{name}, {width} px, {scheme}: {found}");
            Assert.InRange(await tab.EvaluateExpressionAsync<int>("document.documentElement.scrollWidth"), 1, width);
        }

        // A request that fails is reported by the browser, and the page says so itself.
        Assert.All(complaints, complaint => Assert.StartsWith("Failed to load resource", complaint, StringComparison.Ordinal));
    }

    public ValueTask DisposeAsync() => tab.DisposeAsync();

    private static string Find(string selector, string text) =>
        $"[...document.querySelectorAll({Quote(selector)})].find((it) => it.textContent.includes({Quote(text)}))";

    private static string Quote(string text) => JsonSerializer.Serialize(text);
}
