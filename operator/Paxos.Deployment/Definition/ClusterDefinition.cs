using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Yaml;
using static Paxos.Deployment.JsonNodes;

namespace Paxos.Deployment.Definition;

/// <summary>Generates the CRD from the types. It is also a file in manifests/crd, and a test fails when that is outdated.</summary>
public static class ClusterDefinition
{
    /// <summary>The resource's name in paths.</summary>
    public const string Plural = "paxosclusters";

    public const string Name = $"{Plural}.{PaxosCluster.Group}";

    internal const string Header = "# Generated from operator/Paxos.Deployment; do not edit. UPDATE_GOLDEN=1 regenerates it.\n";

    private const string ReadyCondition = ".status.conditions[?(@.type==\"Ready\")]";

    /// <summary>Returns the definition as YAML, with a comment on its source.</summary>
    public static string ToYaml() => Header + YamlWriter.Write(ToJson());

    public static JsonObject ToJson() => Define(PaxosCluster.KindName, Plural, "pxc", Version());

    internal static JsonObject Define(string kind, string plural, string shortName, JsonObject version) => new()
    {
        ["apiVersion"] = "apiextensions.k8s.io/v1",
        ["kind"] = "CustomResourceDefinition",
        ["metadata"] = new JsonObject { ["name"] = $"{plural}.{PaxosCluster.Group}" },
        ["spec"] = new JsonObject
        {
            ["group"] = PaxosCluster.Group,
            ["names"] = new JsonObject
            {
                ["kind"] = kind,
                ["listKind"] = $"{kind}List",
                ["plural"] = plural,
                ["singular"] = kind.ToLowerInvariant(),
                ["shortNames"] = new JsonArray(shortName),

                // Not "all", so that 'kubectl delete all --all' does not delete clusters and their data.
                ["categories"] = new JsonArray("paxos"),
            },
            ["scope"] = "Namespaced",
            ["versions"] = new JsonArray(version),
        },
    };

    private static JsonObject Version() => new()
    {
        ["name"] = PaxosCluster.Version,
        ["served"] = true,
        ["storage"] = true,
        ["additionalPrinterColumns"] = new JsonArray(
            Column("Ready", $"{ReadyCondition}.status", "string", "Whether the cluster is ready."),
            Column("Leader", ".status.leader.name", "string", "The leading proposer."),
            Column("Acceptors", ".status.acceptors.summary", "string", "Ready and desired acceptors."),
            Column("Learners", ".status.learners.summary", "string", "Ready and desired learners."),
            Column("Version", ".status.version.current", "string", "The version that all nodes run."),
            Column("Phase", ".status.phase", "string", "The cluster's state in one word. Programs should read status.conditions."),
            Column("Age", ".metadata.creationTimestamp", "date", "The time since the resource was created."),
            Column("Backup", ".status.backup.lastBackup", "date", "The age of the newest base backup."),
            Column("Epoch", ".status.epoch", "integer",
                "The version number of the set of acceptors, which increases with each membership change.", isWide: true),
            Column("Message", $"{ReadyCondition}.message", "string", "Why the cluster is not ready.", isWide: true),
            Column("Service", ".status.service", "string", "Whether the cluster serves requests, as reported by its nodes.", isWide: true)),
        ["subresources"] = new JsonObject
        {
            ["status"] = new JsonObject(),
            ["scale"] = new JsonObject
            {
                ["specReplicasPath"] = ".spec.learners.replicas",
                ["statusReplicasPath"] = ".status.learners.current",
                ["labelSelectorPath"] = ".status.learners.selector",
            },
        },
        ["schema"] = new JsonObject { ["openAPIV3Schema"] = Root() },
    };

    private static JsonObject Root()
    {
        var status = DefinitionSchema.Build(
            ObjectSchema.Of(typeof(ClusterStatus)), "The cluster's observed state. Only the operator writes it.", "status");

        // Without the default, tools that wait for the status would treat a new resource as reconciled.
        status["default"] = new JsonObject { ["observedGeneration"] = -1 };
        var fields = PaxosCluster.Schema;
        return new JsonObject
        {
            ["description"] = "A strongly consistent key-value store, replicated by Multi-Paxos.",
            ["type"] = "object",
            ["required"] = new JsonArray("spec"),
            ["properties"] = new JsonObject
            {
                ["apiVersion"] = new JsonObject { ["description"] = fields.Find("apiVersion")!.Description, ["type"] = "string" },
                ["kind"] = new JsonObject { ["description"] = fields.Find("kind")!.Description, ["type"] = "string" },
                ["metadata"] = new JsonObject { ["type"] = "object" },
                ["spec"] = DefinitionSchema.Build(fields.Find("spec")!.Fields!, fields.Find("spec")!.Description, "spec"),
                ["status"] = status,
            },
            ["x-kubernetes-validations"] = DefinitionSchema.Validations(""),
        };
    }

    internal static JsonObject Column(string name, string path, string type, string description, bool isWide = false) =>
        Fields(("name", name), ("type", type), ("jsonPath", path), ("description", description), ("priority", isWide ? 1 : null));
}
