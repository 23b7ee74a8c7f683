using System.Collections.Concurrent;
using System.Text.Json;
using Grpc.Core;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// Finds the names and URLs that members were started with, for etcd's member list. Gossip carries only a node's name and one address, so
/// each member is queried directly. The last known values of a member that is down are cached, on disk too if the node has a data folder.
/// Thread-safe.
/// </summary>
internal sealed class MemberAttributes(AdminRelay relay, AddressBook addresses, NodeOptions options, TimeProvider timeProvider)
{
    public const string FileName = "member-urls.json";

    private const int CacheFileBytesMax = 1 << 20;

    /// <summary>Some clients list the members every few seconds, and the attributes change only with a restart.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(5);

    /// <summary>A member that hangs must not hold up the list. The network time is added.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, KnownMember> known = new(Load(options.Data), StringComparer.Ordinal);

    // Members are assumed to have similar flags, so a node without a member name or advertised URLs does not query the others.
    private bool QueriesMembers => options is not { MemberName: null, AdvertiseClientUrls: [] };

    public async Task<IReadOnlyList<Member>> DescribeAsync(IReadOnlyList<Member> members)
    {
        foreach (var gone in known.Keys.Except(members.Select(member => member.Name)))
        {
            known.TryRemove(gone, out _);
        }

        return await Task.WhenAll(members.Select(DescribeAsync));
    }

    /// <summary>What is known, as the content of the file.</summary>
    public string Serialize() =>
        JsonSerializer.Serialize(new SortedDictionary<string, KnownMember>(known, StringComparer.Ordinal), NodeJson.Default.KnownMembers);

    // The file only completes the list, so a damaged one is ignored.
    private static IEnumerable<KeyValuePair<string, KnownMember>> Load(string? data)
    {
        try
        {
            return data is not null && new FileInfo($"{data}/{FileName}") is { Exists: true, Length: <= CacheFileBytesMax } file
                ? JsonSerializer.Deserialize(File.ReadAllText(file.FullName), NodeJson.Default.KnownMembers)
                    ?.Where(entry => entry.Value is { Name: not null, PeerUrls: not null, ClientUrls: not null }) ?? []
                : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException)
        {
            return [];
        }
    }

    private async Task<Member> DescribeAsync(Member member)
    {
        var last = known.GetValueOrDefault(member.Name);
        var isDue = last?.ReadAt is not { } readAt || timeProvider.GetElapsedTime(readAt) >= AgeMax;
        var reported = QueriesMembers && isDue ? await TryReadAsync(member.Name) : null;
        var keepsUrls = reported is null && (QueriesMembers || member.PeerURLs.Count == 0);
        var knownPeerUrls = last?.PeerUrls is [_, ..] peers ? peers : FindPeerUrls(member.Name);
        var now = new KnownMember(
            reported?.MemberName ?? last?.Name ?? options.MemberNames.GetValueOrDefault(member.Name, member.Name),
            member.PeerURLs.Count > 0 ? [.. member.PeerURLs] : knownPeerUrls,
            (keepsUrls ? last?.ClientUrls : reported?.ClientUrls) is [_, ..] urls ? urls : [.. member.ClientURLs])
        {
            ReadAt = reported is null ? last?.ReadAt : timeProvider.GetTimestamp(),
        };

        // A member that has not started has no name yet.
        if (member.Name.Length > 0)
        {
            known[member.Name] = now;
        }

        return new Member
        {
            ID = member.ID,
            Name = now.Name,
            PeerURLs = { now.PeerUrls.Select(url => options.HasPeerSockets ? $"unix://{url.Split("://")[^1]}" : url) },
            ClientURLs = { now.ClientUrls },
            IsLearner = member.IsLearner,
        };
    }

    private string[] FindPeerUrls(string name) =>
        addresses.Find(name) is { } address ? [$"{(options.Tls.Peer is null ? "http" : "https")}://{address}"] : [];

    private async Task<AdvertisedMember?> TryReadAsync(string name)
    {
        using var limit = new CancellationTokenSource(Timeout + relay.NetworkTimeTo(name), timeProvider);
        try
        {
            return NodeJson.ReadMember(await relay.ReadStatusAsync(name, limit.Token));
        }
        catch (RpcException)
        {
            return null;
        }
    }
}
