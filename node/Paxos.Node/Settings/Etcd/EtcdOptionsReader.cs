using System.Globalization;
using System.Net;
using Paxos.Api.Text;
using Paxos.Primitives;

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
        var outputs = EtcdLog.ReadOutputs(flags);
        var rotation = EtcdLog.ReadRotation(flags, outputs);
        Set("initial-cluster-state", SettingTable.JoinOnly, members.IsJoining ? "true" : "false");
        CheckRefused(folder);
        TranslateTimings();
        TranslateCompaction();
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
            RootPasswordVariable = flags.Bitnami is { Password: { } password, PasswordFile: null }
                ? new(BitnamiVariables.RootPassword, password)
                : null,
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
            LogOutputs = outputs,
            LogRotation = rotation,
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

    // Once the data folder names the members, etcd discovers none, and --force-new-cluster would remove all others.
    private void CheckRefused(MemberLayout folder)
    {
        var saved = MembersFile.Read(folder, warnings: []).Count;
        var hasOthers = saved > 1 || EtcdFolder.ReadMembers(folder.Folder) is { Count: > 1 };
        flags.CheckRefused(flag => flag switch
        {
            "force-new-cluster" => hasOthers,
            "proxy" => flags.Text(flag) is "on" or "readonly",
            _ => saved == 0 && !hasOthers,
        });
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
            SetIfValid(SettingTable.WatchProgressNotifyInterval, interval.TotalMilliseconds < 100 ? "100ms" : flags.Text(Progress));
        }
    }

    private void TranslateCompaction()
    {
        var (mode, retention) = (SettingTable.AutoCompactionMode, SettingTable.AutoCompactionRetention);
        var text = flags.Text(retention.Name);
        var isNumber = ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        var isDuration = DurationText.TryParse(text, out var time);
        if (isNumber ? number == 0 : isDuration && time == TimeSpan.Zero)
        {
            SetIfValid(mode, flags.Text(mode.Name));
            Set(retention.Name, retention, "0");
            return;
        }

        Set(mode.Name, mode, flags.Text(mode.Name));
        var isPeriodic = settings.Text(mode) == SettingTable.Periodic;
        var numberMax = isPeriodic ? RetentionText.Longest.TotalHours : RetentionText.NumberMax;

        // In the mode revision etcd takes a duration's nanoseconds for the number, which no store reaches.
        if (isNumber ? number > numberMax : isDuration && (!isPeriodic || time > RetentionText.Longest))
        {
            flags.Warnings.Add($"--{retention.Name} is {text}, which keeps all history in the mode {settings.Text(mode)}, as in etcd.");
            text = "0";
        }
        else if (isDuration && time < RetentionText.Shortest)
        {
            flags.Warnings.Add($"--{retention.Name} is {text} ({flags.Source(retention.Name)}). This node uses 1s.");
            text = "1s";
        }

        Set(retention.Name, retention, text);
    }

    private void TranslateServing()
    {
        SetIfValid(SettingTable.KeepAliveInterval, flags.Text(SettingTable.KeepAliveInterval.Name));
        SetIfValid(SettingTable.KeepAliveTimeout, flags.Text(SettingTable.KeepAliveTimeout.Name));
        foreach (var limit in new[] { SettingTable.MaxTxnOps, SettingTable.MaxRequestBytes })
        {
            if (flags.Number(limit.Name) == 0)
            {
                SetIfValid(limit, "0");
            }
            else
            {
                SetClamped(limit.Name, limit);
            }
        }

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
        SetIfValid(SecuritySettings.BcryptCost, flags.Text(SecuritySettings.BcryptCost.Name));
    }

    private void TranslateRootPassword()
    {
        var setting = SecuritySettings.InitialRootPasswordFile;
        if ((flags.Bitnami.Password ?? flags.Bitnami.PasswordFile) is not null && settings.Has(setting))
        {
            flags.Errors.Add("Root's password is given more than once. Keep one of "
                + $"{BitnamiVariables.RootPassword}, {BitnamiVariables.RootPasswordFile} and {setting.Name}.");
        }
        else if (flags.Bitnami.PasswordFile is { } path)
        {
            settings.Override(SettingValue.Parse(setting, [path], BitnamiVariables.RootPasswordFile), flags.Errors);
            if (flags.Bitnami.Password is not null)
            {
                flags.Warnings.Add($"{BitnamiVariables.RootPassword} is not used, because {BitnamiVariables.RootPasswordFile} is given.");
            }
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

    // For a setting that has the name of its flag.
    private void SetIfValid(Setting setting, string text)
    {
        if (setting.Rule.IsValid(text))
        {
            Set(setting.Name, setting, text);
        }
        else
        {
            flags.Warnings.Add($"--{setting.Name} is not used: it must be {setting.Rule.Requirement}, and is {text}.");
        }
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
