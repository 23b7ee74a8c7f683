using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// The <c>spec.backup</c> section of a PaxosCluster. As with PostgreSQL's WAL archiving, the learners (the nodes that hold the store)
/// upload base backups and the log of writes to an archive, which allows point-in-time recovery.
/// </summary>
public sealed record BackupSpec
{
    public const string Never = "never";

    // Matches the five fields of a cron schedule. Each is a list of values and ranges, with an optional step.
    private const string Step = "(/[1-9][0-9]*)?";
    private const string Minute = "[0-5]?[0-9]";
    private const string Hour = "([01]?[0-9]|2[0-3])";
    private const string Day = "(0?[1-9]|[12][0-9]|3[01])";
    private const string Month = "(0?[1-9]|1[0-2]|[A-Za-z]{3})";
    private const string Weekday = "(0?[0-6]|[A-Za-z]{3})";
    private const string Schedule = $"(([*]|{Minute}(-{Minute})?){Step},)*([*]|{Minute}(-{Minute})?){Step} "
        + $"(([*]|{Hour}(-{Hour})?){Step},)*([*]|{Hour}(-{Hour})?){Step} "
        + $"(([*]|{Day}(-{Day})?){Step},)*([*]|{Day}(-{Day})?){Step} "
        + $"(([*]|{Month}(-{Month})?){Step},)*([*]|{Month}(-{Month})?){Step} "
        + $"(([*]|{Weekday}(-{Weekday})?){Step},)*(([*]|{Weekday}(-{Weekday})?){Step}|7)";

    [Field("The location of the backup archive. Several clusters may share one.")]
    [Required]
    public DestinationSpec Destination { get; init; } = new();

    [Field(
        "The retention period for point-in-time recovery. The two newest backups are always kept.",
        Pattern = "^[1-9][0-9]{0,3}[dh]$",
        PatternText = "whole days or hours, such as 14d or 36h",
        LengthMax = 5)]
    public string Keep { get; init; } = "14d";

    [Field("How often the log is uploaded. This is the RPO: the span of writes that is lost if all disks are "
        + "lost.", Unit = "seconds", Minimum = 1, Maximum = 3_600)]
    public int IntervalSeconds { get; init; } = 10;

    [Field(
        "A Secret with the backup archive's encryption keys, one per line. On Kubernetes they are read from its entry 'keys'. Keep a "
        + "copy elsewhere: a restore needs them.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? EncryptionSecret { get; init; }

    [Field(
        "The schedule of the CronJob that verifies the archive. Kubernetes only.",
        Pattern = $"^(never|@(hourly|daily|weekly|monthly)|{Schedule})$",
        PatternText = "never, or a CronJob's schedule such as @daily or 0 3 * * 0 (minute 0-59, hour 0-23, day, month, weekday 0-6)",
        LengthMax = 100)]
    public string VerifySchedule { get; init; } = "@weekly";
}

public sealed record DestinationSpec
{
    [Field("A bucket in S3 or an S3-compatible store. Set either s3 or volume.")]
    public S3Spec? S3 { get; init; }

    [Field("A PersistentVolumeClaim that all learners can mount at once. Kubernetes only. Set either s3 or volume.")]
    public VolumeSpec? Volume { get; init; }
}

public sealed record S3Spec
{
    [Field("The bucket.", Pattern = "^[a-z0-9][-._a-z0-9]{1,62}$", PatternText = "a bucket's name, without s3://")]
    [Required]
    public string Bucket { get; init; } = "";

    [Field("The prefix of all object names in the "
        + "bucket.", Pattern = "^[-._/A-Za-z0-9]{0,200}$", PatternText = "letters, digits, '-', '.', '_', '/'")]
    public string? Prefix { get; init; }

    [Field(
        "The S3 endpoint. Defaults to Amazon S3.",
        Pattern = "^(https?://[-.:A-Za-z0-9\\[\\]]{1,260}/?)?$",
        PatternText = "a URL such as https://s3.example.com:9000")]
    public string? Endpoint { get; init; }

    [Field("The region. Defaults to us-east-1.", Pattern = "^[-A-Za-z0-9]{0,64}$", PatternText = "a region such as eu-west-1")]
    public string? Region { get; init; }

    [Field(
        "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; in Swarm as lines NAME=VALUE. Without one the pod's cloud identity is "
            + "used.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? CredentialsSecret { get; init; }

    [Field(
        "A Secret with the PEM certificate of the private CA that signed the S3 server's certificate. On Kubernetes it is read from the "
        + "key ca.crt.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? CaSecret { get; init; }

    [Field("The S3 addressing style: Virtual puts the bucket in the host name, Path in the path. Defaults to Path if endpoint is set.")]
    public S3Addressing? Addressing { get; init; }
}

public enum S3Addressing
{
    Path,
    Virtual,
}

public sealed record VolumeSpec
{
    [Field("The PersistentVolumeClaim's name.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    [Required]
    public string ClaimName { get; init; } = "";
}

/// <summary>The <c>spec.bootstrap</c> section of a PaxosCluster: restores a new cluster from a backup archive.</summary>
public sealed record BootstrapSpec
{
    [Field("The archive to restore from, and the recovery target. Restores the latest state unless at, revision or name is set.")]
    [Required]
    public FromBackupSpec FromBackup { get; init; } = new();
}

public sealed record FromBackupSpec
{
    [Field("The location of the archive.")]
    [Required]
    public DestinationSpec Destination { get; init; } = new();

    [Field("The Secret with the archive's encryption keys.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    public string? EncryptionSecret { get; init; }

    [Field("Starts with an empty store if the archive is empty and no recovery target is set, so that one manifest works for both the "
        + "first deployment and disaster recovery.")]
    public bool? AllowEmpty { get; init; }

    [Field(
        "The ID of the cluster to restore, if the archive contains several.",
        Pattern = "^([0-9a-f]{16})?$",
        PatternText = "16 hexadecimal digits, in quotes")]
    public string? ClusterId { get; init; }

    [Field(
        "The ID of the timeline (a branch of history, as in PostgreSQL) to restore, if the archive has several for the backed-up "
        + "cluster.",
        Pattern = "^[0-9a-f]{8}$",
        PatternText = "8 hexadecimal digits, in quotes")]
    public string? Timeline { get; init; }

    [Field(
        "The point in time to restore.",
        Pattern = "^20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9][Tt ][0-2][0-9]:[0-5][0-9](:[0-5][0-9]([.][0-9]{1,9})?)?"
            + " ?([Zz]|UTC|[-+][01][0-9](:?[0-5][0-9])?( [A-Z]{3,5})?)$",
        PatternText = "a date and a time with a zone, such as 2026-12-18T14:05:00Z",
        LengthMax = 42)]
    public string? At { get; init; }

    [Field("The revision to restore.", Pattern = "^[1-9][0-9]{0,17}$", PatternText = "a whole number in quotes", LengthMax = 18)]
    public string? Revision { get; init; }

    [Field(
        "The backup to restore, as shown in the BACKUP column of kubectl get paxosbackups.",
        Pattern = "^[0-9]{8}-[0-9]{6}-[0-9]{1,20}$",
        PatternText = "a backup's name, such as 20261218-060000-90000",
        LengthMax = 36)]
    public string? Name { get; init; }
}
