using System.Text.Json.Nodes;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Primitives;

namespace Paxos.Swarm;

/// <summary>
/// The small volume in which the nodes of one host keep their <see cref="VolumeStamp"/>. It outlives the swarm's own records. It is not a
/// part of the first data volume, because owners could not delete that while a service mounts it.
/// </summary>
public static class StampVolume
{
    /// <summary>It sorts after the data volumes. <c>service update</c> sorts mounts, and another order would restart the node.</summary>
    public const string Name = "stamps";

    public static readonly string Variable = NodeImage.VariableOf("volume-stamp");

    public static string NameIn(string stack) => $"{stack}_{Name}";

    public static IReadOnlyDictionary<string, string> LabelsOf(string stack) =>
        new Dictionary<string, string> { [ClusterLabels.Cluster] = stack };

    /// <param name="volume">The name within the stack.</param>
    public static VolumeStamp StampOf(string volume, long choice) => new(volume, choice, KeptSettings.EpochOf(volume));

    /// <summary>The stamp of a running service; null if it has none.</summary>
    public static VolumeStamp? Read(JsonNode spec) => VolumeStamp.Parse(KeptSettings.VariableOf(spec, Variable));

    /// <summary>The options of <c>docker service update</c> that give a node the stamp and its volume, or take them away.</summary>
    /// <param name="version">The node's next version. A tag that is no version changes nothing.</param>
    /// <param name="choice">That of the stack's record; null if it has none.</param>
    public static IReadOnlyList<string> ListUpgradeOptions(string stack, JsonNode spec, string version, long? choice)
    {
        if (Read(spec) is not null)
        {
            var isUnknown = NodeVersion.IsBelow(version, NodeVersion.VolumeStamps);
            return isUnknown ? ["--env-rm", Variable, "--mount-rm", NodeImage.StampsFolder] : [];
        }

        if (!NodeVersion.IsAtLeast(version, NodeVersion.VolumeStamps) || KeptSettings.VolumeOf(spec, stack) is not { } volume)
        {
            return [];
        }

        var labels = LabelsOf(stack).Append(new(DockerServiceSpec.StackLabel, stack)).Select(it => $",volume-label={it.Key}={it.Value}");
        return
        [
            "--env-add", $"{Variable}={StampOf(volume, choice ?? RecoveryName.OfVolume(volume))}",
            "--mount-add", $"type=volume,source={NameIn(stack)},target={NodeImage.StampsFolder},volume-driver=local{string.Concat(labels)}",
        ];
    }
}
