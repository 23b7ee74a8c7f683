using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;

namespace Paxos.ControlPlane.Hosts;

/// <summary>A Node of Kubernetes. It has no address, so the API server never calls a kubelet's port on this machine.</summary>
internal sealed class NodeObject
{
    private readonly ApiClient api;

    private NodeObject(ApiClient api, string name) => (this.api, Name) = (api, name);

    public string Name { get; }

    /// <summary>Creates it, ready for the pods of the client's namespace.</summary>
    public static async Task<NodeObject> RegisterAsync(ApiClient api, int number)
    {
        var host = new NodeObject(api, $"{api.Scope ?? "any"}-host{number}");
        await api.CreateAsync(Kind.Node, $$"""
            metadata:
              name: {{host.Name}}
              labels: {kubernetes.io/hostname: {{host.Name}}, kubernetes.io/os: linux, {{LocalKubernetes.HostLabel}}: "{{api.Scope}}"}
            status:
              capacity: {cpu: "4", memory: 16Gi, pods: "110"}
              conditions: [{type: Ready, status: "True", reason: KubeletReady}]
            """);
        return host;
    }

    /// <summary>Tells the controller manager that it is alive.</summary>
    public Task BeatAsync()
    {
        var ready = new JsonObject
        {
            ["type"] = "Ready",
            ["status"] = "True",
            ["reason"] = "KubeletReady",
            ["lastHeartbeatTime"] = PodStatus.Now,
        };
        return api.MergeAsync(Kind.Node, $"{Name}/status", $$"""{"status": {"conditions": [{{ready.ToJsonString()}}]} }""");
    }
}
