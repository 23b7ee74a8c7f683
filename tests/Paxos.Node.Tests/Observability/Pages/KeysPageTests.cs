using Paxos.Node.Tests.Processes;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>Keys, their differences and their sizes on the page of a real node in a real browser.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class KeysPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task A_difference_is_shown_in_its_context_or_its_limit_is_named()
    {
        var half = new string('v', 20_000);
        (string Before, string After, string Where, string Shown)[] cases =
        [
            ($"{half}{half}a", $"{half}{half}b", "p", "The first 32.0 KiB are equal. The rest is not compared, and may differ."),
            ($"{half}{half}", $"{half}{half}b", "p", "The difference lies beyond them"),
            ($"a{half}{half}", $"b{half}{half}", "p", "Only the first 32.0 KiB are compared."),
            ($"{half}old{half[..900]}", $"{half}new{half[..900]}", "ins mark", "new"),
            ("""{"db":{"a":1,"b":2,"c":3,"port":1}}""", """{"db":{"a":1,"b":2,"c":3,"port":2}}""", ".kept", "\"db\": {"),
            ("""{"a":1}""", """{"a": 1}""", "ins", """{"a": 1}"""),
            ("same", "same", "p", "No difference."),
        ];
        await using var cluster = await CombinedCluster.StartAsync(1, "pageShowKeys: true");
        await using var page = await ClusterPage.OpenAsync(browser, cluster.Nodes[0]);

        foreach (var (index, (before, after, where, shown)) in cases.Index())
        {
            await cluster.Clients[0].PutAsync($"case{index}", before);
            await cluster.Clients[0].PutAsync($"case{index}", after);
            await page.GoAsync($"key=case{index}");
            await page.UntilShownAsync("#versions h3", $"case{index}");
            await page.UntilShownAsync($"#versions {where}", shown);
        }

        await page.GoAsync("key=case4");
        await page.UntilShownAsync("#versions ins", "port");
        await page.AssertUsableAsync("difference");
        await page.Tab.EvaluateExpressionAsync("document.querySelectorAll('#versions details').forEach((it) => { it.open = true; })");
        await cluster.Clients[0].PutAsync("case4", "changed meanwhile");
        await page.UntilShownAsync("#versions", "changed meanwhile");
        Assert.Equal(3, await page.Tab.CountAsync("#versions details[open]"));
    }

    [Fact]
    public async Task What_is_clicked_in_a_long_list_comes_into_view_and_sizes_follow_the_store()
    {
        const string Persian = "\u0645\u06cc\u200c\u0631\u0648\u0645";
        const string Family = "\U0001f468\u200d\U0001f469\u200d\U0001f467";
        await using var cluster = await CombinedCluster.StartAsync(1, "pageShowKeys: true");
        await Task.WhenAll(Enumerable.Range(0, 250).Select(number => cluster.Clients[0].PutAsync($"Key{number:d3}", $"value {number}")));
        await using var page = await ClusterPage.OpenAsync(browser, cluster.Nodes[0]);

        foreach (var (width, key) in new[] { (390, "Key080"), (1280, "Key090") })
        {
            await page.Tab.ShowAsAsync(width, 800, "light");
            await page.GoAsync("tab=keys");
            await page.ScrollAndClickAsync("#tree a", key);
            await page.UntilInViewAsync("#versions .value", $"value {key[^2..]}");
        }

        await page.Tab.SaveScreenshotAsync("key-far-down", wholePage: false);
        await page.ScrollAndClickAsync("#tree a", "Next keys");
        await page.UntilInViewAsync("#tree a", "Key100");
        await page.ScrollAndClickAsync("#tree a", "Next keys");
        await page.UntilInViewAsync("#tree a", "Key200");
        await page.ClickAsync("#tree a", "Previous keys");
        await page.UntilInViewAsync("#tree a", "Key100");

        await cluster.Clients[0].PutAsync($"key249 {Persian} {Family} a\u200db", "");
        await page.FillAsync("[data-filter=find]", "KEY249");
        await page.UntilShownAsync("#tree a", "Key249");
        await page.UntilShownAsync("#tree a", $@"{Persian} {Family} a\xe2\x80\x8db");

        await page.GoAsync("tab=usage");
        await page.UntilShownAsync("#sizes tr", "All smaller ones231");
        await cluster.Clients[0].PutAsync("one more", "");
        await page.UntilShownAsync("#sizes tr", "Total252");
    }
}
