using System.Text.Json.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Schema;
using Paxos.Operator.Api.Yaml;
using static Paxos.Operator.Api.Definition.ClusterDefinition;

namespace Paxos.Operator.Api.Definition;

/// <summary>Generates the custom resource definition of <see cref="PaxosBackup"/>, as <see cref="ClusterDefinition"/> does.</summary>
public static class BackupDefinition
{
    public const string Name = $"{PaxosBackup.Plural}.{PaxosCluster.Group}";

    public static string ToYaml() => Header + YamlWriter.Write(Define(PaxosBackup.KindName, PaxosBackup.Plural, "pxb", Version()));

    private static JsonObject Version() => new()
    {
        ["name"] = PaxosCluster.Version,
        ["served"] = true,
        ["storage"] = true,
        ["additionalPrinterColumns"] = new JsonArray(
            Column("Cluster", ".spec.cluster", "string", "Whose backup it is."),
            Column("Phase", ".status.phase", "string", "Pending, Running, Completed, Expired or Failed."),
            Column("Backup", ".status.backup", "string", "Its name in the archive."),
            Column("Revision", ".status.revision", "integer", "The store's revision."),
            Column("Bytes", ".status.bytes", "integer", "Its size before compression."),
            Column("Verified", ".status.verified", "date", "How long ago it was verified."),
            Column("Age", ".status.date", "date", "The age of its state."),
            Column("Message", ".status.message", "string", "What it waits for.", isWide: true)),
        ["subresources"] = new JsonObject { ["status"] = new JsonObject() },
        ["schema"] = new JsonObject { ["openAPIV3Schema"] = Root() },
    };

    private static JsonObject Root()
    {
        var spec = DefinitionSchema.Build(ObjectSchema.Of(typeof(PaxosBackupSpec)), "Which backup is wanted.", "backup");
        spec["x-kubernetes-validations"] = new JsonArray(new JsonObject
        {
            ["rule"] = "self.cluster == oldSelf.cluster",
            ["message"] = "spec.cluster cannot be changed. Create another PaxosBackup.",
        });
        var status = DefinitionSchema.Build(ObjectSchema.Of(typeof(PaxosBackupStatus)), "What the operator sees.", "status");
        status["default"] = new JsonObject
        {
            ["phase"] = PaxosBackupStatus.Pending,
            ["message"] = "Waits for a running PaxosCluster of the name in spec.cluster, which must have spec.backup.",
        };
        return new JsonObject
        {
            ["description"] = "A backup of a PaxosCluster. Create one to make a backup now; the others are listed as this kind too.",
            ["type"] = "object",
            ["required"] = new JsonArray("spec"),
            ["properties"] = new JsonObject { ["spec"] = spec, ["status"] = status },
        };
    }
}
