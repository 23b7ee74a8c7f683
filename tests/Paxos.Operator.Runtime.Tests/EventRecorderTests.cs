using System.Text.Json.Nodes;
using k8s.Models;
using Microsoft.Extensions.DependencyInjection;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Runtime.Tests;

[Trait("Area", "kubernetes")]
public sealed class EventRecorderTests : IAsyncLifetime
{
    private readonly ManualTime _time = new();
    private readonly Widget _widget = new()
    {
        Metadata = new V1ObjectMeta { Name = "one", Uid = "0001" },
    };

    private WidgetNamespace _space = null!;
    private TestOperator _operator = null!;
    private EventRecorder _events = null!;

    public async Task InitializeAsync()
    {
        _space = await WidgetNamespace.CreateAsync();
        _widget.Metadata.NamespaceProperty = _space.Name;
        _operator = await TestOperator.StartAsync(_space, time: _time);
        _events = _operator.Services.GetRequiredService<EventRecorder>();

        // Writes need leadership, which the operator takes as it starts.
        await _space.PutAsync("other", 1);
        await _operator.Script.NextAsync();
    }

    public async Task DisposeAsync()
    {
        await _operator.DisposeAsync();
        await _space.DisposeAsync();
    }

    [Fact]
    public async Task Equal_events_are_one_object_and_are_not_written_again_within_a_minute()
    {
        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");
        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");
        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");
        Assert.Equal(1, Count(Assert.Single(await EventsAsync())));

        _time.Advance(TimeSpan.FromMinutes(1));
        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");

        var only = Assert.Single(await EventsAsync());
        Assert.Equal(4, Count(only));
        Assert.Equal(("2030-01-01T00:00:00Z", "2030-01-01T00:01:00Z"), ((string?)only["firstTimestamp"], (string?)only["lastTimestamp"]));
        Assert.Equal(("0001", "Widget", "one"), About(only));
    }

    [Fact]
    public async Task Messages_do_not_make_objects_but_reasons_types_and_resources_do()
    {
        await _events.PublishAsync(_widget, "Rolled", "acceptor1 was replaced.");
        await _events.PublishAsync(_widget, "Rolled", "acceptor2 was replaced.");
        Assert.Equal("acceptor2 was replaced.", (string?)Assert.Single(await EventsAsync())["message"]);

        await _events.PublishAsync(_widget, "Rolled", "acceptor3 did not start.", EventType.Warning);
        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");
        _widget.Metadata.Uid = "0002";
        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");

        Assert.Equal(4, (await EventsAsync()).Count);
    }

    [Fact]
    public async Task A_rejected_event_causes_no_failure()
    {
        _space.Faults.Answer(request => request is { IsWrite: true, Resource: "events" }, code: 500);

        await _events.PublishAsync(_widget, "Formed", "The cluster is formed.");

        Assert.Empty(await EventsAsync());
    }

    private static int? Count(JsonObject value) => (int?)value["count"];

    private static (string?, string?, string?) About(JsonObject value) =>
        ((string?)value["involvedObject"]!["uid"], (string?)value["involvedObject"]!["kind"], (string?)value["involvedObject"]!["name"]);

    private Task<IReadOnlyList<JsonObject>> EventsAsync() => _space.Api.ListAsync(Kind.Event);
}
