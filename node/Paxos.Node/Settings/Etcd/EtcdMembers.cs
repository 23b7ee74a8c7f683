using System.IO.Hashing;
using System.Net;
using System.Text;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Determines the names and peer addresses of this member and the others, for a node that is started with etcd's flags. At the first start
/// they come from <c>--initial-cluster</c>, or from the WAL that etcd's <c>snapshot restore</c> wrote. Later starts use the list that the
/// node has saved in its data folder.
/// </summary>
internal sealed class EtcdMembers
{
    private const string InitialCluster = "initial-cluster";
    private const string AdvertiseUrls = "initial-advertise-peer-urls";
    private const string TokenFlag = "initial-cluster-token";
    private const string Loopback = "127.0.0.1";

    private readonly GivenFlags flags;

    /// <param name="listenUrls">Where this member listens for the others.</param>
    public EtcdMembers(GivenFlags flags, IReadOnlyList<EtcdUrl> listenUrls, MemberLayout data)
    {
        this.flags = flags;
        var name = AddName(flags.Text("name"));
        var listed = ReadInitialCluster();
        var saved = MembersFile.Read(data, flags.Warnings);
        IsJoining = flags.Text("initial-cluster-state").Equals("existing", StringComparison.OrdinalIgnoreCase);
        if (EtcdFolder.ReadMembers(data.Folder) is { } restored)
        {
            listed = ChooseRestored(restored, listed, name, data.Folder);
            IsJoining = false;
        }

        var advertisedUrls = EtcdUrl.ReadAll(flags, AdvertiseUrls);
        AdvertisesNoAddress = advertisedUrls is [var only] && SettingRule.IsUnspecified(only.Host);
        var advertised = advertisedUrls.ConvertAll(url => ToNode(name, url));
        if (advertised.Count > 1)
        {
            flags.Warnings.Add($"Only the first URL of --{AdvertiseUrls} is used, {advertised[0].Address}: a member has one address.");
        }

        // This member's address, by precedence: advertised, listed in --initial-cluster, saved in the data folder, listened on. The saved
        // address covers a member that listens on all addresses and whose --initial flags were removed after its first start.
        var listening = listenUrls.Select(url => ToNode(name, url)).ToList();
        var hasOthers = saved.Any(node => node.Name != name);
        Self = advertised.Concat(listed).Concat(saved.Where(node => hasOthers && listening.Any(own => own.Port == node.Port)))
            .Concat(listening)
            .FirstOrDefault(node => node.Name == name && node.Port > 0) ?? new NamedEndpoint(name, Loopback, 0);
        if (saved.Count == 0 && flags.Errors.Messages.Count == 0)
        {
            CheckFirstStart(listed);
        }

        // A joining member is not an acceptor yet. If it were listed, the only member of a one-node cluster would not be a majority.
        var known = saved.Count > 0 ? saved : listed.Append(Self).Where(node => !IsJoining || node.Name != name);
        var names = known.Select(node => node.Name).Distinct();

        // Saved addresses are dialled first, and these next: the flag may be stale, or was edited to follow a member.
        Saved = MembersFile.UnlessOutdated(saved, listed, Self.Name, Self.Address);
        All = [.. names.Select(nodeName => listed.Prepend(Self).Concat(saved).First(node => node.Name == nodeName))];

        // 'member add' prints no token, so a joining member's default token may differ from its cluster's and is not used.
        Token = IsJoining && !flags.Has(TokenFlag) ? null : new ClusterToken(Hash(flags.Text(TokenFlag)), !IsJoining && saved.Count == 0);
    }

    /// <summary>Whether this member may only join a cluster. One with a restored folder always forms a new one.</summary>
    public bool IsJoining { get; }

    /// <summary>Whether this member advertises 0.0.0.0, as test containers do, so that no other host can ever have joined it.</summary>
    public bool AdvertisesNoAddress { get; }

    public ClusterToken? Token { get; }

    public NamedEndpoint Self { get; }

    /// <summary>The members to form or find the cluster with.</summary>
    public IReadOnlyList<NamedEndpoint> All { get; }

    /// <inheritdoc cref="NodeOptions.SavedMembers"/>
    public IReadOnlyList<NamedEndpoint> Saved { get; }

    /// <summary>Maps node names to the member names in etcd's flags.</summary>
    public Dictionary<string, string> Names { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// A node's name is a DNS label. Any other name becomes one, with a hash that keeps "A.b" and "a.b" apart. Data folders hold the
    /// result, so it must never change.
    /// </summary>
    public static string ToNodeName(string name)
    {
        if (SettingRule.Name.IsValid(name))
        {
            return name;
        }

        var hash = $"-{Hash(name)}";
        var letters = name.Select(letter => char.IsAsciiLetterOrDigit(letter) ? char.ToLowerInvariant(letter) : '-');
        return (string.Concat(letters.Take(SettingRule.NameCharactersMax - hash.Length)) + hash).TrimStart('-');
    }

    private static string Hash(string text) => $"{XxHash32.HashToUInt32(Encoding.UTF8.GetBytes(text)):x8}";

    private static NamedEndpoint ToNode(string name, EtcdUrl url) => new(name, url.ReachedAt(Loopback).Host, url.Port!.Value);

    private string AddName(string name)
    {
        Names.TryAdd(ToNodeName(name), name);
        return ToNodeName(name);
    }

    private List<NamedEndpoint> ReadInitialCluster()
    {
        var listed = new List<NamedEndpoint>();
        foreach (var item in flags.Items(InitialCluster))
        {
            // 'member add' prints the members that have not started yet without a name.
            if (item.Split('=', 2) is not [var name, var text] || (name.Length == 0 && flags.Text("initial-cluster-state") == "new"))
            {
                flags.Reject(InitialCluster, "a list of NAME=URL, such as infra1=http://10.0.0.1:2380", item);
            }
            else if (EtcdUrl.Read(flags, InitialCluster, text) is { } url && name.Length > 0)
            {
                listed.Add(ToNode(AddName(name), url));
            }
        }

        return listed;
    }

    // Chooses between the restored folder's member list, which etcd always uses, and --initial-cluster, which applies if the restore named
    // no members. A one-member folder with more members in the flag is an error: each member would form its own cluster.
    private List<NamedEndpoint> ChooseRestored(
        List<(string Name, string Url)> restored, List<NamedEndpoint> listed, string name, string folder)
    {
        const string Advice = "Restore each member's folder with its --name, its --initial-advertise-peer-urls "
            + "and the same --initial-cluster";
        var names = string.Join(", ", restored.Select(member => member.Name));
        var listsOnlySelf = listed.TrueForAll(node => node.Name == name);
        if (restored is [] or [("default", "http://localhost:2380")] || (restored.Count == 1 && listsOnlySelf))
        {
            if (restored is [] && listed is [])
            {
                flags.Errors.Add($"{folder} was restored from a snapshot, but its members cannot be read from wal/. "
                    + "Check that the node's user owns the folder, or name all members in --initial-cluster.");
            }
            else if (IsJoining && !listsOnlySelf)
            {
                flags.Errors.Add($"{folder} was restored from a snapshot and forms a new cluster, but it names no members, "
                    + $"and --initial-cluster-state is existing. {Advice}; "
                    + "or start all members with --initial-cluster-state=new and a complete --initial-cluster.");
            }

            return listed;
        }

        if (!restored.Exists(member => ToNodeName(member.Name) == name))
        {
            flags.Errors.Add($"{folder} was restored for {names}, and --name is \"{flags.Text("name")}\". {Advice}.");
        }
        else if (restored.Count == 1 && !IsJoining)
        {
            flags.Errors.Add($"{folder} was restored for {names} alone, and --initial-cluster has more members. {Advice}; or, for a "
                + "cluster of one, remove that flag.");
        }

        List<NamedEndpoint> members = [.. restored
            .Select(member => (Name: AddName(member.Name), Url: EtcdUrl.Read(flags, InitialCluster, member.Url)))
            .Where(member => member.Url is not null)
            .Select(member => ToNode(member.Name, member.Url!))];
        if (listed.Count > 0 && !listed.Select(node => node.Name).ToHashSet().SetEquals(members.Select(node => node.Name)))
        {
            flags.Warnings.Add($"--{InitialCluster} is not used: the members are those that {folder} was restored for, {names}.");
        }

        return members;
    }

    private void CheckFirstStart(List<NamedEndpoint> listed)
    {
        var own = listed.FindAll(node => node.Name == Self.Name);
        if (flags.Has(InitialCluster) && own.Count == 0)
        {
            flags.Reject(InitialCluster, $"a list that has this member, whose --name is \"{flags.Text("name")}\"");
        }
        else if (own.Count > 0 && !own.Any(MayBeSelf))
        {
            flags.Reject(InitialCluster, $"a list that has this member at its --{AdvertiseUrls}, {flags.Text(AdvertiseUrls)}");
        }
        else if (listed.Distinct().CountBy(node => node.Address).Any(address => address.Value > 1))
        {
            flags.Reject(InitialCluster, "a list in which no two members have the same URL");
        }
        else if (own.Count == listed.Count && IsJoining)
        {
            flags.Reject(InitialCluster, "a list with the members to join, as 'member add' prints it, while the state is existing");
        }
    }

    // Host names are not resolved: in a container a member's name may appear in DNS only after its start.
    private bool MayBeSelf(NamedEndpoint node) => (node.Port == Self.Port || node.Port == 0)
        && !(IPAddress.TryParse(node.Host, out var listed) && IPAddress.TryParse(Self.Host, out var own) && !listed.Equals(own));
}
