using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>Whatever becomes of a watch, every change reaches the controller.</summary>
[Trait("Area", "kubernetes")]
public sealed class ReflectorTests : IAsyncLifetime
{
    // Longer than any wait after a failure, shorter than what else waits.
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(31);

    private readonly ManualTime _time = new();
    private WidgetNamespace _space = null!;
    private TestOperator _operator = null!;

    public async Task InitializeAsync()
    {
        _space = await WidgetNamespace.CreateAsync();
        var settings = TestOperator.Settings with { RequestTimeout = TimeSpan.FromDays(1), ResyncInterval = TimeSpan.FromDays(1) };
        _operator = await TestOperator.StartAsync(_space, settings, _time);
        await _operator.Services.GetRequiredService<Reflector<Widget>>().Listed.WaitAsync(TimeLimits.Kubernetes);
        await _space.PutAsync("first", 1);
        await _operator.Script.NextAsync();
    }

    public async Task DisposeAsync()
    {
        await _operator.DisposeAsync();
        await _space.DisposeAsync();
    }

    [Fact]
    public async Task A_change_is_reported_by_the_watch()
    {
        await _space.PutAsync("first", 2);

        Assert.Equal(2, (await _operator.Script.NextAsync()).Size);
        Assert.Equal(["list", "watch"], _space.Faults.Requests.Select(request => request.Verb));
    }

    [Fact]
    public async Task Changes_while_a_watch_is_closed_are_reported()
    {
        _space.Faults.CloseWatches();
        await _space.PutAsync("second", 1);

        await _time.RunUntilAsync(Calls("second", isDeleted: false), Soon);
    }

    [Fact]
    public async Task A_deletion_that_no_watch_reported_is_reported_with_the_last_state()
    {
        _space.Faults.CloseWatches();
        await _space.DeleteAsync("first");

        var call = _operator.Script.NextAsync(call => call.IsDeleted);
        await _time.RunUntilAsync(call, Soon);

        Assert.Equal(("first", 1), ((await call).Name, (await call).Size));
    }

    [Fact]
    public async Task A_version_that_is_too_old_leads_to_a_list()
    {
        _space.Faults.Answer(request => request is { Verb: "watch", Resource: "widgets.test.dev" }, code: 410);
        _space.Faults.CloseWatches();
        await _space.PutAsync("second", 1);
        await _time.RunUntilAsync(Calls("second", isDeleted: false), Soon);

        // By the list before the watch that was refused. The watch after it has to report the next one.
        await _space.PutAsync("third", 1);
        await _time.RunUntilAsync(Calls("third", isDeleted: false), Soon);

        var metrics = _operator.Services.GetRequiredService<OperatorMetrics>();
        Assert.Equal(1, CountRestarts(metrics, "expired"));
    }

    [Fact]
    public async Task A_watch_that_ends_within_a_line_is_followed_by_a_list()
    {
        _space.Faults.CutNextLine();
        await _space.PutAsync("second", 1);

        await _time.RunUntilAsync(Calls("second", isDeleted: false), Soon);
    }

    [Fact]
    public async Task A_watch_that_dies_without_a_word_is_noticed()
    {
        _space.Faults.AreWatchesSilent = true;
        await _space.PutAsync("second", 1);
        var reported = Calls("second", isDeleted: false);

        _time.Advance(TimeSpan.FromSeconds(329));
        Assert.False(reported.IsCompleted);
        _time.Advance(TimeSpan.FromSeconds(1));

        await _time.RunUntilAsync(reported, Soon);
    }

    [Fact]
    public async Task A_server_that_is_away_for_a_minute_is_asked_ever_more_rarely_and_everything_is_reported_afterwards()
    {
        var metrics = _operator.Services.GetRequiredService<OperatorMetrics>();
        _space.Proxy.IsAway = true;
        await _space.PutAsync("second", 1);
        await _space.DeleteAsync("first");
        var back = _time.GetUtcNow() + TimeSpan.FromMinutes(1);
        while (_time.GetUtcNow() < back)
        {
            await _time.ToNextTimerAsync(Soon);
        }

        var tries = CountRestarts(metrics, "failed");
        _space.Proxy.IsAway = false;

        Assert.InRange(tries, 4, 10);
        var reported = new[] { await Next(), await Next() };
        Assert.Contains(reported, call => call is { Name: "second", IsDeleted: false });
        Assert.Contains(reported, call => call is { Name: "first", IsDeleted: true });
    }

    [Fact]
    public async Task A_server_that_answers_errors_and_asks_to_wait_is_asked_until_it_answers()
    {
        _space.Faults.Answer(request => request.Verb == "list", code: 429, times: 3);
        _space.Faults.Answer(request => request.Verb == "list", code: 500, times: 3);
        _space.Faults.CloseWatches();
        await _space.PutAsync("second", 1);

        await _time.RunUntilAsync(Calls("second", isDeleted: false), Soon);

        Assert.Equal(6, _space.Faults.Requests.Count(request => request is { Verb: "list", Code: >= 400 }));
    }

    [Fact]
    public async Task The_cache_has_no_managed_fields()
    {
        var cache = _operator.Services.GetRequiredService<EntityStore<Widget>>();

        Assert.NotNull((await _space.GetAsync("first"))["metadata"]!["managedFields"]);
        Assert.Null(Assert.Single(cache.All).Metadata.ManagedFields);
    }

    private async Task<ProbeCall> Next()
    {
        var call = _operator.Script.NextAsync();
        await _time.RunUntilAsync(call, Soon);
        return await call;
    }

    private Task<ProbeCall> Calls(string name, bool isDeleted) =>
        _operator.Script.NextAsync(call => call.Name == name && call.IsDeleted == isDeleted);

    private static double CountRestarts(OperatorMetrics metrics, string reason) => metrics.Render().Split('\n')
        .Select(line => line.Split(' '))
        .Where(words => words[0] == $"paxos_operator_watch_restarts_total{{resource=\"widgets.test.dev\",reason=\"{reason}\"}}")
        .Sum(words => double.Parse(words[1], CultureInfo.InvariantCulture));
}
