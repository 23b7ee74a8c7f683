using Paxos.Api.Text;

namespace Paxos.Node.Settings;

/// <summary>The rows of <see cref="SettingTable"/> for replicating another cluster.</summary>
internal static class ReplicaSettings
{
    /// <summary>The URLs are part of the replicated state and of error messages, so their number is limited.</summary>
    public const int UrlsMax = 16;

    public static Setting Source { get; } = new(
        "replica-of",
        "URLs",
        null,
        new("http://host:port or https://host:port, such as https://etcd1:2379", IsUrl),
        "The client URLs of an etcd or of a cluster of this store, which a new cluster replicates. At a primary, those of its standby. "
        + "A learner with it ignores restore-from. Client nodes read it, and the settings from here to replica-wait")
    {
        IsList = true,
        DefaultText = "none",
    };

    public static Setting CaFile { get; } = new(
        "replica-ca-file", "file", null, SettingRule.NotEmpty, "The CAs of the source's certificates, as PEM")
    {
        DefaultText = "the system's CAs",
    };

    public static Setting CertFile { get; } = new(
        "replica-cert-file", "file", null, SettingRule.NotEmpty, "The client certificate that is presented to the source, as PEM")
    {
        DefaultText = "none",
    };

    public static Setting KeyFile { get; } = new("replica-key-file", "file", null, SettingRule.NotEmpty, "The key of that certificate")
    {
        DefaultText = "none",
    };

    public static Setting User { get; } = new(
        "replica-user", "name", "root", SettingRule.NotEmpty, "The user that logs in at the source; it needs the role root");

    public static Setting PasswordFile { get; } = new(
        "replica-password-file", "file", null, SettingRule.NotEmpty, "A file with that user's password")
    {
        DefaultText = "no login",
    };

    public static Setting CompareMebibytes { get; } = new(
        "replica-compare-mebibytes",
        "number",
        "32768",
        SettingRule.Number(0, 1_048_576),
        "The most that the background comparison reads from the source in a day; 0 turns it off");

    public static Setting AutoResync { get; } = new(
        "replica-auto-resync",
        "word",
        "false",
        SettingRule.Boolean,
        "Whether a replica resynchronizes by itself after a compaction although its source may have been restored, as an etcd or a "
            + "cluster that has restarted may");

    public static Setting PartnerWait { get; } = new(
        "replica-wait",
        "duration",
        null,
        SettingRule.Duration("1s", "24h"),
        "For how long a primary that was down waits for its silent partner. If that was promoted, both then accept writes")
    {
        DefaultText = "no limit",
    };

    public static IReadOnlyList<Setting> All { get; } =
        [Source, CaFile, CertFile, KeyFile, User, PasswordFile, CompareMebibytes, AutoResync, PartnerWait];

    public static bool IsUrl(string text) =>
        text.Split("://", 2) is ["http" or "https", var address] && NamedEndpoint.IsAddress(address.TrimEnd('/'))
        && Uri.TryCreate(text, UriKind.Absolute, out _);

    public static void Check(GivenSettings settings, SettingErrors errors)
    {
        if (settings.Items(Source).Count > UrlsMax)
        {
            errors.Add($"replica-of must have at most {UrlsMax} URLs. It has {settings.Items(Source).Count}.");
        }

        if (settings.Has(CertFile) != settings.Has(KeyFile))
        {
            errors.Add("replica-cert-file and replica-key-file must be given together. Add the missing one.");
        }

        if (settings.Text(User).Contains(':', StringComparison.Ordinal) && !settings.Has(PasswordFile))
        {
            errors.Add("replica-user must be a name, not name:password. Put the password into a file, and set replica-password-file.");
        }
        else if (settings.Text(User) != User.Default && !settings.Has(PasswordFile))
        {
            errors.Add($"replica-password-file is missing: the replica-user '{settings.Text(User)}' cannot log in without a password.");
        }
    }

    public static ReplicaOptions Bind(GivenSettings settings) => new()
    {
        Urls = [.. settings.Items(Source).Select(url => url.TrimEnd('/'))],
        CaFile = settings.Optional(CaFile),
        CertFile = settings.Optional(CertFile),
        KeyFile = settings.Optional(KeyFile),
        User = settings.Text(User),
        PasswordFile = settings.Optional(PasswordFile),
        ComparisonDailyBytes = (long)settings.Number(CompareMebibytes) << 20,
        ResyncsWithoutProof = settings.Text(AutoResync) == "true",
        PartnerWait = settings.Optional(PartnerWait) is { } wait ? DurationText.Parse(wait) : null,
    };
}

/// <summary>How a client node reaches its cluster's source.</summary>
internal sealed record ReplicaOptions
{
    /// <summary>May be empty on a replica too, because a fence stores the address of the new source.</summary>
    public IReadOnlyList<string> Urls { get; init; } = [];

    public string? CaFile { get; init; }

    public string? CertFile { get; init; }

    public string? KeyFile { get; init; }

    public string User { get; init; } = string.Empty;

    public string? PasswordFile { get; init; }

    public long ComparisonDailyBytes { get; init; }

    public bool ResyncsWithoutProof { get; init; }

    public TimeSpan? PartnerWait { get; init; }
}
