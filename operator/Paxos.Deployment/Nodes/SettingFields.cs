using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Nodes;

/// <summary>Rewrites a node's advice for the owner of a PaxosCluster, who sets fields of the resource and not settings of nodes.</summary>
public static partial class SettingFields
{
    private static readonly FrozenDictionary<string, string> FieldsBySetting = ObjectSchema.Of(typeof(ClusterSpec)).Leaves()
        .Where(leaf => leaf.Field.NodeSetting is not null)
        .Select(leaf => KeyValuePair.Create(leaf.Field.NodeSetting!, leaf.Path))
        .Concat(new Dictionary<string, string>
        {
            ["archive-interval"] = "backup.intervalSeconds",
            ["archive-keep"] = "backup.keep",
            ["archive-key-file"] = "backup.encryptionSecret",
            ["archive-credentials"] = "backup.destination.s3.credentialsSecret",
            ["archive-ca-file"] = "backup.destination.s3.caSecret",
            ["restore-from"] = "bootstrap.fromBackup",
            ["begin-from"] = "bootstrap.fromBackup",
            ["begin-allow-empty"] = "bootstrap.fromBackup.allowEmpty",
            ["begin-key-file"] = "bootstrap.fromBackup.encryptionSecret",
            ["begin-credentials"] = "bootstrap.fromBackup.destination.s3.credentialsSecret",
            ["begin-ca-file"] = "bootstrap.fromBackup.destination.s3.caSecret",
            ["replica-of"] = "replicaOf",
            ["replica-user"] = "replicaOf.user",
            ["replica-ca-file"] = "replicaOf.caSecret",
            ["replica-cert-file"] = "replicaOf.certificateSecret",
            ["replica-password-file"] = "replicaOf.passwordSecret",
            ["preferred-leaders"] = "preferredLeaders",
        })
        .ToFrozenDictionary(pair => pair.Key, pair => $"spec.{pair.Value}");

    public static string Translate(string text, ClusterSpec spec) =>
        Setting().Replace(BothForms().Replace(text, "${fields}"), match => match.Groups["name"].Value switch
        {
            "memory-mebibytes" => NodeMemory.FieldOf(NodeNames.PodRoleOf(spec, NodeNames.Learner)),
            var name => FieldsBySetting.GetValueOrDefault(name, match.Value),
        });

    // Advice for a setting and its value, followed by the same for the resource.
    [GeneratedRegex(@"[a-z-]+ to \S+ on every learner \(in a PaxosCluster: (?<fields>[^)]+)\)")]
    private static partial Regex BothForms();

    // A whole word with hyphens, but not a part of a path, an object's name in a command, or an option of paxosctl.
    [GeneratedRegex(@"(?<=^|[ (])(?<!Secret |-n )(--(?=memory-))?(?<name>[a-z]+(-[a-z]+)+)(?![-/\w])( \(\w+ in a PaxosCluster\))?")]
    private static partial Regex Setting();
}
