namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// The variables that the scripts in Bitnami's image of etcd read. Root's password counts everywhere. That image's defaults apply only in
/// the image paxos-etcd, which sets <c>ETCD_VOLUME_DIR</c>: elsewhere they would open a port or move the data of an existing member.
/// </summary>
internal sealed class BitnamiVariables(IReadOnlyDictionary<string, string> environment)
{
    public const string RootPassword = "ETCD_ROOT_PASSWORD";
    public const string RootPasswordFile = "ETCD_ROOT_PASSWORD_FILE";

    private const string VolumeFolder = "ETCD_VOLUME_DIR";
    private const string AllowNone = "ALLOW_NONE_AUTHENTICATION";
    private const string ConfigPath = "/opt/bitnami/etcd/conf/etcd.yaml";
    private const string ConfigPrefix = "ETCD_CFG_";

    private static readonly string[] RestoreSwitches = ["ETCD_START_FROM_SNAPSHOT", "ETCD_DISASTER_RECOVERY"];

    // That image also takes these settings from other variables. Without them the store would be open, or another one.
    private static readonly string[] Decisive =
    [
        "CERT_FILE", "KEY_FILE", "TRUSTED_CA_FILE", "CLIENT_CERT_AUTH", "AUTO_TLS", "PEER_AUTO_TLS", "LISTEN_CLIENT_URLS",
        "LISTEN_PEER_URLS", "INITIAL_CLUSTER",
    ];

    private static readonly string[] WithFileSuffix = [.. Decisive, "START_FROM_SNAPSHOT", "DISASTER_RECOVERY"];
    private static readonly string[] WithConfigPrefix = [.. Decisive, "DATA_DIR", "DISCOVERY", "DISCOVERY_SRV", "DISCOVERY_TOKEN"];

    // That image writes all variables with these prefixes into the sections for TLS.
    private static readonly string[] TlsPrefixes = [$"{ConfigPrefix}CLIENT_", $"{ConfigPrefix}PEER_"];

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

        foreach (var name in unknown)
        {
            var own = Array.Find(WithFileSuffix, it => name == $"{EtcdFlag.EnvironmentPrefix}{it}_FILE")
                ?? Array.Find(WithConfigPrefix, it => name == ConfigPrefix + it)
                ?? (TlsPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal)) ? name[ConfigPrefix.Length..] : null);
            if (own is not null)
            {
                errors.Add($"Not supported: {name}. Give its value as {EtcdFlag.EnvironmentPrefix}{own}.");
            }
        }
    }

    private string? Find(string name) => environment.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    private bool IsYes(string name) => Find(name)?.ToUpperInvariant() is "YES" or "TRUE" or "1";
}
