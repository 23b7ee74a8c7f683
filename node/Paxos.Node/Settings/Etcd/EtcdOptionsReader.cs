using System.Net;
using Paxos.Api.Text;
using Paxos.Protocol;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Translates etcd's flags into this program's own settings, for a node that holds all four roles (proposer, acceptor, learner, client) and
/// so acts like one etcd member. <c>NodeOptionsReader</c> then validates them. The precedence is: an explicit flag, a <c>PAXOS_</c>
/// variable, etcd's default.
/// </summary>
internal sealed class EtcdOptionsReader
{
    /// <summary>Settings that etcd's flags always decide.</summary>
    private static readonly Setting[] FlagOnlySettings =
    [
        SettingTable.Name, SettingTable.Role, SettingTable.Acceptors, SettingTable.Data, SettingTable.AdvertiseAddress,
        SettingTable.ClientPorts, SettingTable.AdvertiseClientUrls, SettingTable.PeerPort, SettingTable.LogFormat,
        .. SecuritySettings.Pairs,
    ];

    private readonly GivenFlags flags;
    private readonly GivenSettings settings;

    private EtcdOptionsReader(GivenFlags flags, IReadOnlyDictionary<string, string> environment)
    {
        this.flags = flags;
        settings = new GivenSettings([], environment, flags.Errors);
    }

    /// <summary>The settings; null when <paramref name="flags"/> has errors afterwards.</summary>
    public static NodeOptions? Read(GivenFlags flags, IReadOnlyDictionary<string, string> environment) =>
        new EtcdOptionsReader(flags, environment).Read();

    private NodeOptions? Read()
    {
        RejectFlagOnlySettings();
        var data = flags.Has("data-dir") ? flags.Text("data-dir") : $"{flags.Text("name")}.etcd";
        var listeners = new EtcdListeners(flags);
        var folder = new MemberLayout(data);
        var members = new EtcdMembers(flags, listeners.Peers, folder);
        var advertised = EtcdUrl.ReadAll(flags, "advertise-client-urls").FindAll(url => url.Port != 0);
        var format = Choose("log-format", ("json", LogFormat.Zap), ("console", LogFormat.Text));
        Set("initial-cluster-state", SettingTable.JoinOnly, members.IsJoining ? "true" : "false");
        TranslateTimings();
        TranslateServing();
        TranslateSecurity();
        TranslateTokens();
        TranslateRootPassword();
        if (flags.Errors.Messages.Count > 0 || ReadNode(members, data) is not { } options)
        {
            return null;
        }

        var host = members.Self.Host;
        var clientUrls = advertised.Count > 0 ? advertised : [.. listeners.Clients.Select(url => url.ReachedAt(host))];
        var ownPorts = options.Listeners.Where(listener =>
            listener.Serves(PortServices.Metrics) || (listener.Serves(PortServices.Web) && settings.Has(SettingTable.WebPort)));
        var tls = new EtcdTls(flags, listeners, data).AddTo(options.Tls);
        var ports = listeners.All.Select(port => options.Tls.AllowsPlain(port.Kind) ? port with { TakesPlaintext = true } : port);
        return flags.Errors.Messages.Count > 0 ? null : options with
        {
            IsEtcd = true,
            Data = folder.Folder,
            HasPeerSockets = listeners.Peers[0].IsPeerSocket,

            // TrimCopies is how many learners must have a slot in a snapshot before acceptors delete it from the log.
            Protocol = settings.Has(SettingTable.TrimCopies)
                ? options.Protocol
                : options.Protocol with { TrimCopies = 2, LimitsTrimCopiesToAcceptors = true },
            LocalAddress = FindLocalAddress(host),
            ExpectsPeers = flags.Has("listen-peer-urls") && !members.AdvertisesNoAddress,
            RootPasswordVariable = flags.Bitnami.Password is { } password ? new(BitnamiVariables.RootPassword, password) : null,
            Token = members.Token,
            MemberNames = members.Names,
            SavedMembers = members.Saved,
            Listeners = [.. ports, .. ownPorts],
            Tls = tls,
            Sites = ReadSites(options.Sites),
            PeerAddress = members.Self.Address,
            ClientAddress = FirstAddress(clientUrls, host),
            WebAddress = FirstAddress(listeners.Http.Count > 0 ? listeners.Http : clientUrls, host),
            AdvertiseClientUrls = [.. clientUrls.Select(url => url.ToString())],
            QuotaBytes = flags.Number("quota-backend-bytes") is not 0 and var quota ? Math.Max(0, quota) : options.QuotaBytes,
            IsQuotaGiven = flags.Number("quota-backend-bytes") != 0 || options.IsQuotaGiven,

            // etcd never compacts unless it is configured to.
            CompactsForQuota = settings.Has(SettingTable.QuotaCompaction) && options.CompactsForQuota,
            SlowCallTime = flags.Has(SettingTable.SlowCallTime.Name) ? ReadSlowCallTime() : options.SlowCallTime,
            LogFormat = format,
            LogOutputs = [.. flags.Items(flags.Has("log-output") ? "log-output" : "log-outputs")
                .Select(output => output is "default" or "systemd/journal" ? "stderr" : output).Distinct()],
            Warnings = flags.Warnings,
        };
    }

    private static string FirstAddress(IEnumerable<EtcdUrl> urls, string host) =>
        urls.FirstOrDefault(url => url.Port is not null)?.ReachedAt(host).Address ?? "";

    private IPAddress? FindLocalAddress(string host)
    {
        var gates = flags.Items("feature-gates").ToLookup(gate => gate.Split('=')[0].Trim() == "SetMemberLocalAddr");
        if (gates[false].Any())
        {
            flags.Warnings.Add($"No effect: {string.Join(", ", gates[false])} of --feature-gates. These gates are specific to etcd.");
        }

        var isOn = flags.IsOn("set-member-localaddr") || gates[true].Any(gate => gate.Split('=')[^1].Trim() is ['t' or 'T' or '1', ..]);
        return isOn && IPAddress.TryParse(host, out var address) && !IPAddress.IsLoopback(address) ? address : null;
    }

    // etcd takes any text in both lists, so they do not pass through the rules of the node's own settings.
    private SiteOptions ReadSites(SiteOptions own)
    {
        IReadOnlyList<string> hosts = [.. flags.Items("host-whitelist")];
        return new(flags.Items("cors") is [_, ..] origins ? origins : own.Origins, hosts.Count > 0 ? hosts : own.Hosts)
        {
            RefusesOtherHosts = hosts.Count > 0 && !hosts.Contains(SiteOptions.Any),
        };
    }

    private void RejectFlagOnlySettings()
    {
        foreach (var setting in FlagOnlySettings)
        {
            if (settings.TryGet(setting, out var value))
            {
                flags.Errors.Add($"{setting.Name} must not be given ({value.Source}): etcd's flags decide it. Remove it.");
            }
        }
    }

    private NodeOptions? ReadNode(EtcdMembers members, string data)
    {
        Set("name", SettingTable.Name, members.Self.Name);
        Set("name", SettingTable.Role, string.Join(',', Enum.GetValues<Role>().Select(NodeOptions.NameOf)));
        Set("data-dir", SettingTable.Data, data);
        Set("initial-advertise-peer-urls", SettingTable.AdvertiseAddress, members.Self.Host);
        Set("initial-cluster", SettingTable.Acceptors, string.Join(',', members.All.Select(node => $"{node.Name}={node.Address}")));
        return NodeOptionsReader.Read(settings, flags.Errors);
    }

    private void TranslateTimings()
    {
        Choose("initial-cluster-state", ("new", false), ("existing", true));
        if (flags.Number("election-timeout") / 5 < flags.Number("heartbeat-interval"))
        {
            flags.Reject("election-timeout", $"at least five times --heartbeat-interval, which is {flags.Text("heartbeat-interval")}");
        }

        SetClamped("heartbeat-interval", SettingTable.Heartbeat);
        var election = SetClamped("election-timeout", SettingTable.ElectionMinimum);
        Set("election-timeout", SettingTable.ElectionMaximum, $"{2 * election}");

        // As in etcd, 0 selects the default, and an interval below the minimum is raised to it.
        const string Progress = "watch-progress-notify-interval";
        if (DurationText.Parse(flags.Text(Progress)) is { Ticks: > 0 } interval)
        {
            Set(Progress, SettingTable.WatchProgressNotifyInterval, interval.TotalMilliseconds < 100 ? "100ms" : flags.Text(Progress));
        }
    }

    private void TranslateServing()
    {
        Setting[] sameInEtcd =
        [
            SettingTable.AutoCompactionMode, SettingTable.AutoCompactionRetention, SettingTable.KeepAliveInterval,
            SettingTable.KeepAliveTimeout,
        ];
        foreach (var setting in sameInEtcd)
        {
            Set(setting.Name, setting, flags.Text(setting.Name));
        }

        SetClamped("max-txn-ops", SettingTable.MaxTxnOps);
        SetClamped("max-request-bytes", SettingTable.MaxRequestBytes);
        Set("log-level", SettingTable.LogLevel, Choose(
            "log-level",
            ("debug", "debug"), ("info", "information"), ("warn", "warning"), ("error", "error"),
            ("dpanic", "critical"), ("panic", "critical"), ("fatal", "critical")));
        if (flags.IsOn("debug"))
        {
            Set("debug", SettingTable.LogLevel, "debug");
        }
    }

    private void TranslateSecurity()
    {
        Setting[] sameInEtcd = [SecuritySettings.MinVersion, SecuritySettings.MaxVersion, SecuritySettings.CipherSuites];
        foreach (var setting in sameInEtcd.Where(setting => flags.Has(setting.Name)))
        {
            Set(setting.Name, setting, string.Join(',', flags.Items(setting.Name)));
        }

        // An invalid cost is ignored, as in etcd, and not clamped: at the highest cost a login takes days.
        var cost = SecuritySettings.BcryptCost;
        if (cost.Rule.IsValid(flags.Text(cost.Name)))
        {
            Set(cost.Name, cost, flags.Text(cost.Name));
        }
        else
        {
            flags.Warnings.Add($"--{cost.Name} is not used: it must be {cost.Rule.Requirement}, and is {flags.Text(cost.Name)}.");
        }
    }

    private void TranslateRootPassword()
    {
        var setting = SecuritySettings.InitialRootPasswordFile;
        if (new[] { flags.Bitnami.Password, flags.Bitnami.PasswordFile, settings.Optional(setting) }.Count(given => given is not null) > 1)
        {
            flags.Errors.Add("Root's password is given more than once. Keep one of "
                + $"{BitnamiVariables.RootPassword}, {BitnamiVariables.RootPasswordFile} and {setting.Name}.");
        }
        else if (flags.Bitnami.PasswordFile is { } path)
        {
            settings.Override(SettingValue.Parse(setting, [path], BitnamiVariables.RootPasswordFile), flags.Errors);
        }
    }

    private void TranslateTokens()
    {
        const string Token = "auth-token";
        var tokenTtl = SecuritySettings.AuthTokenTtl;
        if (flags.Has(tokenTtl.Name) && flags.Number(tokenTtl.Name) != 0)
        {
            SetClamped(tokenTtl.Name, tokenTtl);
        }
        else
        {
            Set(tokenTtl.Name, tokenTtl, $"{EtcdFlagTable.TokenSeconds}");
        }

        var words = flags.Items(Token);
        var ttl = words.Select(word => word.Split('=', 2)).LastOrDefault(option => option is ["ttl", _])?[1] ?? "5m";
        if (words is ["jwt", ..] && DurationText.TryParse(ttl, out var time))
        {
            Set(Token, tokenTtl, $"{Math.Clamp((long)time.TotalSeconds, tokenTtl.Rule.Range.Low, tokenTtl.Rule.Range.High)}");
            Set(Token, SecuritySettings.AuthTokenFixed, "true");
            flags.Warnings.Add($"All options of --{Token}=jwt except ttl are ignored: "
                + "the cluster signs tokens with its own key, and accepts no other tokens.");
        }
        else if (words is not ["simple", ..])
        {
            flags.Reject(Token, "simple, or jwt with options such as ttl=10m");
        }
    }

    private T Choose<T>(string flag, params (string Word, T Meaning)[] choices)
    {
        var index = Array.FindIndex(choices, choice => choice.Word.Equals(flags.Text(flag), StringComparison.OrdinalIgnoreCase));
        if (index < 0)
        {
            flags.Reject(flag, SettingRule.OneOf([.. choices.Select(choice => choice.Word)]).Requirement);
        }

        return choices[Math.Max(0, index)].Meaning;
    }

    // etcd's ranges are wider. A command line that starts etcd should start this node too, so the value is clamped with a warning.
    private long SetClamped(string flag, Setting setting)
    {
        var (low, high) = setting.Rule.Range;
        var provided = flags.Number(flag);
        var clamped = Math.Clamp(provided, low, high);
        if (provided <= 0)
        {
            flags.Reject(flag, "above 0");
        }
        else if (clamped != provided)
        {
            flags.Warnings.Add($"--{flag} is {provided} ({flags.Source(flag)}). This node accepts {low} to {high}, and uses {clamped}.");
        }

        Set(flag, setting, $"{clamped}");
        return clamped;
    }

    // Applies a flag's value to a setting. A flag's default does not override a PAXOS_ variable.
    private void Set(string flag, Setting setting, string text)
    {
        if (flags.Has(flag) || !settings.Has(setting))
        {
            settings.Override(SettingValue.Parse(setting, [text], $"--{flag}, {flags.Source(flag)}"), flags.Errors);
        }
    }

    private TimeSpan? ReadSlowCallTime() =>
        DurationText.Parse(flags.Text(SettingTable.SlowCallTime.Name)) is { Ticks: > 0 } slow ? slow : null;
}
