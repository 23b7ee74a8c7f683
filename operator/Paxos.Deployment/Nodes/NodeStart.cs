using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>The settings that decide how a cluster with an empty store starts, for both Kubernetes and Swarm.</summary>
public static class NodeStart
{
    public const string RootSetting = "initial-root-password-file";

    /// <summary>The least amount by which a restore increases the revision: the node's default for <c>bump-revision</c>.</summary>
    public const long RevisionBump = 1_000_000_000;

    public static readonly string RootVariable = NodeImage.VariableOf(RootSetting);
    public static readonly string SourceVariable = NodeImage.VariableOf(NodeReplica.SourceSetting);

    /// <summary>Whether the spec has a source and a restore, and the nodes take the source.</summary>
    public static bool SkipsRestore(ClusterSpec spec) => spec is { ReplicaOf: not null, Bootstrap: not null };

    /// <summary>
    /// What a node gets of <c>spec.replicaOf</c>. A learner must know of it, or it would restore a second primary, or
    /// wait beside the archive's earlier copy.
    /// </summary>
    public static ReplicaSpec? SourceFor(ClusterSpec spec, IEnumerable<string> roles) => spec.ReplicaOf switch
    {
        var source when roles.Contains(NodeNames.Client) => source,
        { } source when roles.Contains(NodeNames.Learner) && (SkipsRestore(spec) || ChecksArchive(spec)) =>
            new() { Endpoints = source.Endpoints },
        _ => null,
    };

    private static bool ChecksArchive(ClusterSpec spec) =>
        spec.Backup is not null && NodeVersion.IsAtLeast(spec.Version, NodeVersion.ArchiveCheck);
}
