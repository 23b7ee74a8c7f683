using System.Collections.Concurrent;
using PuppeteerSharp;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>What the tests of several pages ask of a tab.</summary>
internal static class BrowserPages
{
    /// <summary>Collects the console's errors and warnings, and uncaught exceptions, from now on.</summary>
    public static IReadOnlyCollection<string> RecordComplaints(this IPage page)
    {
        var complaints = new ConcurrentQueue<string>();
        page.PageError += (_, error) => complaints.Enqueue(error.Message);
        page.Console += (_, line) =>
        {
            if (line.Message.Type is ConsoleType.Error or ConsoleType.Warning or ConsoleType.Assert)
            {
                complaints.Enqueue(line.Message.Text);
            }
        };
        return complaints;
    }

    /// <summary>Sets the window's size in pixels and the reader's colour scheme, light or dark.</summary>
    public static async Task ShowAsAsync(this IPage page, int width, int height, string scheme)
    {
        await page.SetViewportAsync(new() { Width = width, Height = height });
        await page.EmulateMediaFeaturesAsync([new() { MediaFeature = MediaFeature.PrefersColorScheme, Value = scheme }]);
    }

    public static Task<string> TextAsync(this IPage page, string selector) =>
        page.EvaluateFunctionAsync<string>("(selector) => document.querySelector(selector).textContent", selector);

    public static Task<int> CountAsync(this IPage page, string selector) =>
        page.EvaluateFunctionAsync<int>("(selector) => document.querySelectorAll(selector).length", selector);

    /// <summary>Waits until an expression holds in the page. A timeout shows the page's text.</summary>
    public static async Task WaitForAsync(this IPage page, string condition)
    {
        try
        {
            await page.WaitForExpressionAsync(
                condition, new() { PollingInterval = 20, Timeout = (int)TimeLimits.Response.TotalMilliseconds });
        }
        catch (WaitTaskTimeoutException timeout)
        {
            var text = await page.EvaluateExpressionAsync<string>("document.body.innerText.slice(0, 3000)");
            throw new TimeoutException($"Did not come to hold in the page: {condition}\n{text}", timeout);
        }
    }

    /// <summary>Saves what the window shows, or the whole page, to <c>screenshots/</c> in the test's output folder.</summary>
    public static Task SaveScreenshotAsync(this IPage page, string name, bool wholePage)
    {
        var folder = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "screenshots"));
        return page.ScreenshotAsync(Path.Combine(folder.FullName, $"{name}.png"), new() { FullPage = wholePage });
    }
}
