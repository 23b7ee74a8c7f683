using System.Text.RegularExpressions;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>
/// Translates <c>spec.backup</c> and <c>spec.bootstrap</c> into learner settings, for both Kubernetes and Swarm. The <c>archive</c>
/// settings configure backups, and the <c>begin-</c> settings configure a restore.
/// </summary>
public static partial class NodeArchive
{
    private const string KeysEntry = "keys";

    public static IEnumerable<(string Path, DestinationSpec Place)> DestinationsOf(ClusterSpec spec)
    {
        if (spec.Backup is { } backup)
        {
            yield return ("spec.backup.destination", backup.Destination);
        }

        if (spec.Bootstrap is { } bootstrap)
        {
            yield return ("spec.bootstrap.fromBackup.destination", bootstrap.FromBackup.Destination);
        }
    }

    /// <summary>The mount path of a PersistentVolumeClaim that holds a backup archive.</summary>
    public static string FolderOf(VolumeSpec volume) => $"/archives/{volume.ClaimName}";

    /// <summary>Whether the learners are to keep the applications' CA and passwords in the archive.</summary>
    public static bool SavesCredentials(ClusterSpec spec) => spec.Backup?.EncryptionSecret is not null && KnowsCredentials(spec);

    /// <summary>Whether the learners may find a CA and passwords in an archive.</summary>
    public static bool ReadsCredentials(ClusterSpec spec) =>
        (spec.Bootstrap?.FromBackup.EncryptionSecret ?? spec.Backup?.EncryptionSecret) is not null && KnowsCredentials(spec);

    public static IReadOnlyList<NodeSecret> SecretsOf(ClusterSpec spec)
    {
        var backup = spec.Backup;
        var restore = spec.Bootstrap?.FromBackup;
        (string Setting, string? Name, string? Entry)[] secrets =
        [
            ("archive-key-file", backup?.EncryptionSecret, KeysEntry),
            ("archive-credentials", backup?.Destination.S3?.CredentialsSecret, null),
            ("archive-ca-file", backup?.Destination.S3?.CaSecret, ClusterSecrets.AuthorityKey),
            ("begin-key-file", restore?.EncryptionSecret, KeysEntry),
            ("begin-credentials", restore?.Destination.S3?.CredentialsSecret, null),
            ("begin-ca-file", restore?.Destination.S3?.CaSecret, ClusterSecrets.AuthorityKey),
        ];
        return [.. secrets.Where(it => it.Name is not null).Select(it => new NodeSecret(it.Setting, it.Name!, it.Entry))];
    }

    /// <param name="pathOf">Where the platform puts a secret.</param>
    public static IEnumerable<KeyValuePair<string, string>> Variables(ClusterSpec spec, Func<NodeSecret, string> pathOf)
    {
        var backup = spec.Backup;
        var restore = spec.Bootstrap?.FromBackup;
        (string Setting, string? Value)[] settings =
        [
            ("archive", backup is null ? null : UrlOf(backup.Destination)),
            ("archive-interval", backup is null ? null : $"{backup.IntervalSeconds}s"),
            ("archive-keep", backup?.Keep),
            ("begin-from", restore is null ? null : SourceOf(restore)),
            ("begin-allow-empty", restore?.AllowEmpty == true ? "true" : null),
            .. SecretsOf(spec).Select(secret => (secret.Setting, pathOf(secret))),
        ];
        return settings.Where(it => it.Value is not null).Select(it => KeyValuePair.Create(NodeImage.VariableOf(it.Setting), it.Value!));
    }

    /// <summary>Returns the archive and the recovery target of a restore, in the format of the node's setting.</summary>
    public static string SourceOf(FromBackupSpec from) => $"{UrlOf(from.Destination)}#{RecoveryTargetOf(from)}".TrimEnd('#');

    private static bool KnowsCredentials(ClusterSpec spec) =>
        spec.Tls.IsEnabled && NodeVersion.IsAtLeast(spec.Version, NodeVersion.ArchivedCredentials);

    private static string UrlOf(DestinationSpec destination) => destination.S3 is { } s3
        ? $"s3://{s3.Bucket}/{s3.Prefix}?{OptionsOf(s3)}".TrimEnd('?')
        : FolderOf(destination.Volume!);

    private static string OptionsOf(S3Spec s3) =>
        Join('&', ("endpoint", s3.Endpoint), ("region", s3.Region), ("addressing", s3.Addressing?.ToString().ToLowerInvariant()));

    private static string RecoveryTargetOf(FromBackupSpec restore) => Join(
        ',',
        ("cluster", restore.ClusterId),
        ("timeline", restore.Timeline),
        ("at", NormalizeUtcOffset(restore.At ?? "")),
        ("revision", restore.Revision),
        ("backup", restore.Name));

    // The text is in the pods of running clusters and in status.restore.source, so another spelling would count as another source.
    private static string NormalizeUtcOffset(string time) =>
        Offset().Replace(time, offset => $"{offset.Groups[1]}:{offset.Groups[2].Value.PadLeft(2, '0')}");

    private static string Join(char separator, params (string Name, string? Value)[] pairs) =>
        string.Join(separator, pairs.Where(pair => !string.IsNullOrEmpty(pair.Value)).Select(pair => $"{pair.Name}={pair.Value}"));

    [GeneratedRegex("([-+][0-9]{2}):?([0-9]{2})?( [A-Z]+)?$")]
    private static partial Regex Offset();
}
