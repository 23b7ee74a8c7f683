using System.Collections.Concurrent;
using System.Text.Json;
using Grpc.Core;
using Paxos.Api.Status;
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
    private static readonly TimeSpan CacheAgeMax = TimeSpan.FromSeconds(5);

    /// <summary>Per query, so that a hung member does not block the list. The network latency to the member is added.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, KnownMember> cache = new(Load(options.Data), StringComparer.Ordinal);

    // Members are assumed to have similar flags, so a node without a member name or advertised URLs does not query the others.
    private bool QueriesMembers => options is not { MemberName: null, AdvertiseClientUrls: [] };

    public async Task<IReadOnlyList<Member>> DescribeAsync(IReadOnlyList<Member> members)
    {
        foreach (var removedName in cache.Keys.Except(members.Select(member => member.Name)))
        {
            cache.TryRemove(removedName, out _);
        }

        return await Task.WhenAll(members.Select(DescribeAsync));
    }

    /// <summary>The cache as JSON, to be saved in <see cref="FileName"/>.</summary>
    public string Serialize() =>
        JsonSerializer.Serialize(new SortedDictionary<string, KnownMember>(cache, StringComparer.Ordinal), NodeJson.Default.KnownMembers);

    // The file is only a cache, so a damaged one is ignored.
    private static IEnumerable<KeyValuePair<string, KnownMember>> Load(string? folder)
    {
        try
        {
            return folder is not null && new FileInfo($"{folder}/{FileName}") is { Exists: true, Length: <= CacheFileBytesMax } file
                ? JsonSerializer.Deserialize(File.ReadAllText(file.FullName), NodeJson.Default.KnownMembers)
                    ?.Where(entry => entry.Value is { Name: not null, PeerUrls: not null, ClientUrls: not null }) ?? []
                : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException)
        {
            return [];
        }
    }

    // The name and client URLs come from the member's own response if there is one, else from the cache, else from gossip and this node's
    // flags. Peer URLs come from gossip, else from the cache, else from the address book.
    private async Task<Member> DescribeAsync(Member member)
    {
        var cached = cache.GetValueOrDefault(member.Name);
        var isStale = cached?.ReadAt is not { } readAt || timeProvider.GetElapsedTime(readAt) >= CacheAgeMax;
        var reported = QueriesMembers && isStale ? await TryReadAsync(member.Name) : null;
        var usesCachedUrls = reported is null && (QueriesMembers || member.PeerURLs.Count == 0);
        var knownPeerUrls = cached?.PeerUrls is [_, ..] peers ? peers : FindPeerUrls(member.Name);
        var updated = new KnownMember(
            reported?.MemberName ?? cached?.Name ?? options.MemberNames.GetValueOrDefault(member.Name, member.Name),
            member.PeerURLs.Count > 0 ? [.. member.PeerURLs] : knownPeerUrls,
            (usesCachedUrls ? cached?.ClientUrls : reported?.ClientUrls) is [_, ..] urls ? urls : [.. member.ClientURLs])
        {
            ReadAt = reported is null ? cached?.ReadAt : timeProvider.GetTimestamp(),
        };

        // A member that has not started has no name yet.
        if (member.Name.Length > 0)
        {
            cache[member.Name] = updated;
        }

        return new Member
        {
            ID = member.ID,
            Name = updated.Name,
            PeerURLs = { updated.PeerUrls.Select(url => options.HasPeerSockets ? $"unix://{url.Split("://")[^1]}" : url) },
            ClientURLs = { updated.ClientUrls },
            IsLearner = member.IsLearner,
        };
    }

    private string[] FindPeerUrls(string name) =>
        addresses.Find(name) is { } address ? [$"{(options.Tls.Peer is null ? "http" : "https")}://{address}"] : [];

    private async Task<NodeReport?> TryReadAsync(string name)
    {
        using var timeout = new CancellationTokenSource(Timeout + relay.NetworkTimeTo(name), timeProvider);
        try
        {
            return NodeReport.Parse(await relay.ReadStatusAsync(name, timeout.Token));
        }
        catch (Exception failure) when (failure is RpcException or JsonException)
        {
            return null;
        }
    }
}
