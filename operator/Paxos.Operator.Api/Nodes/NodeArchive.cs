using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Nodes;

/// <summary>A secret that a learner reads.</summary>
/// <param name="Setting">The learner's setting with its path.</param>
/// <param name="HasKeys">Whether it has the archive's keys; otherwise S3's credentials.</param>
public sealed record ArchiveSecret(string Setting, string Name, bool HasKeys);

/// <summary>What <c>spec.backup</c> and <c>spec.bootstrap</c> mean for a learner, on every platform.</summary>
public static class NodeArchive
{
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

    /// <summary>Where a claim with an archive is mounted.</summary>
    public static string FolderOf(VolumeSpec volume) => $"/archives/{volume.ClaimName}";

    public static IReadOnlyList<ArchiveSecret> SecretsOf(ClusterSpec spec)
    {
        var (backup, from) = (spec.Backup, spec.Bootstrap?.FromBackup);
        (string Setting, string? Name, bool HasKeys)[] secrets =
        [
            ("archive-key-file", backup?.EncryptionSecret, true),
            ("archive-credentials", backup?.Destination.S3?.CredentialsSecret, false),
            ("begin-key-file", from?.EncryptionSecret, true),
            ("begin-credentials", from?.Destination.S3?.CredentialsSecret, false),
        ];
        return [.. secrets.Where(it => it.Name is not null).Select(it => new ArchiveSecret(it.Setting, it.Name!, it.HasKeys))];
    }

    /// <param name="pathOf">Where the platform puts a secret.</param>
    public static IEnumerable<KeyValuePair<string, string>> Variables(ClusterSpec spec, Func<ArchiveSecret, string> pathOf)
    {
        var (backup, from) = (spec.Backup, spec.Bootstrap?.FromBackup);
        var state = Join(',', ("cluster", from?.ClusterId), ("at", from?.At), ("revision", from?.Revision), ("backup", from?.Name));
        (string Setting, string? Value)[] settings =
        [
            ("archive", backup is null ? null : UrlOf(backup.Destination)),
            ("archive-interval", backup is null ? null : $"{backup.IntervalSeconds}s"),
            ("archive-keep", backup?.Keep),
            ("begin-from", from is null ? null : $"{UrlOf(from.Destination)}#{state}".TrimEnd('#')),
            .. SecretsOf(spec).Select(secret => (secret.Setting, pathOf(secret))),
        ];
        return settings.Where(it => it.Value is not null).Select(it => KeyValuePair.Create(NodeImage.VariableOf(it.Setting), it.Value!));
    }

    private static string UrlOf(DestinationSpec destination) => destination.S3 is { } s3
        ? $"s3://{s3.Bucket}/{s3.Prefix}?{Join('&', ("endpoint", s3.Endpoint), ("region", s3.Region))}".TrimEnd('?')
        : FolderOf(destination.Volume!);

    private static string Join(char separator, params (string Name, string? Value)[] pairs) =>
        string.Join(separator, pairs.Where(pair => !string.IsNullOrEmpty(pair.Value)).Select(pair => $"{pair.Name}={pair.Value}"));
}
