using Microsoft.Extensions.DependencyInjection;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>An operator of some namespaces sees what is in these, each by its own list and watch.</summary>
[Trait("Area", "kubernetes")]
public sealed class WatchedNamespaceTests : IAsyncLifetime
{
    private WidgetNamespace space = null!;

    public async Task InitializeAsync() => space = await WidgetNamespace.CreateAsync();

    public Task DisposeAsync() => space.DisposeAsync().AsTask();

    [Fact]
    public async Task Changes_in_a_watched_namespace_are_reported_and_each_namespace_is_listed_by_itself()
    {
        var settings = TestOperator.Settings with { WatchedNamespaces = ["kube-system"] };
        await using var one = await TestOperator.StartAsync(space, settings);
        await one.Services.GetRequiredService<Reflector<Widget>>().Listed.WaitAsync(TimeLimits.Kubernetes);

        await space.PutAsync("first", 1);

        Assert.Equal("first", (await one.Script.NextAsync()).Name);
        Assert.Equal(
            ["kube-system", space.Name],
            space.Faults.Requests.Where(request => request is { Verb: "list", Resource: "widgets.test.dev" })
                .Select(request => request.Namespace).Order());
    }
}
