using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Cli.Kubernetes;
using Paxos.Cli.Streams;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Cli.Operator;

/// <summary>
/// Collects the content of a support archive: the resource, its objects, events, and the logs of the nodes and the operator.
/// </summary>
internal sealed class ReportCollector(ClusterApi api, ReportArchive archive, ProgressLine progress, string name)
{
    /// <summary>How much of each log is kept: the newest few thousand lines.</summary>
    private const int LogLengthMax = 1 << 20;

    /// <summary>How many lines of each log are requested. They usually fit into <see cref="LogLengthMax"/>.</summary>
    private const int LogLinesMax = 3_000;

    /// <summary>How much of each log is read at most, because the server can tail a log only by lines.</summary>
    private const int LogBytesMax = 8 << 20;

    /// <summary>The size limit for a node's status.json, about a hundred times its usual size.</summary>
    private const int StatusBytesMax = 1 << 20;
    private const int EventsMax = 1_000;

    /// <summary>
    /// After so many requests without a response the server counts as unreachable: each further one would take its whole timeout.
    /// </summary>
    private const int NoResponseCountMax = 3;

    private static readonly EntityType[] Kinds =
    [
        EntityType.Of<V1StatefulSet>(),
        EntityType.Of<V1Service>(),
        EntityType.Of<V1PersistentVolumeClaim>(),
        EntityType.Of<V1PodDisruptionBudget>(),
        EntityType.Of<V1NetworkPolicy>(),
        EntityType.Of<V1ServiceAccount>(),
        EntityType.Of<V1ConfigMap>(),
        EntityType.Of<V1Pod>(),
    ];

    private readonly SortedSet<string> objectNames = new(StringComparer.Ordinal) { name };
    private readonly SortedSet<string> images = new(StringComparer.Ordinal);
    private readonly List<JsonObject> pods = [];
    private Task<(string, string)>? webLogin;
    private int noResponseCount;

    private string Namespace => api.Target.Namespace;

    /// <summary>Adds everything to the archive.</summary>
    /// <returns>The manifest's fields about the cluster.</returns>
    public async Task<JsonObject> CollectAsync(ClusterFindings findings, CancellationToken cancellationToken)
    {
        await archive.AddAsync("cluster.yaml", findings.Resource, cancellationToken);
        await archive.AddAsync("status.txt", StatusText.Format(findings, wide: true), isCut: false, cancellationToken);
        foreach (var kind in Kinds)
        {
            await TryReadAsync($"objects/{kind.Plural}", () => AddKindAsync(kind, ClusterLabels.Cluster, cancellationToken));
        }

        if (findings.Cluster.Spec.Backup is not null)
        {
            await AddBackupsAsync(cancellationToken);
        }

        await TryReadAsync("events.yaml", () => AddEventsAsync(cancellationToken));
        foreach (var pod in pods)
        {
            await AddPodAsync(pod, Namespace, "pods", cancellationToken);
            if (pod["metadata"]?["labels"]?[ClusterLabels.Cluster] is not null)
            {
                await AddNodeStatusAsync(pod, cancellationToken);
            }
        }

        foreach (var deployment in findings.Operator.Deployments ?? [])
        {
            await AddOperatorAsync(deployment, cancellationToken);
        }

        // Null means that the Deployments could not be listed, and Obstacle is the reason.
        if (findings.Operator.Deployments is null or [])
        {
            archive.AddMissing(
                "operator", findings.Operator.Deployments is null ? findings.Operator.Obstacle : "the operator's Deployment was not found");
        }

        return await DescribeClusterAsync(findings, cancellationToken);
    }

    /// <summary>Reads one part. If that fails, the manifest records it, and the report continues.</summary>
    /// <param name="part">The file, or the folder of several files, that the part becomes.</param>
    private async Task TryReadAsync(string part, Func<Task> read)
    {
        if (noResponseCount >= NoResponseCountMax)
        {
            archive.AddMissing(part, "skipped: the server had stopped responding");
            return;
        }

        progress.Show($"{archive.Files} files; reading {part}");
        try
        {
            await read();
            noResponseCount = 0;
        }
        catch (ApiServerException failure)
        {
            noResponseCount = failure.Code is null ? noResponseCount + 1 : 0;
            archive.AddMissing(part, failure.Message);
        }
    }

    private async Task AddBackupsAsync(CancellationToken cancellationToken)
    {
        await TryReadAsync("objects/cronjobs", () => AddKindAsync(EntityType.Of<V1CronJob>(), ClusterLabels.Cluster, cancellationToken));

        // The Jobs and pods that verify the backup archive carry the cluster's name in a label of their own.
        foreach (var kind in new[] { EntityType.Of<V1Job>(), EntityType.Of<V1Pod>() })
        {
            await TryReadAsync($"objects/{kind.Plural}", () => AddKindAsync(kind, ObjectMetadata.VerifiesLabel, cancellationToken));
        }

        // PaxosBackups that users create have no cluster label.
        await TryReadAsync($"objects/{PaxosBackup.Plural}", async () =>
        {
            var kind = ClusterApi.Clusters with { Kind = PaxosBackup.KindName, Plural = PaxosBackup.Plural };
            var all = await api.ListAsync(kind, Namespace, null, null, cancellationToken);
            foreach (var backup in all.Where(item => (string?)item["spec"]?["cluster"] == name))
            {
                await AddObjectAsync($"objects/{kind.Plural}/{NameOf(backup)}.yaml", backup, cancellationToken);
            }
        });
    }

    private async Task AddKindAsync(EntityType kind, string label, CancellationToken cancellationToken)
    {
        foreach (var item in await api.ListAsync(kind, Namespace, $"{label}={name}", null, cancellationToken))
        {
            await AddObjectAsync($"objects/{kind.Plural}/{NameOf(item)}.yaml", item, cancellationToken);
            objectNames.Add(NameOf(item));
            if (kind.Kind == "Pod")
            {
                pods.Add(item);
            }
        }
    }

    private async Task AddObjectAsync(string file, JsonObject item, CancellationToken cancellationToken)
    {
        foreach (var container in ContainersOf(item["spec"]?["template"]?["spec"] ?? item["spec"]))
        {
            images.Add((string?)container["image"] ?? "");
        }

        await archive.AddAsync(file, item, cancellationToken);
    }

    private async Task AddEventsAsync(CancellationToken cancellationToken)
    {
        var events = await api.ListAsync(EntityType.Of<Corev1Event>(), Namespace, null, null, cancellationToken);
        var clusterEvents = events
            .Where(item => objectNames.Contains((string?)item["involvedObject"]?["name"] ?? ""))
            .OrderBy(item => (string?)item["lastTimestamp"] ?? (string?)item["eventTime"] ?? "", StringComparer.Ordinal)
            .TakeLast(EventsMax);
        var list = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "List",
            ["items"] = new JsonArray([.. clusterEvents.Select(item => item.DeepClone())]),
        };
        await archive.AddAsync("events.yaml", list, cancellationToken);
    }

    private async Task AddPodAsync(JsonObject pod, string @namespace, string folder, CancellationToken cancellationToken)
    {
        foreach (var container in ContainersOf(pod["spec"]).Select(NameOfContainer))
        {
            var file = $"{folder}/{NameOf(pod)}/{container}";
            await TryReadAsync($"{file}.log", () => AddLogAsync($"{file}.log", pod, @namespace, container, false, cancellationToken));
            if (HasRestarted(pod, container))
            {
                await TryReadAsync(
                    $"{file}.previous.log", () => AddLogAsync($"{file}.previous.log", pod, @namespace, container, true, cancellationToken));
            }
        }
    }

    private async Task AddLogAsync(
        string file, JsonObject pod, string @namespace, string container, bool isPrevious, CancellationToken cancellationToken)
    {
        (string, string?)[] query =
        [
            ("container", container),
            ("previous", isPrevious ? "true" : null),
            ("timestamps", "true"),
            ("tailLines", LogLinesMax.ToString(CultureInfo.InvariantCulture)),
        ];
        var (text, isCut) = await api.PodTextAsync(@namespace, NameOf(pod), "log", query, LogBytesMax, header: null, cancellationToken);
        var newest = text.Length > LogLengthMax ? text[^LogLengthMax..] : text;
        await archive.AddAsync(file, newest, isCut || newest.Length < text.Length, cancellationToken);
    }

    // The status is read through the API server, so that only that server has to be reachable. The nodes' network policy shuts its proxy
    // out, so that is only for those who may not forward ports. If RBAC forbids both, the manifest notes it.
    private Task AddNodeStatusAsync(JsonObject pod, CancellationToken cancellationToken)
    {
        var file = $"pods/{NameOf(pod)}/status.json";
        return TryReadAsync(file, async () =>
        {
            var hasTls = pod["metadata"]?["labels"]?[ClusterLabels.Tls] is not null;
            var port = $"{(hasTls ? "https:" : "")}{NameOf(pod)}:{NodeImage.WebPort}";
            (string, string)? header = hasTls ? await (webLogin ??= ReadWebLoginAsync(cancellationToken)) : null;
            var page = new Uri($"{(hasTls ? "https" : "http")}://localhost:{NodeImage.WebPort}/status.json");
            var (text, isCut) = await api.TryReadPageAsync(NameOf(pod), page, StatusBytesMax, header, cancellationToken) is { } forwarded
                ? (forwarded, false)
                : await api.PodTextAsync(Namespace, port, "proxy/status.json", [], StatusBytesMax, header, cancellationToken);
            await archive.AddAsync(file, text, isCut, cancellationToken);
        });
    }

    // The API server consumes the Authorization header, so the node's password goes in a separate header.
    private async Task<(string, string)> ReadWebLoginAsync(CancellationToken cancellationToken)
    {
        var secret = new ClusterSecrets(name).Web;
        archive.NeverRead = $"Secrets, except {secret}, whose password was used to read the nodes' status and is not in this archive";
        var password = (await api.ReadSecretAsync(secret, cancellationToken)).GetValueOrDefault(ClusterSecrets.PasswordKey, "");
        var login = Encoding.UTF8.GetBytes($"{ClusterSecrets.WebUser}:{password.TrimEnd('\n')}");
        return ("Paxos-Authorization", $"Basic {Convert.ToBase64String(login)}");
    }

    private async Task AddOperatorAsync(JsonObject deployment, CancellationToken cancellationToken)
    {
        var @namespace = (string?)deployment["metadata"]?["namespace"] ?? "";
        var folder = $"operator/{@namespace}";
        await AddObjectAsync($"{folder}/{NameOf(deployment)}.yaml", deployment, cancellationToken);
        var matchLabels = deployment["spec"]?["selector"]?["matchLabels"] as JsonObject ?? [];
        var selector = string.Join(',', matchLabels.Select(label => $"{label.Key}={label.Value}"));
        var operatorPods = new List<JsonObject>();
        await TryReadAsync($"{folder}/pods", async () =>
            operatorPods.AddRange(await api.ListAsync(EntityType.Of<V1Pod>(), @namespace, selector, null, cancellationToken)));
        foreach (var pod in operatorPods)
        {
            await AddObjectAsync($"{folder}/{NameOf(pod)}/pod.yaml", pod, cancellationToken);
            await AddPodAsync(pod, @namespace, folder, cancellationToken);
        }
    }

    private async Task<JsonObject> DescribeClusterAsync(ClusterFindings findings, CancellationToken cancellationToken)
    {
        string? serverVersion = null;
        await TryReadAsync("versions", async () =>
            serverVersion = (string?)(await api.GetAsync("version", cancellationToken))["gitVersion"]);
        return new JsonObject
        {
            ["cluster"] = name,
            ["namespace"] = Namespace,
            ["server"] = api.Target.Connection.Host,
            ["kubernetes"] = serverVersion,
            ["nodes"] = findings.Status.Version?.Current,
            ["nodesWanted"] = findings.Cluster.Spec.Version,
            ["images"] = images.ToJsonArray(),
        };
    }

    private static string NameOf(JsonObject item) => (string?)item["metadata"]?["name"] ?? "";

    private static IEnumerable<JsonObject> ContainersOf(JsonNode? podSpec) =>
        (podSpec?["containers"] as JsonArray ?? []).OfType<JsonObject>();

    private static string NameOfContainer(JsonObject container) => (string?)container["name"] ?? "";

    private static bool HasRestarted(JsonObject pod, string container) => (pod["status"]?["containerStatuses"] as JsonArray ?? [])
        .Any(status => (string?)status?["name"] == container && ((int?)status?["restartCount"] ?? 0) > 0);
}
