using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

public sealed record BackupSpec
{
    public const string Never = "never";

    // The five fields of a schedule, each with its range: a list of values and ranges, with or without a step.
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

    [Field("Where the archive is. Several clusters may share one.")]
    [Required]
    public DestinationSpec Destination { get; init; } = new();

    [Field(
        "How far back a restore reaches; the two newest backups always stay.",
        Pattern = "^[1-9][0-9]{0,3}[dh]$",
        PatternText = "whole days or hours, such as 14d or 36h",
        LengthMax = 5)]
    public string Keep { get; init; } = "14d";

    [Field("How often the log is uploaded; so much is lost when every disk is.", Unit = "seconds", Minimum = 1, Maximum = 3_600)]
    public int IntervalSeconds { get; init; } = 10;

    [Field(
        "A Secret with the keys that encrypt the archive, one on each line; in Kubernetes under the name keys. Keep a copy elsewhere.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? EncryptionSecret { get; init; }

    [Field(
        "When a Job verifies the archive, in Kubernetes.",
        Pattern = $"^(never|@(hourly|daily|weekly|monthly)|{Schedule})$",
        PatternText = "never, or a CronJob's schedule such as @daily or 0 3 * * 0 (minute 0-59, hour 0-23, day, month, weekday 0-6)",
        LengthMax = 100)]
    public string VerifySchedule { get; init; } = "@weekly";
}

public sealed record DestinationSpec
{
    [Field("A bucket of S3, or of a store that speaks its protocol. Either this or volume.")]
    public S3Spec? S3 { get; init; }

    [Field("A claim that all learners can mount at once, in Kubernetes. Either this or s3.")]
    public VolumeSpec? Volume { get; init; }
}

public sealed record S3Spec
{
    [Field("The bucket.", Pattern = "^[a-z0-9][-._a-z0-9]{1,62}$", PatternText = "a bucket's name, without s3://")]
    [Required]
    public string Bucket { get; init; } = "";

    [Field("The beginning of all names in it.", Pattern = "^[-._/A-Za-z0-9]{0,200}$", PatternText = "letters, digits, '-', '.', '_', '/'")]
    public string? Prefix { get; init; }

    [Field(
        "The server; Amazon S3 where it is not given.",
        Pattern = "^(https?://[-.:A-Za-z0-9\\[\\]]{1,260}/?)?$",
        PatternText = "a URL such as https://s3.example.com:9000")]
    public string? Endpoint { get; init; }

    [Field("The region; us-east-1 where it is not given.", Pattern = "^[-A-Za-z0-9]{0,64}$", PatternText = "a region such as eu-west-1")]
    public string? Region { get; init; }

    [Field(
        "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; in Swarm as lines NAME=VALUE. Without one the pod's identity counts.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? CredentialsSecret { get; init; }

    [Field(
        "A Secret with the server's private CA as PEM; in Kubernetes under the name ca.crt. For nodes from 0.6.0 on.",
        Pattern = TextPatterns.ObjectPattern,
        PatternText = TextPatterns.ObjectText)]
    public string? CaSecret { get; init; }

    [Field("Where a request names the bucket: Virtual in the host's name. Path where only an endpoint is given. For nodes from 0.6.0 on.")]
    public S3Addressing? Addressing { get; init; }
}

public enum S3Addressing
{
    Path,
    Virtual,
}

public sealed record VolumeSpec
{
    [Field("The claim's name.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    [Required]
    public string ClaimName { get; init; } = "";
}

public sealed record BootstrapSpec
{
    [Field("The archive, and the state in it. The newest one unless at, revision or name is given.")]
    [Required]
    public FromBackupSpec FromBackup { get; init; } = new();
}

public sealed record FromBackupSpec
{
    [Field("Where the archive is.")]
    [Required]
    public DestinationSpec Destination { get; init; } = new();

    [Field("The Secret with its keys.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    public string? EncryptionSecret { get; init; }

    [Field("Whether the cluster starts with an empty store if the archive is empty and no state of it is named. So one manifest serves "
        + "the first day and a disaster. For nodes from 0.6.0 on.")]
    public bool? AllowEmpty { get; init; }

    [Field(
        "Whose state, where the archive has several clusters.",
        Pattern = "^([0-9a-f]{16})?$",
        PatternText = "16 hexadecimal digits, in quotes")]
    public string? ClusterId { get; init; }

    [Field(
        "Which history of that cluster, where it has several. For nodes from 0.6.0 on.",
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

    [Field("The revision.", Pattern = "^[1-9][0-9]{0,17}$", PatternText = "a whole number in quotes", LengthMax = 18)]
    public string? Revision { get; init; }

    [Field(
        "A backup, as the column BACKUP of kubectl get paxosbackups has it.",
        Pattern = "^[0-9]{8}-[0-9]{6}-[0-9]{1,20}$",
        PatternText = "a backup's name, such as 20261218-060000-90000",
        LengthMax = 36)]
    public string? Name { get; init; }
}
