using System.Text.Json.Nodes;
using k8s.Models;
using Microsoft.Extensions.DependencyInjection;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Controllers;
using Paxos.Operator.Runtime.Hosting;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>When a controller is called, and how often.</summary>
[Trait("Area", "kubernetes")]
public sealed class ControllerRunnerTests : IAsyncLifetime
{
    private static readonly TimeSpan FullPass = TimeSpan.FromDays(1.2);

    private readonly ManualTime _time = new();
    private readonly ProbeScript _script = new();
    private WidgetNamespace _space = null!;
    private TestOperator _operator = null!;

    private KubernetesClient Client => _operator.Services.GetRequiredService<KubernetesClient>();

    public async Task InitializeAsync()
    {
        _space = await WidgetNamespace.CreateAsync();

        // What a test waits for is far shorter than a full pass, and that is far shorter than what should not happen.
        var settings = TestOperator.Settings with
        {
            ErrorBackoffMax = TimeSpan.FromSeconds(20),
            ResyncInterval = TimeSpan.FromDays(1),
            RequestTimeout = TimeSpan.FromDays(30),
            WatchIdleMax = TimeSpan.FromDays(30),
            ReconciliationTimeout = TimeSpan.FromDays(20),
        };
        _operator = await TestOperator.StartAsync(
            _space, settings, _time, services => services.AddWatch<Widget, V1ConfigMap>(OwnersOf, "kept=yes"), _script);
        await _operator.Services.GetRequiredService<Reflector<Widget>>().Listed.WaitAsync(TimeLimits.Kubernetes);
        await _operator.Services.GetRequiredService<Reflector<V1ConfigMap>>().Listed.WaitAsync(TimeLimits.Kubernetes);
    }

    public async Task DisposeAsync()
    {
        await _operator.DisposeAsync();
        await _space.DisposeAsync();
    }

    [Fact]
    public async Task A_failing_resource_is_tried_without_end_while_others_go_on()
    {
        const int Failures = 30;
        var times = new List<DateTimeOffset>();
        _script.Act = (call, _) =>
        {
            if (call.Name == "broken" && times.Count < Failures)
            {
                times.Add(_time.GetUtcNow());
                throw new InvalidOperationException("planned");
            }

            return Success(call);
        };
        await _space.PutAsync("broken", 1);
        await _space.PutAsync("whole", 1);
        await _script.NextAsync(call => call.Name == "whole");

        for (var tries = 1; tries <= Failures; tries++)
        {
            await _time.RunUntilAsync(_script.NextAsync(call => call.Name == "broken"), TimeSpan.FromSeconds(20));
        }

        var waits = times.Zip(times.Skip(1), (first, second) => second - first).ToList();
        Assert.InRange(waits[0], TimeSpan.FromSeconds(0.8), TimeSpan.FromSeconds(1));
        Assert.All(waits, wait => Assert.InRange(wait, TimeSpan.Zero, TimeSpan.FromSeconds(20)));
        Assert.Equal(Failures, times.Count);
    }

    [Fact]
    public async Task A_change_during_a_call_leads_to_another_call_that_sees_it()
    {
        var entered = new TaskCompletionSource();
        var released = new TaskCompletionSource();
        _script.Act = async (call, _) =>
        {
            entered.TrySetResult();
            await released.Task;
            return await Success(call);
        };
        await _space.PutAsync("one", 1);
        await entered.Task.WaitAsync(TimeLimits.Kubernetes);

        await _space.PutAsync("one", 2);
        await UntilCachedAsync(widget => (int?)widget.Spec?["size"] == 2);
        released.SetResult();

        Assert.Equal(1, (await _script.NextAsync()).Size);
        Assert.Equal(2, (await _script.NextAsync()).Size);
        Assert.Equal(0, _script.Overlaps);
    }

    [Fact]
    public async Task Calls_for_different_resources_overlap()
    {
        var both = new TaskCompletionSource();
        var entered = 0;
        _script.Act = async (call, cancellationToken) =>
        {
            if (Interlocked.Increment(ref entered) == 2)
            {
                both.SetResult();
            }

            await both.Task.WaitAsync(TimeLimits.Kubernetes, cancellationToken);
            return await Success(call);
        };

        await _space.PutAsync("one", 1);
        await _space.PutAsync("two", 1);

        await both.Task.WaitAsync(TimeLimits.Kubernetes);
        Assert.Equal((2, 0), (_script.MostAtOnce, _script.Overlaps));
    }

    [Fact]
    public async Task A_status_is_written_once_and_is_no_reason_to_be_called_again()
    {
        _script.Act = async (call, cancellationToken) =>
        {
            await Client.UpdateStatusAsync(call.Entity, call.Entity.Status, new JsonObject { ["seen"] = call.Size }, cancellationToken);
            return await Success(call);
        };
        await _space.PutAsync("one", 1);
        await _script.NextAsync();
        await UntilCachedAsync(widget => (int?)widget.Status?["seen"] == 1);

        // The next call is the full pass, not the status; it finds nothing to write.
        Assert.False(_script.Calls.Reader.TryPeek(out _));
        await _time.ToNextTimerAsync(FullPass);
        await _script.NextAsync();
        await _time.ToNextTimerAsync(FullPass);
        await _script.NextAsync();

        Assert.Single(_space.Faults.Requests, request => request.IsWrite);
    }

    [Fact]
    public async Task An_owned_object_that_is_deleted_leads_to_a_call()
    {
        _script.Act = async (call, cancellationToken) =>
        {
            await Client.ApplyAsync(OwnedBy(call.Entity), cancellationToken);
            return await Success(call);
        };
        await _space.PutAsync("one", 1);
        await _script.NextAsync();
        await _script.NextAsync();

        var deleted = await _space.Api.GetAsync(Kind.ConfigMap, "one-config");
        await _space.Api.DeleteAsync(Kind.ConfigMap, "one-config");

        await _space.Api.UntilAsync(Kind.ConfigMap, "one-config", made => made.Uid != deleted.Uid);
    }

    [Fact]
    public async Task A_requested_call_comes_after_its_delay()
    {
        _script.Act = (call, _) => Task.FromResult(ReconciliationResult.Success(TimeSpan.FromSeconds(10)));
        await _space.PutAsync("one", 1);
        await _script.NextAsync();
        var started = _time.GetUtcNow();

        await _time.ToNextTimerAsync(TimeSpan.FromSeconds(10));
        await _script.NextAsync();
        await _time.ToNextTimerAsync(TimeSpan.FromSeconds(10));
        await _script.NextAsync();

        Assert.Equal(TimeSpan.FromSeconds(20), _time.GetUtcNow() - started);
    }

    [Fact]
    public async Task A_call_that_hangs_is_ended_and_tried_again()
    {
        var isFirst = true;
        _script.Act = async (call, cancellationToken) =>
        {
            if (isFirst)
            {
                isFirst = false;
                await Task.Delay(Timeout.Infinite, cancellationToken);
            }

            return await Success(call);
        };
        await _space.PutAsync("one", 1);
        await _script.NextAsync();

        _time.Advance(TimeSpan.FromDays(20));
        await _time.RunUntilAsync(_script.NextAsync(), TimeSpan.FromSeconds(1));
    }

    [Fact]
    public async Task A_deletion_is_reported_until_the_controller_succeeds()
    {
        await _space.PutAsync("one", 1);
        await _script.NextAsync();
        var isRefused = false;
        _script.Act = (call, _) =>
        {
            if (isRefused)
            {
                return Success(call);
            }

            isRefused = true;
            return Task.FromResult(ReconciliationResult.Failure("not yet"));
        };

        await _space.DeleteAsync("one");

        Assert.True((await _script.NextAsync()).IsDeleted);
        var again = _script.NextAsync();
        await _time.RunUntilAsync(again, TimeSpan.FromSeconds(1));
        Assert.True((await again).IsDeleted);
    }

    [Fact]
    public async Task A_hundred_idle_resources_cause_no_writes_in_five_full_passes()
    {
        _script.Act = async (call, cancellationToken) =>
        {
            await Client.UpdateStatusAsync(call.Entity, call.Entity.Status, new JsonObject { ["seen"] = call.Size }, cancellationToken);
            return await Success(call);
        };
        for (var i = 0; i < 100; i++)
        {
            await _space.PutAsync($"w{i}", 1);
            await _script.NextAsync();
        }

        await UntilCachedAsync(widget => (int?)widget.Status?["seen"] == 1, 100);
        for (var pass = 0; pass < 5; pass++)
        {
            await _time.ToNextTimerAsync(FullPass);
            for (var i = 0; i < 100; i++)
            {
                await _script.NextAsync();
            }
        }

        // The first status of each, and nothing since.
        Assert.Equal(100, _space.Faults.Requests.Count(request => request.IsWrite));
    }

    private static Task<ReconciliationResult> Success(ProbeCall call) =>
        Task.FromResult(ReconciliationResult.Success());

    private static IEnumerable<ObjectKey> OwnersOf(V1ConfigMap owned) =>
        owned.Metadata.OwnerReferences.Select(owner => new ObjectKey(owned.Metadata.NamespaceProperty, owner.Name));

    private static V1ConfigMap OwnedBy(Widget widget) => new()
    {
        Metadata = new V1ObjectMeta
        {
            Name = widget.Metadata.Name + "-config",
            NamespaceProperty = widget.Metadata.NamespaceProperty,
            Labels = new Dictionary<string, string> { ["kept"] = "yes" },
            OwnerReferences =
            [
                new V1OwnerReference
                {
                    ApiVersion = widget.ApiVersion,
                    Kind = widget.Kind,
                    Name = widget.Metadata.Name,
                    Uid = widget.Metadata.Uid,
                },
            ],
        },
    };

    // Ends when the operator's cache has so many resources that fit.
    private async Task UntilCachedAsync(Func<Widget, bool> fits, int number = 1)
    {
        var store = _operator.Services.GetRequiredService<Reflector<Widget>>().Store;
        var seen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        store.Changed += Look;
        Look(null, null);
        await seen.Task.WaitAsync(TimeLimits.Kubernetes);
        store.Changed -= Look;

        void Look(Widget? before, Widget? now)
        {
            if (store.All.Count(fits) >= number)
            {
                seen.TrySetResult();
            }
        }
    }
}
