using System.Text.Json.Nodes;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Cli.Operator;

/// <summary>
/// Finds what would keep the pods of a recovered cluster from being scheduled. The operator stops the survivors first, and may not read
/// hosts or volumes. Free CPU and memory, affinities and the capacity of a storage driver are not checked.
/// </summary>
internal sealed class RecoveryScheduling(
    ClusterSpec spec, IReadOnlyList<JsonObject> hosts, IReadOnlyList<JsonObject> classes, IReadOnlyList<JsonObject> volumes)
{
    private const string HostLabel = "kubernetes.io/hostname";

    private string[] DiskRoles => spec.IsCombined ? [NodeNames.Acceptor] : [NodeNames.Acceptor, NodeNames.Learner];

    /// <param name="survivor">The host whose volume a new learner mounts beside its own; null if the data comes from elsewhere.</param>
    /// <returns>Null if none is found.</returns>
    public string? FindObstacle(string? survivor)
    {
        var reader = hosts.FirstOrDefault(host => NameOf(host) == survivor);
        var readerRole = NodeNames.PodRoleOf(spec, NodeNames.Learner);
        return DiskRoles.Select(FindMissingHost)
            .Concat(DiskRoles.Select(role => FindMissingVolume(role, role == readerRole ? reader : null)))
            .Append(reader is not null && !ListUsable(readerRole).Contains(reader)
                ? $"A new {readerRole} must mount the survivor's volume on {survivor}, and may not run there. Uncordon that host, or "
                    + "allow it in spec.placement."
                : null)
            .FirstOrDefault(obstacle => obstacle is not null);
    }

    private static string? NameOf(JsonObject item) => (string?)item["metadata"]?["name"];

    private static string? LabelOf(JsonObject host, string key) => (string?)host["metadata"]?["labels"]?[key];

    private static IEnumerable<JsonNode> Items(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonNode>();

    // Local volumes name their hosts with the operator In. Any other counts as met.
    private static bool Reaches(JsonObject host, JsonObject volume) =>
        volume["spec"]?["nodeAffinity"]?["required"]?["nodeSelectorTerms"] is not { } terms
        || Items(terms).Any(term => Items(term["matchExpressions"]).All(rule => (string?)rule["operator"] != "In"
            || Items(rule["values"]).Any(value => (string?)value == LabelOf(host, (string)rule["key"]!))));

    private IReadOnlyList<string> NamedHosts(string role) =>
        role == NodeNames.Acceptor ? spec.Placement.AcceptorNodes : spec.Placement.LearnerNodes;

    private List<JsonObject> ListUsable(string role)
    {
        var template = NodeNames.SpecOf(spec, role).PodTemplate;
        var hasTolerations = (template.Tolerations ?? spec.PodTemplate.Tolerations) is not null;
        return
        [
            .. from host in hosts
               where (bool?)host["spec"]?["unschedulable"] != true
               where Items(host["status"]?["conditions"]).Any(it => (string?)it["type"] == "Ready" && (string?)it["status"] == "True")
               where hasTolerations || Items(host["spec"]?["taints"]).All(taint => (string?)taint["effect"] == "PreferNoSchedule")
               where spec.Placement.NodeSelector.ExceptBy(template.NodeSelector.Keys, label => label.Key).Concat(template.NodeSelector)
                   .All(label => LabelOf(host, label.Key) == label.Value)
               where NamedHosts(role) is not [_, ..] named || named.Contains(LabelOf(host, HostLabel))
               select host,
        ];
    }

    // A new cluster forms only when all its acceptors run.
    private string? FindMissingHost(string role)
    {
        var usable = ListUsable(role);
        var isAcceptor = role == NodeNames.Acceptor;
        if (isAcceptor && NamedHosts(role).Except(usable.Select(host => LabelOf(host, HostLabel))).ToArray() is [_, ..] absent)
        {
            return $"spec.placement.acceptorNodes names {string.Join(", ", absent)}, where no pod can start. Name hosts that are ready.";
        }

        var places = usable.Select(host => LabelOf(host, spec.Placement.TopologyKey)).Distinct().Count();
        return places == 0 ? $"No host that is ready can run a {role}. Add one, or change spec.placement."
            : isAcceptor && spec.Placement.AcceptorSpread == Spread.Required && places < spec.Acceptors.Replicas
                ? $"spec.placement.acceptorSpread is Required, and only {places} of {spec.Acceptors.Replicas} acceptors would find a "
                    + "place. Add hosts, or set it to Preferred."
                : null;
    }

    private string? FindMissingVolume(string role, JsonObject? reader)
    {
        var name = ClassOf(role);
        var storageClass = classes.FirstOrDefault(it => NameOf(it) == name);
        if (storageClass is not null && (string?)storageClass["provisioner"] != "kubernetes.io/no-provisioner")
        {
            return null;
        }

        var free = volumes.Where(volume => (string?)volume["status"]?["phase"] == "Available"
            && ((string?)volume["spec"]?["storageClassName"] ?? "") == name && ListUsable(role).Any(host => Reaches(host, volume)))
            .ToList();
        var needed = DiskRoles.Where(other => ClassOf(other) == name).Sum(other => NodeNames.CountOf(spec, other));
        var fact = $"The storage class '{name}' creates no volumes, and";
        return free.Count < needed ? $"{fact} {free.Count} of the {needed} that are needed are available on ready hosts. Create more."
            : reader is not null && !free.Any(volume => Reaches(reader, volume))
                ? $"{fact} none is available on {NameOf(reader)}, where a new {role} must mount the survivor's beside its own. Create one."
                : null;
    }

    private string ClassOf(string role) =>
        (role == NodeNames.Acceptor ? spec.Acceptors.Storage.StorageClassName : spec.Learners.Storage.StorageClassName)
        ?? classes.Where(it => (string?)it["metadata"]?["annotations"]?["storageclass.kubernetes.io/is-default-class"] == "true")
            .Select(NameOf).FirstOrDefault()
        ?? "";
}
