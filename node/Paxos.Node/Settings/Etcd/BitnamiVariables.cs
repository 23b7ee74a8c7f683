using System.Text.RegularExpressions;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// The variables that the scripts in Bitnami's image of etcd read. Root's password counts everywhere. That image's defaults apply only in
/// the image paxos-etcd, which sets <c>ETCD_VOLUME_DIR</c>: elsewhere they would open a port or move the data of an existing member.
/// </summary>
internal sealed partial class BitnamiVariables(IReadOnlyDictionary<string, string> environment)
{
    public const string RootPassword = "ETCD_ROOT_PASSWORD";
    public const string RootPasswordFile = "ETCD_ROOT_PASSWORD_FILE";

    private const string VolumeFolder = "ETCD_VOLUME_DIR";
    private const string AllowNone = "ALLOW_NONE_AUTHENTICATION";
    private const string ConfigPath = "/opt/bitnami/etcd/conf/etcd.yaml";
    private const string ConfigPrefix = "ETCD_CFG_";

    private static readonly string[] RestoreSwitches = ["ETCD_START_FROM_SNAPSHOT", "ETCD_DISASTER_RECOVERY"];

    // These concern only that image's scripts, or count only with one of the switches for a restore.
    private static readonly string[] Harmless =
    [
        "ETCD_ON_K8S", "ETCD_CLUSTER_DOMAIN", "ETCD_DISABLE_STORE_MEMBER_ID", "ETCD_DISABLE_PRESTOP", "ETCD_EXTRA_AUTH_FLAGS",
        "ETCD_DAEMON_USER", "ETCD_DAEMON_GROUP", "ETCD_SNAPSHOTS_DIR", "ETCD_SNAPSHOT_HISTORY_LIMIT", "ETCD_INIT_SNAPSHOTS_DIR",
        "ETCD_INIT_SNAPSHOT_FILENAME", .. RestoreSwitches,
    ];

    public string? Password => Find(RootPassword);

    public string? PasswordFile => Find(RootPasswordFile);

    /// <summary>The configuration file, if one is mounted where Bitnami's image looks for it; otherwise empty.</summary>
    public string ConfigFile => IsInImage && File.Exists(ConfigPath) ? ConfigPath : "";

    private bool IsInImage => Find(VolumeFolder) is not null;

    // Bitnami's image starts only with one of these, so they tell its set-ups from those for etcd's own image.
    private bool HasChosenAuthentication => IsYes(AllowNone) || (Password ?? PasswordFile) is not null;

    public static bool Contains(string name) => name is RootPassword or RootPasswordFile or VolumeFolder;

    public IEnumerable<(string Flag, string Text)> FindDefaults()
    {
        // The image has no /bitnami, so that folder shows a volume at or below it. No variable that may be dropped later moves the data.
        if (Find(VolumeFolder) is { } volume && Directory.Exists(Path.GetDirectoryName(volume)))
        {
            yield return ("data-dir", $"{volume}/data");
        }

        if (IsInImage && HasChosenAuthentication)
        {
            yield return ("listen-client-urls", "http://0.0.0.0:2379");
        }
    }

    /// <summary>Reports what would otherwise give an open or an empty store to somebody who has asked for another.</summary>
    /// <param name="unknown">The variables with etcd's prefix that name no flag.</param>
    public void Check(IEnumerable<string> unknown, SettingErrors errors)
    {
        if (!IsInImage)
        {
            return;
        }

        foreach (var name in new[] { RootPassword, RootPasswordFile }.Where(it => environment.ContainsKey(it) && !HasChosenAuthentication))
        {
            errors.Add($"{name} is empty. Give it a value, or set {AllowNone}=yes for a store without users.");
        }

        foreach (var name in RestoreSwitches.Where(IsYes))
        {
            errors.Add($"Not supported: {name}. Set PAXOS_RESTORE_FROM to a snapshot file or an archive instead.");
        }

        foreach (var name in unknown.Except(Harmless))
        {
            if (name.StartsWith(ConfigPrefix, StringComparison.Ordinal))
            {
                errors.Add($"Not supported: {name}. Use etcd's own variable, {EtcdFlag.EnvironmentPrefix}{name[ConfigPrefix.Length..]}.");
            }
            else if (AccessOrStorage().IsMatch(name))
            {
                errors.Add($"{name} would have no effect, and may concern access or storage. Remove it, or correct its name: "
                    + "'etcd --help' lists the flags.");
            }
        }
    }

    [GeneratedRegex("_(AUTH|CA(_|$)|CERT|CLUSTER|CONF|DATA|DIR|FILE|KEY|LISTEN|PASS|PEER|ROOT|SECRET|SNAPSHOT|SSL|TLS|TOKEN|USER|WAL)")]
    private static partial Regex AccessOrStorage();

    private string? Find(string name) => environment.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    private bool IsYes(string name) => Find(name)?.ToUpperInvariant() is "YES" or "TRUE" or "1";
}
