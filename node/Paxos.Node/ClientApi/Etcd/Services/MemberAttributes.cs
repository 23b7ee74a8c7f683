using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Node.Monitoring;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// Gives members the names and client URLs that they were started with. Gossip carries only a node's name and one address, so each member
/// is asked itself. May be used from any thread.
/// </summary>
internal sealed class MemberAttributes(AdminRelay relay, NodeOptions options, TimeProvider timeProvider)
{
    /// <summary>Some clients list the members every few seconds, and the attributes change only with a restart.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(5);

    /// <summary>A member that hangs must not hold up the list; it keeps the attributes that are known.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, Attributes> known = new(StringComparer.Ordinal);

    public async Task<IReadOnlyList<Member>> DescribeAsync(IReadOnlyList<Member> members)
    {
        // The members of a cluster are started alike, so a node without attributes of its own asks nobody.
        if (options is { MemberName: null, AdvertiseClientUrls: [] })
        {
            return members;
        }

        foreach (var gone in known.Keys.Except(members.Select(member => member.Name)))
        {
            known.TryRemove(gone, out _);
        }

        return await Task.WhenAll(members.Select(DescribeAsync));
    }

    private async Task<Member> DescribeAsync(Member member)
    {
        if (!known.TryGetValue(member.Name, out var attributes) || timeProvider.GetElapsedTime(attributes.ReadAt) >= AgeMax)
        {
            attributes = await TryReadAsync(member.Name) ?? attributes;
        }

        return new Member
        {
            ID = member.ID,
            Name = attributes?.Name ?? options.MemberNames.GetValueOrDefault(member.Name, member.Name),
            PeerURLs = { member.PeerURLs.Select(url => options.HasPeerSockets ? $"unix://{url.Split("://")[^1]}" : url) },
            ClientURLs = { attributes?.ClientUrls is [_, ..] urls ? urls : member.ClientURLs },
            IsLearner = member.IsLearner,
        };
    }

    private async Task<Attributes?> TryReadAsync(string name)
    {
        using var limit = new CancellationTokenSource(Timeout, timeProvider);
        try
        {
            var told = NodeJson.ReadMember(await relay.ReadStatusAsync(name, limit.Token));
            return known[name] = new Attributes(told.MemberName ?? name, told.ClientUrls ?? [], timeProvider.GetTimestamp());
        }
        catch (RpcException)
        {
            return null;
        }
    }

    private sealed record Attributes(string Name, IReadOnlyList<string> ClientUrls, long ReadAt);
}
