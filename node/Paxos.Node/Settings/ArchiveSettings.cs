using Paxos.Api.Text;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Primitives;

namespace Paxos.Node.Settings;

/// <summary>
/// The rows of <see cref="SettingTable"/> for continuous archiving and for restoring a new cluster.
/// </summary>
internal static class ArchiveSettings
{
    public static Setting Archive { get; } = new(
        "archive",
        "URL",
        null,
        new(ArchiveLocation.Forms, text => ArchiveLocation.Parse(text) is not null),
        "Where base backups and the log are continuously archived, for point-in-time recovery (PITR). Learners read this setting, "
        + "and those from here to bump-revision")
    {
        DefaultText = "none",
    };

    public static Setting Interval { get; } = new(
        "archive-interval",
        "duration",
        "10s",
        SettingRule.Duration("100ms", "1h"),
        "How often the log is uploaded, which sets the recovery point objective (RPO): if all disks are lost, "
        + "so are the writes since the last upload");

    public static Setting Keep { get; } = new(
        "archive-keep",
        "duration",
        "14d",
        new("whole days such as 14d, or a duration of at least 1h", text => Moment.ParseDuration(text) >= TimeSpan.FromHours(1)),
        "The retention period for point-in-time recovery; the two newest backups are always kept");

    public static Setting KeyFile { get; } = new(
        "archive-key-file",
        "file",
        null,
        SettingRule.NotEmpty,
        "Keys of 32 bytes in base64, one on each line; the first encrypts what is uploaded")
    {
        DefaultText = "no encryption",
    };

    public static Setting Credentials { get; } = new(
        "archive-credentials",
        "file or folder",
        null,
        SettingRule.NotEmpty,
        "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for S3, as lines NAME=VALUE, as AWS's profiles, or as a file each")
    {
        DefaultText = "the standard AWS credential sources",
    };

    public static Setting CaFile { get; } = new(
        "archive-ca-file", "file", null, SettingRule.NotEmpty,
            "The private CA of the S3 server, as PEM; trusted in addition to the system's CAs")
    {
        DefaultText = "none",
    };

    public static Setting Rate { get; } = new(
        "archive-mebibytes-per-second", "MiB", "100", SettingRule.Number(1, 10_000), "The maximum upload rate");

    public static Setting Backlog { get; } = new(
        "archive-backlog-mebibytes",
        "MiB",
        "4096",
        SettingRule.Number(0, 1 << 20),
        "How much log is kept on the learner's disk while the archive is unreachable; beyond that, or on a full disk, "
        + "the archive gets a gap");

    public static Setting RestoreFrom { get; } = new(
        "restore-from",
        "URL or file",
        null,
        new($"a snapshot file or an archive ({ArchiveLocation.Forms}), and after a # {RestorePoint.Forms}; "
            + "a time needs a time zone", IsValidRestoreSource),
        "The snapshot or archive that a new cluster is restored from; ignored if the store has data")
    {
        DefaultText = "an empty store",
        Alias = "begin-from",
    };

    public static Setting RestoreAllowEmpty { get; } = new(
        "begin-allow-empty",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether the cluster starts with an empty store if the archive in restore-from is empty and no restore point is given. "
        + "The option alone means true")
    {
        IsSwitch = true,
    };

    public static Setting RestoreKeyFile { get; } = new(
        "begin-key-file", "file", null, SettingRule.NotEmpty, "The keys of the archive in restore-from")
    {
        DefaultText = "archive-key-file",
    };

    public static Setting RestoreCredentials { get; } = new(
        "begin-credentials", "file or folder", null, SettingRule.NotEmpty, "The credentials of the archive in restore-from")
    {
        DefaultText = "archive-credentials",
    };

    public static Setting RestoreCaFile { get; } = new(
        "begin-ca-file", "file", null, SettingRule.NotEmpty, "The private CA of the archive in restore-from")
    {
        DefaultText = "archive-ca-file",
    };

    public static Setting Bump { get; } = new(
        "bump-revision",
        "number",
        $"{OriginSource.BumpDefault}",
        SettingRule.Number(0, int.MaxValue),
        "How much a restore adds to the revision, so that none is reused; 0 keeps the history, and is safe only if nothing was written "
            + "after the restore point. If it is not given, the revision comes from the clock where that is higher than the archive's");

    public static IReadOnlyList<Setting> All { get; } =
    [
        Archive, Interval, Keep, KeyFile, Credentials, CaFile, Rate, Backlog,
        RestoreFrom, RestoreAllowEmpty, RestoreKeyFile, RestoreCredentials, RestoreCaFile, Bump,
    ];

    public static ArchiveAccess? BindAccess(GivenSettings settings) => settings.Optional(Archive) is not { } url ? null
        : new(ArchiveLocation.Parse(url)!, settings.Optional(KeyFile), settings.Optional(Credentials), settings.Optional(CaFile));

    public static LearnerArchive? BindArchive(GivenSettings settings) => ReadForLearner(settings, Archive) is null ? null : new(
        BindAccess(settings)!,
        new() { Interval = DurationText.Parse(settings.Text(Interval)), Keep = Moment.ParseDuration(settings.Text(Keep))!.Value },
        (long)settings.Number(Rate) << 20,
        (long)settings.Number(Backlog) << 20);

    public static OriginSource? BindRestoreSource(GivenSettings settings)
    {
        if (ReadForLearner(settings, RestoreFrom) is not { } text)
        {
            return null;
        }

        var (location, point) = OriginSource.Parse(text);
        var access = new ArchiveAccess(
            location,
            settings.Optional(RestoreKeyFile) ?? settings.Optional(KeyFile),
            settings.Optional(RestoreCredentials) ?? settings.Optional(Credentials),
            settings.Optional(RestoreCaFile) ?? settings.Optional(CaFile));
        return new OriginSource(access, point, settings.Number(Bump))
        {
            AllowsEmpty = settings.Text(RestoreAllowEmpty) == "true",
            JumpsByClock = !settings.Has(Bump),
        };
    }

    // Nodes without the learner role accept but ignore these settings, so that all nodes can share one settings file.
    private static string? ReadForLearner(GivenSettings settings, Setting setting) =>
        settings.HasRole(Role.Learner) ? settings.Optional(setting) : null;

    private static bool IsValidRestoreSource(string text)
    {
        try
        {
            OriginSource.Parse(text);
            return true;
        }
        catch (BackupException)
        {
            return false;
        }
    }
}

/// <summary>A learner's archive, with its limits in bytes.</summary>
internal sealed record LearnerArchive(ArchiveAccess Access, ArchiveOptions Options, long BytesPerSecond, long BacklogBytes);
