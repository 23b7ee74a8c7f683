using System.Text.Json.Nodes;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Validation;

/// <summary>Validates the <c>podTemplate</c> fields, and the labels and annotations of claims.</summary>
internal static class PodTemplateRules
{
    /// <summary>The variables that the operator sets in each node.</summary>
    private static readonly string[] ReservedVariables = ["POD_NAME", "POD_NUMBER"];

    private static readonly string[] ReservedVolumes = ["data", "tmp", NodeImage.TlsVolume];

    private static readonly string[] ReservedMountPaths = [NodeImage.DataFolder, "/tmp", NodeImage.TlsFolder];

    public static void Check(ClusterSpec spec, FindingList findings)
    {
        CheckTemplate("spec.podTemplate", spec.PodTemplate, findings);
        CheckTemplate("spec.proposers.podTemplate", spec.Proposers.PodTemplate, findings);
        CheckTemplate("spec.acceptors.podTemplate", spec.Acceptors.PodTemplate, findings);
        CheckTemplate("spec.learners.podTemplate", spec.Learners.PodTemplate, findings);
        CheckTemplate("spec.clients.podTemplate", spec.Clients.PodTemplate, findings);
        CheckKeys("spec.acceptors.storage.labels", spec.Acceptors.Storage.Labels.Keys, findings);
        CheckKeys("spec.acceptors.storage.annotations", spec.Acceptors.Storage.Annotations.Keys, findings);
        CheckKeys("spec.learners.storage.labels", spec.Learners.Storage.Labels.Keys, findings);
        CheckKeys("spec.learners.storage.annotations", spec.Learners.Storage.Annotations.Keys, findings);
    }

    private static void CheckTemplate(string path, PodTemplateSpec template, FindingList findings)
    {
        CheckKeys($"{path}.labels", template.Labels.Keys, findings);
        CheckKeys($"{path}.annotations", template.Annotations.Keys, findings);
        CheckNames($"{path}.env", template.Env, "name", ReservedVariables, findings);
        CheckNames($"{path}.volumes", template.Volumes, "name", ReservedVolumes, findings);
        CheckNames($"{path}.volumeMounts", template.VolumeMounts, "mountPath", ReservedMountPaths, findings);
    }

    private static void CheckKeys(string path, IEnumerable<string> keys, FindingList findings)
    {
        foreach (var key in keys.Where(IsReserved))
        {
            findings.AddError(
                "reserved-keys",
                path,
                $"A key of {path} must not begin with {ClusterLabels.Prefix} or com.docker.: those are reserved. It is '{key}'.");
        }

        static bool IsReserved(string key) =>
            key.StartsWith(ClusterLabels.Prefix, StringComparison.Ordinal) || key.StartsWith("com.docker.", StringComparison.Ordinal);
    }

    private static void CheckNames(string path, PodPart? part, string fieldName, string[] reserved, FindingList findings)
    {
        var names = NamesIn(part, fieldName).ToList();
        foreach (var name in names.Where(name => reserved.Contains(name.TrimEnd('/'), StringComparer.Ordinal)))
        {
            findings.AddError(
                "reserved-names", path, $"{path} must not have a {fieldName} that the operator reserves. It has '{name}'.");
        }

        foreach (var name in names.Where(name => name.StartsWith(NodeImage.EnvironmentPrefix, StringComparison.Ordinal)))
        {
            findings.AddError("reserved-names", path,
                $"{path} must not have a {fieldName} that begins with {NodeImage.EnvironmentPrefix}: the node's settings are fields of "
                    + $"spec.consensus, spec.gossip and spec.logging. It has '{name}'.");
        }

        foreach (var name in names.CountBy(name => name).Where(count => count.Value > 1).Select(count => count.Key))
        {
            findings.AddError("unique-names", path, $"{path} must have each {fieldName} once. It has '{name}' more than once.");
        }
    }

    private static IEnumerable<string> NamesIn(PodPart? part, string fieldName) =>
        (part?.ToJson() as JsonArray ?? []).Select(item => (string?)item![fieldName]).OfType<string>();
}
