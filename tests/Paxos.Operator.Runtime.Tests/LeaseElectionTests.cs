using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Runtime.Hosting;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>Of several instances one acts.</summary>
[Trait("Area", "kubernetes")]
public sealed class LeaseElectionTests : IAsyncLifetime
{
    // The longest wait between two tries to take the lease; everything else waits longer.
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(2.4);

    private readonly ManualTime _time = new();
    private WidgetNamespace _space = null!;

    public async Task InitializeAsync() => _space = await WidgetNamespace.CreateAsync();

    public async Task DisposeAsync() => await _space.DisposeAsync();

    [Fact]
    public async Task Of_two_instances_one_leads_and_after_SIGTERM_the_other_at_its_next_attempt()
    {
        await using var first = await StartAsync("first");
        await _space.PutAsync("one", 1);
        await first.Script.NextAsync();

        // The second one retries rarely: the test's clock must not advance by its timers while the first one renews the lease.
        await using var second = await StartAsync("second", TimeSpan.FromSeconds(8), hasNoDeadline: true);
        for (var i = 0; i < 10; i++)
        {
            await _time.ToNextTimerAsync(TimeSpan.FromSeconds(2));
        }

        await _space.PutAsync("one", 2);
        await first.Script.NextAsync(call => call.Size == 2);
        Assert.False(second.Script.Calls.Reader.TryPeek(out _));
        var stopped = _time.GetUtcNow();
        await first.StopAsync();

        // Before the lease would have ended by itself, after 15 s. By the lease's own word: the clock goes on while the controller is
        // called.
        await _time.RunUntilAsync(second.Script.NextAsync(call => call.Size == 2), TimeSpan.FromSeconds(9.6));
        Assert.InRange(await AcquiredAsync() - stopped, TimeSpan.Zero, TimeSpan.FromSeconds(9.6));
        Assert.Equal(("second", 1), (await HolderAsync(), (int?)(await LeaseAsync())["leaseTransitions"]));
        Assert.Equal(0, first.Services.GetRequiredService<ExitStatus>().ExitCode);
    }

    [Fact]
    public async Task The_lease_is_released_although_a_cancelled_renewal_changes_it_first()
    {
        await using var leader = await StartAsync("first");
        await _space.PutAsync("one", 1);
        await leader.Script.NextAsync();
        _space.Faults.Answer(request => request is { IsWrite: true, Resource: "leases.coordination.k8s.io" }, code: 409, times: 1);

        await leader.StopAsync();

        Assert.Equal("", await HolderAsync());
    }

    [Fact]
    public async Task A_leader_that_cannot_renew_ends_with_an_error_and_writes_nothing_more()
    {
        await using var leader = await StartAsync("first");
        await _space.PutAsync("one", 1);
        await leader.Script.NextAsync();
        var stopping = leader.Stopping;

        _space.Faults.Answer(request => request.Resource == "leases.coordination.k8s.io", code: 500, times: 1_000);
        await _time.RunUntilAsync(stopping, Retry);

        Assert.Equal(1, leader.Services.GetRequiredService<ExitStatus>().ExitCode);
        Assert.Throws<LeadershipLostException>(leader.Services.GetRequiredService<Leadership>().ThrowIfNotLeading);
        Assert.Equal("first", await HolderAsync());
    }

    [Fact]
    public async Task A_lease_of_a_dead_instance_is_taken_when_it_has_ended()
    {
        var dead = await StartAsync("dead");
        await _space.PutAsync("one", 1);
        await dead.Script.NextAsync();
        _space.Faults.Answer(request => request is { IsWrite: true, Resource: "leases.coordination.k8s.io" }, code: 500, times: 1);
        await dead.StopAsync();
        Assert.Equal("dead", await HolderAsync());
        var died = _time.GetUtcNow();

        await using var heir = await StartAsync("heir", hasNoDeadline: true);
        await _time.RunUntilAsync(heir.Script.NextAsync(), Retry);

        Assert.InRange(await AcquiredAsync() - died, TimeSpan.FromSeconds(15), TimeSpan.FromSeconds(20));
        Assert.Equal("heir", await HolderAsync());
        await dead.DisposeAsync();
    }

    [Fact]
    public async Task The_lease_is_acquired_after_the_first_lists_because_it_is_not_renewed_meanwhile()
    {
        _space.Faults.Answer(request => request is { Verb: "list", Resource: "widgets.test.dev" }, code: 500, times: 4);
        await _space.PutAsync("one", 1);
        await using var slow = await StartAsync("slow");
        for (var i = 0; i < 4; i++)
        {
            Assert.DoesNotContain(_space.Faults.Requests, request => request is { IsWrite: true, Resource: "leases.coordination.k8s.io" });
            await _time.ToNextTimerAsync(TimeSpan.FromSeconds(31));
        }

        await slow.Script.NextAsync();
        Assert.Equal("slow", await HolderAsync());
    }

    // An instance without a deadline waits for the server's response however far the test's clock moves, which outruns the real
    // network. An attempt that timed out would otherwise delay the next one.
    private Task<TestOperator> StartAsync(
        string identity, TimeSpan? retryPeriod = null, bool hasNoDeadline = false) => TestOperator.StartAsync(
        _space,
        TestOperator.Settings with
        {
            LeaderElection = true,
            Identity = identity,
            RetryPeriod = retryPeriod ?? TimeSpan.FromSeconds(2),
            RenewDeadline = hasNoDeadline ? TimeSpan.FromDays(1) : TestOperator.Settings.RenewDeadline,
            ResyncInterval = TimeSpan.FromDays(1),
            RequestTimeout = TimeSpan.FromDays(1),
        },
        _time);

    private async Task<DateTimeOffset> AcquiredAsync() =>
        DateTimeOffset.Parse((string)(await LeaseAsync())["acquireTime"]!, CultureInfo.InvariantCulture);

    private async Task<string?> HolderAsync() => (string?)(await LeaseAsync())["holderIdentity"];

    private async Task<JsonNode> LeaseAsync() => (await _space.Api.GetAsync(Kind.Lease, "paxos-operator"))["spec"]!;
}
