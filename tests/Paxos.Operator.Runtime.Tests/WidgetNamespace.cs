using System.Text.Json.Nodes;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Faults;

namespace Paxos.Operator.Runtime.Tests;

/// <summary>One test's namespace for widgets, and the proxy through which its operators reach the API server.</summary>
internal sealed class WidgetNamespace(ApiClient api, FaultProxy proxy) : IAsyncDisposable
{
    private static readonly Kind Widgets = new("test.dev/v1", "widgets");

    private static readonly Lazy<Task> Defined = new(async () => await (await SharedKubernetes.GetAsync()).DefineAsync("""
        metadata: {name: widgets.test.dev}
        spec:
          group: test.dev
          scope: Namespaced
          names: {plural: widgets, kind: Widget}
          versions:
          - name: v1
            served: true
            storage: true
            subresources: {status: {}}
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """));

    /// <summary>The test's own way to the namespace, past the proxy.</summary>
    public ApiClient Api => api;

    public FaultProxy Proxy => proxy;

    public FaultSwitch Faults => proxy.Faults;

    public string Name => api.Namespace;

    public static async Task<WidgetNamespace> CreateAsync()
    {
        await Defined.Value;
        var kubernetes = await SharedKubernetes.GetAsync();
        return new WidgetNamespace(await kubernetes.CreateNamespaceAsync(), await FaultProxy.StartAsync(kubernetes));
    }

    /// <summary>Makes or changes a widget, as a person would.</summary>
    public Task PutAsync(string name, int size) =>
        api.ApplyAsync(Widgets, name, $"apiVersion: test.dev/v1\nkind: Widget\nmetadata: {{name: {name}}}\nspec: {{size: {size}}}");

    public Task DeleteAsync(string name) => api.DeleteAsync(Widgets, name);

    public Task<JsonObject> GetAsync(string name) => api.GetAsync(Widgets, name);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => proxy.DisposeAsync();
}
