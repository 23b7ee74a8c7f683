using System.Text.Json.Nodes;
using Paxos.ApiServer.Resources;

namespace Paxos.ApiServer.Controllers;

/// <summary>
/// One slice for each service that chooses pods, with the service's name. It stands for what load balancers and kube-proxies know, and they
/// learn late that a pod is being deleted: for so long its address stays, even when the pod has ended.
/// </summary>
/// <param name="world">The objects.</param>
/// <param name="time">The clock.</param>
/// <param name="delay">How late they hear of it.</param>
/// <param name="wake">Asks for another pass.</param>
internal sealed class EndpointSlices(World world, TimeProvider time, TimeSpan delay, Action wake)
{
    private readonly Dictionary<string, Task> _leaving = [];

    /// <summary>Looks at every service once.</summary>
    public void Pass()
    {
        foreach (var service in world.List(BuiltIns.Service).Where(service => !World.IsTerminating(service)))
        {
            if (service["spec"]!["selector"] is JsonObject selector)
            {
                Write(service, selector);
            }
        }
    }

    private void Write(JsonObject service, JsonObject selector)
    {
        var @namespace = World.NamespaceOf(service);
        var slice = world.Find(BuiltIns.EndpointSlice, @namespace, World.NameOf(service));
        var staying = world.List(BuiltIns.Pod, @namespace).Where(pod => !World.IsTerminating(pod)).ToList();
        var isAnyTaken = (bool?)service["spec"]!["publishNotReadyAddresses"] == true;
        var reached = staying
            .Where(pod => IsChosen(pod, selector) && AddressOf(pod) is not null && (isAnyTaken || World.IsReady(pod)))
            .ToList();

        // A pod that was replaced may have left its address to the new one.
        var uids = staying.Select(UidOf).ToHashSet();
        var addresses = reached.Select(AddressOf).ToHashSet();
        var leaving = (slice?["endpoints"] as JsonArray ?? []).Where(endpoint =>
            (string)endpoint!["targetRef"]!["uid"]! is var uid && !uids.Contains(uid) && !HasLeft(uid)
            && !addresses.Contains((string?)endpoint["addresses"]![0]));
        if (slice is null && reached.Count == 0)
        {
            return;
        }

        var endpoints = new JsonArray([.. reached.Select(Endpoint), .. leaving.Select(endpoint => endpoint!.DeepClone())]);
        var ports = reached.Count > 0 ? PortsOf(service, reached[0]) : slice!["ports"]!.DeepClone();
        if (slice is null)
        {
            world.Create(BuiltIns.EndpointSlice, Slice(service, endpoints, ports), service);
        }
        else
        {
            world.Change(BuiltIns.EndpointSlice, slice, changed => (changed["endpoints"], changed["ports"]) = (endpoints, ports));
        }
    }

    private bool HasLeft(string uid)
    {
        if (!_leaving.TryGetValue(uid, out var leaving))
        {
            _leaving[uid] = leaving = Task.Delay(delay, time);
            if (!leaving.IsCompleted)
            {
                _ = leaving.ContinueWith(_ => wake(), TaskScheduler.Default);
            }
        }

        return leaving.IsCompleted;
    }

    private static JsonObject Slice(JsonObject service, JsonArray endpoints, JsonNode ports) => new()
    {
        ["metadata"] = new JsonObject
        {
            ["name"] = World.NameOf(service),
            ["labels"] = new JsonObject { ["kubernetes.io/service-name"] = World.NameOf(service) },
            ["ownerReferences"] = new JsonArray(World.ReferenceTo(service)),
        },
        ["addressType"] = ((string)endpoints[0]!["addresses"]![0]!).Contains(':', StringComparison.Ordinal) ? "IPv6" : "IPv4",
        ["endpoints"] = endpoints,
        ["ports"] = ports,
    };

    private static JsonObject Endpoint(JsonObject pod) => new()
    {
        ["addresses"] = new JsonArray(AddressOf(pod)),
        ["conditions"] = new JsonObject { ["ready"] = true },
        ["nodeName"] = (string?)pod["spec"]!["nodeName"],
        ["targetRef"] = new JsonObject
        {
            ["kind"] = "Pod",
            ["namespace"] = World.NamespaceOf(pod),
            ["name"] = World.NameOf(pod),
            ["uid"] = UidOf(pod),
        },
    };

    // A port of a service may name one of the pod's.
    private static JsonArray PortsOf(JsonObject service, JsonObject pod)
    {
        var numbers = ((JsonArray)pod["spec"]!["containers"]!).SelectMany(container => container!["ports"] as JsonArray ?? [])
            .Where(port => port!["name"] is not null)
            .ToDictionary(port => (string)port!["name"]!, port => port!["containerPort"]);
        return new JsonArray([.. (service["spec"]!["ports"] as JsonArray ?? []).Select(port => new JsonObject
        {
            ["name"] = (string?)port!["name"] ?? "",
            ["port"] = numbers.GetValueOrDefault(port["targetPort"]!.ToString(), port["targetPort"]).AsInt(),
            ["protocol"] = (string?)port["protocol"],
        })]);
    }

    private static bool IsChosen(JsonObject pod, JsonObject selector) =>
        selector.All(wanted => (string?)pod["metadata"]!["labels"]?[wanted.Key] == (string?)wanted.Value);

    private static string? AddressOf(JsonObject pod) => (string?)pod["status"]?["podIP"];

    private static string UidOf(JsonObject pod) => (string)pod["metadata"]!["uid"]!;
}
