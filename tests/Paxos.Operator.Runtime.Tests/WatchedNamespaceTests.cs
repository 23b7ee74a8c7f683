using Microsoft.Extensions.DependencyInjection;
using Paxos.ApiServer;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>An operator of some namespaces sees what is in these, each by its own list and watch.</summary>
public sealed class WatchedNamespaceTests : IAsyncLifetime
{
    private LoopbackApiServer server = null!;

    public async Task InitializeAsync()
    {
        server = await LoopbackApiServer.StartAsync();
        Widget.Define(server);
    }

    public Task DisposeAsync() => server.DisposeAsync().AsTask();

    [Fact]
    public async Task Changes_in_a_watched_namespace_are_reported_and_each_namespace_is_listed_by_itself()
    {
        var settings = TestOperator.Settings with { WatchedNamespaces = ["default", "kube-system"] };
        await using var one = await TestOperator.StartAsync(server, settings);
        await one.Services.GetRequiredService<Reflector<Widget>>().Listed.WaitAsync(TestOperator.WaitMax);

        Widget.Put(server, "first", 1);

        Assert.Equal("first", (await one.Script.NextAsync()).Name);
        Assert.Equal(
            ["default", "kube-system"],
            server.Faults.Requests.Where(request => request is { Verb: "list", Resource: "widgets.test.dev" })
                .Select(request => request.Namespace).Order());
    }

    [Fact]
    public void The_list_of_one_namespace_says_nothing_of_another()
    {
        var store = new EntityStore<Widget>();
        store.Replace([CreateWidget("a", "one"), CreateWidget("a", "two")], "a");
        store.Replace([CreateWidget("b", "three")], "b");

        store.Replace([CreateWidget("a", "two")], "a");

        Assert.Equal(["three", "two"], store.All.Select(widget => widget.Metadata.Name).Order());
    }

    private static Widget CreateWidget(string @namespace, string name) => new()
    {
        Metadata = new() { Name = name, NamespaceProperty = @namespace, Uid = name, ResourceVersion = "1" },
    };
}
