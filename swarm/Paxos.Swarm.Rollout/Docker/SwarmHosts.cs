using System.Text.Json.Nodes;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>A host of the swarm, which Docker calls a node.</summary>
/// <param name="Id">The id; a host that left and joined again occurs twice with one name.</param>
/// <param name="Address">The address of its published ports.</param>
/// <param name="IsUp">Whether the managers can reach it.</param>
/// <param name="AcceptsTasks">Whether it may run containers; a drained host may not.</param>
public sealed record SwarmHost(
    string Id, string Name, string Address, bool IsUp, bool AcceptsTasks, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>The prefix of constraints on labels.</summary>
    public const string LabelPrefix = "node.labels.";

    /// <summary>Whether the host satisfies the placement constraints. Only equality on host name, ID or label is checked.</summary>
    public bool Satisfies(IEnumerable<string> constraints) => constraints.All(constraint => constraint.Split(" == ") switch
    {
        ["node.hostname", var name] => Name == name,
        ["node.id", var id] => Id == id,
        [var label, var value] when label.StartsWith(LabelPrefix, StringComparison.Ordinal) =>
            Labels.GetValueOrDefault(label[LabelPrefix.Length..]) == value,
        _ => true,
    });

    public override string ToString() => $"{Name} ({Id})";
}

/// <summary>The hosts of the swarm, without old entries of hosts that left and joined again.</summary>
/// <param name="LocalId">The manager that runs this command's calls.</param>
public sealed record SwarmHosts(IReadOnlyList<SwarmHost> All, string LocalId)
{
    private const string Loopback = "127.0.0.1";

    public static async Task<SwarmHosts> ReadAsync(DockerCli docker, CancellationToken cancellationToken)
    {
        var ids = await docker.ReadLinesAsync(cancellationToken, "node", "ls", "--quiet");
        var nodes = await docker.ReadJsonAsync(cancellationToken, ["node", "inspect", .. ids]);
        SwarmHost[] all = [.. nodes.AsArray().Select(node => Read(node!))];
        return new([.. all.Where(host => host.IsUp || !all.Any(other => other.IsUp && other.Name == host.Name))], docker.NodeId);
    }

    /// <summary>The host's name; its id where it has left the swarm.</summary>
    public string NameOf(string id) => All.FirstOrDefault(host => host.Id == id)?.Name ?? id;

    public string AddressOf(string id) => All.FirstOrDefault(host => host.Id == id)?.Address ?? Loopback;

    /// <summary>The ids of the hosts that may run a service.</summary>
    public IReadOnlyCollection<string> AvailableFor(IReadOnlyList<string> constraints) =>
        [.. All.Where(host => host is { IsUp: true, AcceptsTasks: true } && host.Satisfies(constraints)).Select(host => host.Id)];

    /// <summary>The host of a node with a disk, which its first constraint names. The only host may still lack its labels.</summary>
    public SwarmHost? HolderOf(IReadOnlyList<string> constraints) => All.FirstOrDefault(host => host.Satisfies(constraints.Take(1)))
        ?? (All is [var only] && constraints[0].StartsWith(SwarmHost.LabelPrefix, StringComparison.Ordinal) ? only : null);

    private static SwarmHost Read(JsonNode node) => new(
        (string)node["ID"]!,
        Text(node, "Description", "Hostname"),
        ReadAddress(node),
        Text(node, "Status", "State") == "ready",
        Text(node, "Spec", "Availability") == "active",
        (node["Spec"]?["Labels"] as JsonObject ?? []).ToDictionary(label => label.Key, label => (string)label.Value!));

    // A manager's Status.Addr may be empty or loopback. Fall back to ManagerStatus.Addr, which all hosts can reach.
    private static string ReadAddress(JsonNode node)
    {
        var address = Text(node, "Status", "Addr");
        var manager = Text(node, "ManagerStatus", "Addr");
        if (address is not ("" or "0.0.0.0" or Loopback))
        {
            return address;
        }

        if (manager.LastIndexOf(':') is > 0 and var colon)
        {
            return manager[..colon].Trim('[', ']');
        }

        return Loopback;
    }

    private static string Text(JsonNode node, string part, string name) => (string?)node[part]?[name] ?? "";
}
