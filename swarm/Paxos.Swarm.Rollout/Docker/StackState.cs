using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>The newest task of a service.</summary>
/// <param name="Id">Each new container has a new task.</param>
/// <param name="Host">The id of its host; empty while it waits for one.</param>
/// <param name="State">Swarm's text, such as <c>Running 3 minutes ago</c>.</param>
/// <param name="Error">The reason why it does not run; empty otherwise.</param>
/// <param name="Restarts">The number of earlier tasks, of which Swarm remembers five.</param>
public sealed record TaskState(string Id, string Host, string Image, string State, string Error, int Restarts)
{
    /// <summary>The state of a service without a task.</summary>
    public static TaskState None { get; } = new("", "", "", "None", "", 0);

    /// <summary>The task that <see cref="Error"/> is from, which may be an earlier one; null if there is no error.</summary>
    public (string Id, string Host)? Failed { get; init; }

    /// <summary>Whether the container runs and is healthy.</summary>
    public bool Runs => State.StartsWith("Running", StringComparison.Ordinal);

    /// <summary>Whether its process runs, healthy or not yet.</summary>
    public bool HasContainer => Runs || State.StartsWith("Starting", StringComparison.Ordinal);

    /// <summary>Whether the host has no such image and cannot pull it.</summary>
    public bool LacksImage => !Runs && Error.Contains("No such image", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether no host satisfies the service's constraints.</summary>
    public bool FindsNoHost => Error.Contains("no suitable node", StringComparison.Ordinal);
}

/// <summary>A service of a running stack.</summary>
/// <param name="Name">The full name, such as <c>paxos_acceptor1</c>.</param>
/// <param name="Image">The desired image: a name, with or without a digest, or an id.</param>
/// <param name="Spec">The <c>Spec</c> of <c>docker service inspect</c>.</param>
/// <param name="Ports">Maps container ports to published ports.</param>
/// <param name="UpdatePaused">Whether Swarm has stopped the latest update because the new task failed.</param>
public sealed record StackService(
    string Name,
    string Node,
    string Role,
    string Image,
    JsonObject Spec,
    IReadOnlyDictionary<int, int> Ports,
    TaskState Task,
    bool UpdatePaused)
{
    /// <summary>The image's name. A service that runs an image by its id has the name in a label.</summary>
    public string NamedImage => ImageName.IsId(Image) ? LabelOf(ServicePlan.ImageLabel) ?? Image : Image;

    /// <summary>All roles of the node, from its environment variables. <see cref="Role"/> is the primary one, used in its name.</summary>
    public IReadOnlyList<string> Roles => (KeptSettings.VariableOf(Spec, NodeImage.VariableOf("role")) ?? Role).Split(',');

    /// <summary>Whether the node has a disk and so must stay on its host.</summary>
    public bool HasDisk => NodeNames.HasDisk(Role);

    /// <summary>The ids of the hosts of all other nodes of the same role.</summary>
    public IReadOnlyCollection<string> HostsOfOthers(IReadOnlyList<StackService> all) =>
        [.. all.Where(other => other.Role == Role && other.Node != Node).Select(other => other.Task.Host)];

    public IReadOnlyList<string> Constraints => ToStrings(Spec["TaskTemplate"]!["Placement"]?[nameof(Constraints)]);

    public IReadOnlyCollection<string> Variables =>
        [.. ToStrings(Spec["TaskTemplate"]!["ContainerSpec"]!["Env"]).Select(variable => variable.Split('=')[0])];

    public TlsStage Tls => ServiceTls.StageOf(Spec);

    /// <summary>The URL scheme of the node's web UI.</summary>
    public string Scheme => Tls == TlsStage.Off || HasPublicPages ? Uri.UriSchemeHttp : Uri.UriSchemeHttps;

    public bool HasPublicPages => KeptSettings.VariableOf(Spec, VersionSettings.PublicPagesVariable) == "true";

    /// <summary>Whether the resource has switched authentication on.</summary>
    public bool HasUsers => LabelOf(ServicePlan.AuthLabel) is not null;

    public bool IsOpen => Tls == TlsStage.Off || !HasUsers;

    public IEnumerable<string> Secrets =>
        (Spec["TaskTemplate"]!["ContainerSpec"]![nameof(Secrets)]?.AsArray() ?? []).Select(secret => (string)secret!["SecretName"]!);

    public string? LabelOf(string name) => (string?)Spec["Labels"]?[name];

    private static IReadOnlyList<string> ToStrings(JsonNode? texts) =>
        [.. (texts?.AsArray() ?? []).Select(text => text!.GetValue<string>())];
}

/// <summary>Reads the state of a stack from Swarm.</summary>
public static class StackState
{
    /// <summary>Reads the services of an existing stack.</summary>
    /// <exception cref="CommandFailure">There is no such stack, or it was not made from a PaxosCluster.</exception>
    public static async Task<IReadOnlyList<StackService>> ReadExistingAsync(
        DockerCli docker, string stack, CancellationToken cancellationToken)
    {
        var services = await ReadAsync(docker, stack, cancellationToken);
        return services.Count > 0 ? services : throw DescribeMissing(stack);
    }

    public static CommandFailure DescribeMissing(string stack) => CommandFailure.Rejected($"There is no stack '{stack}' in this swarm.");

    /// <summary>Reads the services of a stack, ordered by role and number; none where there is no such stack.</summary>
    /// <exception cref="CommandFailure">The stack was not made from a PaxosCluster, or its nodes are too old.</exception>
    public static async Task<IReadOnlyList<StackService>> ReadAsync(DockerCli docker, string stack, CancellationToken cancellationToken)
    {
        var ids = await docker.ReadLinesAsync(
            cancellationToken, "service", "ls", "--quiet", "--filter", $"label={DockerServiceSpec.StackLabel}={stack}");
        if (ids.Count == 0)
        {
            return [];
        }

        var services = await docker.ReadJsonAsync(cancellationToken, ["service", "inspect", .. ids]);
        var tasks = await ReadTasksAsync(docker, stack, cancellationToken);
        return
        [
            .. services.AsArray()
                .Select(service => Read(stack, service!, tasks))
                .OrderBy(service => NodeNames.AllRoles.IndexOf(service.Role))
                .ThenBy(service => service.Node.Length)
                .ThenBy(service => service.Node, StringComparer.Ordinal),
        ];
    }

    private static StackService Read(string stack, JsonNode service, IReadOnlyDictionary<string, TaskState> tasks)
    {
        var spec = service["Spec"]!.AsObject();
        var name = (string)spec["Name"]!;
        var labels = spec["Labels"]!;
        if ((string?)labels[ClusterLabels.Cluster] != stack
            || (string?)labels[ClusterLabels.Node] is not { } node || (string?)labels[ClusterLabels.Role] is not { } role)
        {
            throw CommandFailure.Rejected(
                $"There is a stack '{stack}' that was not made from a PaxosCluster of that name: its service {name} has no label "
                + $"{ClusterLabels.Cluster}={stack}. It was not changed; give your cluster another metadata.name.");
        }

        var ports = new Dictionary<int, int>();
        foreach (var port in spec["EndpointSpec"]?["Ports"]?.AsArray() ?? [])
        {
            ports[(int)port!["TargetPort"]!] = (int)port["PublishedPort"]!;
        }

        var image = (string)spec["TaskTemplate"]!["ContainerSpec"]!["Image"]!;
        var task = tasks.GetValueOrDefault((string)service["ID"]!) ?? TaskState.None;
        var updatePaused = (string?)service["UpdateStatus"]?["State"] == "paused";
        var read = new StackService(name, node, role, image, spec, ports, task, updatePaused);
        return NodeVersion.FindTooOld([ImageName.Tag(read.NamedImage)]) is { } tooOld
            ? throw CommandFailure.Rejected($"The stack '{stack}' was not changed: {node} runs {read.NamedImage}. {tooOld}")
            : read;
    }

    private static async Task<IReadOnlyDictionary<string, TaskState>> ReadTasksAsync(
        DockerCli docker, string stack, CancellationToken cancellationToken)
    {
        // Hosts are identified by their ids, because several can have the same name.
        var lines = await ListTasksAsync(docker, stack, cancellationToken);
        var tasks = new Dictionary<string, TaskState>(StringComparer.Ordinal);
        foreach (var line in lines)
        {
            var task = JsonNode.Parse(line)!;
            var service = Text("Name").Split('.')[0];

            // The newest task comes first.
            var state = tasks.TryGetValue(service, out var newest)
                ? newest with { Restarts = newest.Restarts + 1 }
                : new TaskState(Text("ID"), Text("Node"), Text("Image"), Text("CurrentState"), Error: "", Restarts: 0);
            tasks[service] = state.Error is "" && Text("Error") is not ""
                ? state with { Error = Text("Error"), Failed = (Text("ID"), Text("Node")) }
                : state;

            string Text(string property) => (string?)task[property] ?? "";
        }

        return tasks;
    }

    private static async Task<IReadOnlyList<string>> ListTasksAsync(DockerCli docker, string stack, CancellationToken cancellationToken)
    {
        try
        {
            return await docker.ReadLinesAsync(
                cancellationToken, "stack", "ps", "--no-resolve", "--no-trunc", "--format", "{{json .}}", stack);
        }
        catch (CommandFailure failure) when (failure.Message.Contains("nothing found in stack", StringComparison.Ordinal))
        {
            // Docker treats a stack without tasks as an error, as when all its services are scaled to 0.
            return [];
        }
    }
}
