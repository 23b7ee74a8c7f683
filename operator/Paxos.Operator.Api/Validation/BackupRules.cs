using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Validation;

/// <summary>Rules about the archive, and about the state that a new cluster begins from.</summary>
internal static class BackupRules
{
    public static void Check(PaxosCluster cluster, FindingList findings)
    {
        var (backup, from) = (cluster.Spec.Backup, cluster.Spec.Bootstrap?.FromBackup);
        var destinations = NodeArchive.DestinationsOf(cluster.Spec);
        foreach (var (path, destination) in destinations.Where(it => (it.Place.S3 is null) == (it.Place.Volume is null)))
        {
            findings.AddError("backup-destination", path,
                $"{path} must have either s3 or volume. It has {(destination.S3 is null ? "neither" : "both")}.");
        }

        if (new[] { from?.At, from?.Revision, from?.Name }.OfType<string>().ToList() is { Count: > 1 } given)
        {
            findings.AddError("bootstrap-state", "spec.bootstrap.fromBackup",
                $"spec.bootstrap.fromBackup must have at most one of at, revision and name. It has {string.Join(" and ", given)}.");
        }

        if ((backup is not null || from is not null) && !NodeVersion.IsAtLeast(cluster, NodeVersion.Archive))
        {
            findings.AddError("backup-version", "spec.version",
                $"spec.version must be {NodeVersion.Archive} or later with spec.backup or spec.bootstrap: older nodes have no archive. "
                    + $"It is {cluster.Spec.Version}.");
        }
    }
}
