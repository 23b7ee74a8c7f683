using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Validates <c>spec.backup</c> and <c>spec.bootstrap</c>.</summary>
internal static class BackupRules
{
    public const string AccountRule =
        "spec.learners.serviceAccount.name cannot be combined with annotations. Annotate the existing ServiceAccount directly.";

    public static void Check(PaxosCluster cluster, FindingList findings)
    {
        var restore = cluster.Spec.Bootstrap?.FromBackup;
        var destinations = NodeArchive.DestinationsOf(cluster.Spec);
        foreach (var (path, destination) in destinations.Where(it => (it.Place.S3 is null) == (it.Place.Volume is null)))
        {
            findings.AddError("backup-destination", path,
                $"{path} must have either s3 or volume. It has {(destination.S3 is null ? "neither" : "both")}.");
        }

        if (new[] { restore?.At, restore?.Revision, restore?.Name }.OfType<string>().ToList() is { Count: > 1 } targets)
        {
            findings.AddError("bootstrap-state", "spec.bootstrap.fromBackup",
                $"spec.bootstrap.fromBackup must have at most one of at, revision and name. It has {string.Join(" and ", targets)}.");
        }

        if (cluster.Spec.Learners.ServiceAccount is { Name: { } account, Annotations.Count: > 0 })
        {
            findings.AddError("service-account", "spec.learners.serviceAccount.name", $"{AccountRule} It is {account}.");
        }

        if (restore is not null && FindConflict(cluster.Spec, restore) is { } conflict)
        {
            findings.AddWarning("bootstrap-conflict", "spec.bootstrap.fromBackup", conflict);
        }
    }

    // These are warnings, because a cluster that has its data runs well with each of them.
    private static string? FindConflict(ClusterSpec spec, FromBackupSpec restore)
    {
        var target = restore.At ?? restore.Revision ?? restore.Name;
        return restore switch
        {
            { AllowEmpty: not true } => null,
            _ when target is not null =>
                $"spec.bootstrap.fromBackup.allowEmpty has no effect beside the recovery target {target}. "
                + "Remove the target for automatic recovery of the newest state, or else allowEmpty.",
            _ when spec.Backup is { } backup && PlaceOf(backup.Destination) != PlaceOf(restore.Destination) =>
                $"spec.bootstrap.fromBackup recovers automatically from {PlaceOf(restore.Destination)}, but spec.backup writes to "
                + $"{PlaceOf(backup.Destination)}. Give both the same destination, unless the one is a mirror of the other.",
            _ => null,
        };

        static string PlaceOf(DestinationSpec place) =>
            place.S3 is { } s3 ? $"s3://{s3.Bucket}/{s3.Prefix?.Trim('/')}" : $"the claim {place.Volume?.ClaimName}";
    }
}
