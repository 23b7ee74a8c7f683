using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Yaml;
using static Paxos.Deployment.Definition.ClusterDefinition;

namespace Paxos.Deployment.Definition;

/// <summary>Generates the CRD of <see cref="PaxosBackup"/>, as <see cref="ClusterDefinition"/> does.</summary>
internal static class BackupDefinition
{
    public const string Name = $"{PaxosBackup.Plural}.{PaxosCluster.Group}";

    public static string ToYaml() => Header + YamlWriter.Write(Define(PaxosBackup.KindName, PaxosBackup.Plural, "pxb", Version()));

    private static JsonObject Version() => new()
    {
        ["name"] = PaxosCluster.Version,
        ["served"] = true,
        ["storage"] = true,
        ["additionalPrinterColumns"] = new JsonArray(
            Column("Cluster", ".spec.cluster", "string", "The cluster that is backed up."),
            Column("Phase", ".status.phase", "string", "Pending, Running, Completed, Expired or Failed."),
            Column("Backup", ".status.backup", "string", "The backup's name in the archive."),
            Column("Revision", ".status.revision", "integer", "The store's revision."),
            Column("Bytes", ".status.bytes", "integer", "The backup's uncompressed size."),
            Column("Verified", ".status.verified", "date", "The time since the backup was last verified."),
            Column("Age", ".status.date", "date", "The age of the data in the backup."),
            Column("Message", ".status.message", "string", "Why the backup is waiting or has failed.", isWide: true)),
        ["subresources"] = new JsonObject { ["status"] = new JsonObject() },
        ["schema"] = new JsonObject { ["openAPIV3Schema"] = Root() },
    };

    private static JsonObject Root()
    {
        var spec = DefinitionSchema.Build(ObjectSchema.Of(typeof(PaxosBackupSpec)), "The requested backup.", "backup");
        spec["x-kubernetes-validations"] = new JsonArray(new JsonObject
        {
            ["rule"] = "self.cluster == oldSelf.cluster",
            ["message"] = "spec.cluster cannot be changed. Create another PaxosBackup.",
        });
        var status = DefinitionSchema.Build(ObjectSchema.Of(typeof(PaxosBackupStatus)), "The backup's observed state.", "status");
        status["default"] = new JsonObject
        {
            ["observedGeneration"] = -1,
            ["phase"] = PaxosBackupStatus.Pending,
            ["message"] = "Waiting for the PaxosCluster named in spec.cluster. It must be running and have spec.backup.",
        };
        return new JsonObject
        {
            ["description"] =
                "A backup of a PaxosCluster. Create one to take a backup now. The operator also creates one for each automatic backup.",
            ["type"] = "object",
            ["required"] = new JsonArray("spec"),
            ["properties"] = new JsonObject { ["spec"] = spec, ["status"] = status },
        };
    }
}
