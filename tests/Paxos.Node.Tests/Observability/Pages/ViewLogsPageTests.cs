using System.Globalization;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Paxos.Consensus.Reports;
using PuppeteerSharp;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>The page in a real browser. Screenshots go to <c>screenshots/</c> in the test's output folder.</summary>
[Trait("Area", "node")]
public sealed class ViewLogsPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Shown = "document.getElementById('lines').textContent";

    private const string AtEnd =
        "(({ scrollHeight, scrollTop, clientHeight }) => scrollHeight - scrollTop - clientHeight < 2)"
        + "(document.getElementById('lines'))";

    public static TheoryData<int, int, string> Windows => new()
    {
        { 360, 740, "light" },
        { 360, 740, "dark" },
        { 1280, 800, "light" },
        { 1280, 800, "dark" },
    };

    [Theory]
    [MemberData(nameof(Windows))]
    public async Task It_shows_state_and_live_lines_and_fits_its_window(int width, int height, string scheme)
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        LogSamples.Append(host);
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await page.ShowAsAsync(width, height, scheme);

        await OpenAsync(page, host);
        host.Log(LogLevel.Information, "A line that came while the page was open.");

        await page.WaitForAsync($"{Shown}.includes('came while the page was open')");
        Assert.Equal("proposer1", await page.TextAsync("#name"));
        Assert.Equal("Ready", await page.TextAsync("#condition"));
        Assert.Contains("1,234,567", await page.TextAsync("#tiles"), StringComparison.Ordinal);
        Assert.Contains("acceptor1, acceptor2, acceptor3", await page.TextAsync("#facts"), StringComparison.Ordinal);
        Assert.Equal(10, await page.CountAsync("#members .member"));
        Assert.Equal(4, await page.CountAsync("#sections section"));
        await AssertFitsAsync(page);
        await page.SaveScreenshotAsync($"everything-{width}-{scheme}", wholePage: width < 1_000);
        Assert.Empty(complaints);
    }

    [Theory]
    [MemberData(nameof(Windows))]
    public async Task It_shows_why_a_node_is_not_ready(int width, int height, string scheme)
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Blank);
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await page.ShowAsAsync(width, height, scheme);

        await OpenAsync(page, host);

        Assert.Contains("It must not vote.", await page.TextAsync("#reason"), StringComparison.Ordinal);
        Assert.Equal("No lines yet.", await page.TextAsync("#empty"));
        await AssertFitsAsync(page);
        await page.SaveScreenshotAsync($"blank-{width}-{scheme}", wholePage: width < 1_000);
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task A_link_with_a_password_shows_the_move_to_TLS_and_warnings_as_text()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything with { Warnings = ["<b>expires</b>"] });
        await using var page = await browser.OpenAsync();

        await page.GoToAsync($"http://paxos:secret@{host.Http.BaseAddress!.Authority}/view-logs");
        await page.WaitForAsync("document.querySelectorAll('#warnings p').length === 2");

        Assert.Equal("TLS: migrating. These ports still accept plaintext: client (2 open).", await page.TextAsync("#warnings p"));
        Assert.Equal("<b>expires</b>", await page.TextAsync("#warnings p + p"));
        Assert.Equal(1, await page.CountAsync("#open[hidden]"));
    }

    [Fact]
    public async Task Lines_are_filtered_by_level_and_by_text()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        host.Log(LogLevel.Debug, "debug about ballots");
        host.Log(LogLevel.Information, "information about ballots");
        host.Log(LogLevel.Warning, "warning about Ballots");
        host.Log(LogLevel.Error, "error about disks");
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await OpenAsync(page, host);
        await page.WaitForAsync("document.querySelectorAll('.line').length === 4");

        await page.SelectAsync("#level", "3");
        Assert.Equal(2, await page.CountAsync(".line"));

        await SearchAsync(page, "BALLOTS");
        Assert.Equal(1, await page.CountAsync(".line"));
        Assert.Equal("Ballots", await page.TextAsync(".line mark"));
        Assert.Equal("1 of 4 lines", await page.TextAsync("#count"));

        host.Log(LogLevel.Information, "hidden: too low");
        host.Log(LogLevel.Critical, "hidden: another text");
        host.Log(LogLevel.Critical, "shown: ballots");
        await page.WaitForAsync($"{Shown}.includes('shown: ballots')");
        Assert.Equal(2, await page.CountAsync(".line"));

        await SearchAsync(page, "nothing has this");
        Assert.Equal("No line matches the filter.", await page.TextAsync("#empty"));

        await page.SelectAsync("#level", "0");
        await SearchAsync(page, "");
        Assert.Equal(7, await page.CountAsync(".line"));
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task A_paused_log_does_not_change_and_catches_up_when_resumed()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        host.Log(LogLevel.Information, "before");
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await OpenAsync(page, host);
        await page.WaitForAsync($"{Shown}.includes('before')");

        await page.FocusAsync("#pause");
        await page.Keyboard.PressAsync("Space");
        Assert.Equal(1, await page.CountAsync("#pause[aria-pressed=true]"));
        host.Log(LogLevel.Information, "during the pause");
        await page.WaitForAsync("document.getElementById('pause').textContent === 'Resume (1 new)'");
        Assert.Equal(1, await page.CountAsync(".line"));

        await page.Keyboard.PressAsync("Space");
        Assert.Equal(2, await page.CountAsync(".line"));
        Assert.Equal("Pause", await page.TextAsync("#pause"));
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task Markup_in_a_line_or_in_the_status_is_shown_as_text()
    {
        const string Markup = "<script>window.broken = 1</script><img src=x onerror='window.broken = 2'><b>bold</b>";
        var status = StatusSamples.Blank with { Name = Markup, Progress = Markup, Leader = Markup, Version = Markup };
        await using var host = await WebHost.StartAsync(status);
        host.Logs.Append(LogLevel.Error, Markup, 1, Markup);
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();

        await OpenAsync(page, host);
        await page.WaitForAsync("document.querySelectorAll('.line').length === 1");
        await SearchAsync(page, "bold");

        Assert.Equal(Markup, await page.TextAsync(".line .message"));
        Assert.Equal(Markup, await page.TextAsync("#name"));
        Assert.Contains(Markup, await page.TextAsync("#reason"), StringComparison.Ordinal);
        Assert.Equal(0, await page.CountAsync("main script, main img, main b, header img, #reason img"));
        Assert.Equal("undefined", await page.EvaluateExpressionAsync<string>("typeof window.broken"));
        await AssertFitsAsync(page);
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task The_page_of_every_other_node_that_runs_is_linked()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        await using var page = await browser.OpenAsync();

        await OpenAsync(page, host);

        var links = await page.EvaluateExpressionAsync<string[]>(
            "[...document.querySelectorAll('#members a[href]')].map((link) => link.href)");
        var expected = StatusSamples.Everything.Members
            .Where(member => member.Name != StatusSamples.Everything.Name && member.WebAddress.Length > 0 && member.State == "Alive")
            .Select(member => $"http://{member.WebAddress}/view-logs");
        Assert.Equal(expected, links);
    }

    [Fact]
    public async Task Addresses_are_shown_when_asked_for_and_fit_a_phone()
    {
        const string Height = "document.querySelector('#members .addresses').offsetHeight";
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await page.ShowAsAsync(360, 740, "light");
        await OpenAsync(page, host);
        Assert.Equal(0, await page.EvaluateExpressionAsync<int>(Height));

        await page.FocusAsync("#details");
        await page.Keyboard.PressAsync("Space");

        Assert.NotEqual(0, await page.EvaluateExpressionAsync<int>(Height));
        Assert.Contains("peer 127.0.0.1:7003", await page.TextAsync("#members .addresses"), StringComparison.Ordinal);
        await AssertFitsAsync(page);
        await page.SaveScreenshotAsync("addresses-360-light", wholePage: true);
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task A_change_of_state_shows_by_itself_and_is_announced()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        await using var page = await browser.OpenAsync();
        await OpenAsync(page, host);

        host.Status.Current = StatusSamples.Everything with
        {
            Assessment = StatusSamples.NotReady(NodeCondition.NoLeader, "No proposer leads."),
            Leader = null,
        };

        await page.WaitForAsync("document.getElementById('condition').textContent === 'NoLeader'");
        Assert.Equal("proposer1 is now NoLeader. No proposer leads.", await page.TextAsync("#announcer"));
        Assert.False(await page.EvaluateExpressionAsync<bool>("document.getElementById('reason').hidden"));
    }

    [Fact]
    public async Task Its_title_and_its_first_line_say_whether_the_cluster_serves_and_the_line_stays_in_view()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        LogSamples.Append(host);
        await using var page = await browser.OpenAsync();
        await page.ShowAsAsync(360, 740, "light");
        await OpenAsync(page, host);
        Assert.Equal("none may fail · proposer1", await page.GetTitleAsync());
        Assert.Equal($"The cluster {StatusSamples.Everything.Service.Sentence}.", await page.TextAsync("#service"));

        await page.EvaluateExpressionAsync("window.scrollTo(0, document.body.scrollHeight)");

        Assert.Equal(0, await page.EvaluateExpressionAsync<double>("document.getElementById('service').getBoundingClientRect().top"));
    }

    [Fact]
    public async Task Members_say_for_how_long_they_are_away_or_behind()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        await using var page = await browser.OpenAsync();

        await OpenAsync(page, host);

        const string Cells = "[...document.querySelectorAll('#members .member')]"
            + ".map((member) => [...member.rows[0].cells].map((cell) => cell.textContent))";
        var rows = await page.EvaluateExpressionAsync<string[][]>(Cells);
        Assert.Equal(["acceptor2acceptor", "Dead", "–", "away 26 s"], rows[1]);
        Assert.Equal(["learner2learner", "Alive", "41 s", "5 h"], rows[6]);
        Assert.Equal("8 of 10 run", await page.TextAsync("#members-count"));
    }

    [Fact]
    public async Task Lines_of_other_days_have_their_date()
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(-1));
        await using var host = await WebHost.StartAsync(StatusSamples.Everything, timeProvider: clock);
        host.Log(LogLevel.Information, "yesterday");
        await using var page = await browser.OpenAsync();

        await OpenAsync(page, host);
        await page.WaitForAsync($"{Shown}.includes('yesterday')");

        Assert.StartsWith(
            clock.GetUtcNow().ToString("MM-dd HH:mm:ss", CultureInfo.InvariantCulture), await page.TextAsync(".line time"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_holds_at_most_2000_lines_and_follows_the_newest_unless_scrolled_away()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await page.ShowAsAsync(1280, 800, "light");
        await OpenAsync(page, host);
        for (var number = 1; number <= 2_500; number++)
        {
            host.Log(LogLevel.Information, $"line {number}");
        }

        await page.WaitForAsync($"{Shown}.includes('line 2500')");
        Assert.InRange(await page.CountAsync("#lines > *"), 1, 2_000);
        await page.WaitForAsync(AtEnd);

        await page.EvaluateExpressionAsync("""
            new Promise((resolve) => {
              const view = document.getElementById('lines');
              view.addEventListener('scroll', () => resolve(), { once: true });
              view.scrollTop = 0;
            })
            """);
        host.Log(LogLevel.Information, "one more");
        await page.WaitForAsync($"{Shown}.includes('one more')");
        Assert.Equal(1, await page.CountAsync("#newest:not([hidden])"));

        await page.ClickAsync("#newest");
        await page.WaitForAsync(AtEnd);
        Assert.Equal(1, await page.CountAsync("#newest[hidden]"));
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task Lines_that_the_page_was_too_slow_for_are_counted()
    {
        const int Burst = 1_500;
        await using var host = await WebHost.StartAsync(StatusSamples.Everything, new() { SubscriptionLinesMax = 1 });
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await OpenAsync(page, host);

        for (var number = 1; number <= Burst; number++)
        {
            host.Log(LogLevel.Information, $"line {number}");
        }

        await page.WaitForAsync($"{Shown}.includes('line {Burst}')");
        var shown = await page.CountAsync(".line");
        Assert.InRange(shown, 1, Burst - 1);
        var missed = (Burst - shown).ToString("N0", CultureInfo.InvariantCulture);
        Assert.Equal($"{missed} missed", await page.TextAsync("#missed"));
        Assert.Contains("missed here.", await page.TextAsync(".gap"), StringComparison.Ordinal);
        Assert.Empty(complaints);
    }

    [Fact]
    public async Task It_shows_that_the_node_is_gone_and_reconnects_by_itself()
    {
        var host = await WebHost.StartAsync(StatusSamples.Everything);
        var address = host.Http.BaseAddress!.ToString();
        host.Log(LogLevel.Information, "of the first incarnation");
        await using var page = await browser.OpenAsync();
        await OpenAsync(page, host);
        await page.WaitForAsync($"{Shown}.includes('of the first incarnation')");

        await host.DisposeAsync();
        await page.WaitForAsync("document.getElementById('tail').textContent === 'reconnecting'");
        await page.WaitForAsync("document.getElementById('condition').textContent === 'No response'");
        Assert.Contains("does not respond", await page.TextAsync("#service"), StringComparison.Ordinal);
        Assert.Equal("No response · proposer1", await page.GetTitleAsync());
        var filter = await page.EvaluateExpressionAsync<string>("getComputedStyle(document.querySelector('main')).filter");
        Assert.Equal("grayscale(1)", filter);

        await using var next = await WebHost.StartAsync(StatusSamples.Everything, address: address);
        next.Log(LogLevel.Information, "of the second incarnation");
        await page.WaitForAsync($"{Shown}.includes('of the second incarnation')");
        await page.WaitForAsync("!document.body.classList.contains('lost')");
        Assert.Equal("The node has restarted.", await page.TextAsync(".gap"));
        Assert.Equal("live", await page.TextAsync("#tail"));
        Assert.Equal("Ready", await page.TextAsync("#condition"));
    }

    // The other tests assert that there are none.
    [Fact]
    public async Task Warnings_exceptions_and_violations_of_the_security_policy_are_complaints()
    {
        await using var host = await WebHost.StartAsync(StatusSamples.Everything);
        await using var page = await browser.OpenAsync();
        var complaints = page.RecordComplaints();
        await OpenAsync(page, host);

        await page.EvaluateExpressionAsync("""
            console.warn('warned');
            setTimeout(() => { throw new Error('thrown'); });
            document.body.setAttribute('style', 'color: red');
            """);

        foreach (var words in new[] { "warned", "thrown", "Content Security Policy" })
        {
            await Wait.UntilAsync($"'{words}' is reported", () => complaints.Any(text => text.Contains(words, StringComparison.Ordinal)));
        }
    }

    private static async Task OpenAsync(IPage page, WebHost host)
    {
        await page.GoToAsync($"{host.Http.BaseAddress}view-logs");
        await page.WaitForAsync(
            "document.getElementById('tail')?.textContent === 'live' && document.querySelector('#tiles dd') !== null");
    }

    private static async Task SearchAsync(IPage page, string text)
    {
        await page.ClickAsync("#search", new() { Count = 3 });
        await page.Keyboard.PressAsync("Backspace");
        await page.Keyboard.TypeAsync(text);
    }

    private static async Task AssertFitsAsync(IPage page) => Assert.Equal(
        await page.EvaluateExpressionAsync<int>("document.documentElement.clientWidth"),
        await page.EvaluateExpressionAsync<int>("document.documentElement.scrollWidth"));
}
