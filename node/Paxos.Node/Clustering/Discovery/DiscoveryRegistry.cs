using System.Globalization;
using System.IO.Hashing;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Clustering.Discovery;

/// <summary>
/// Reads and writes the keys of one discovery token in etcd's v3 discovery protocol. Each member registers itself, and the first N by
/// create revision form the cluster, so all members get the same list.
/// </summary>
internal sealed class DiscoveryRegistry(KV.KVClient kv, string token)
{
    private readonly string prefix = $"/_etcd/registry/{token.Trim('/')}";

    /// <summary>Registers a member, unless it is registered or the cluster is full.</summary>
    /// <returns>The size of the cluster, and its members so far as NAME=URL.</returns>
    /// <exception cref="DiscoveryException">The member cannot join with this token.</exception>
    /// <exception cref="RpcException">A call has failed.</exception>
    public async Task<(int Size, IReadOnlyList<string> Members)> RegisterAsync(string name, string url, CallOptions call)
    {
        var self = $"{name}={url}";
        var size = await ReadSizeAsync(call);
        var members = await ReadMembersAsync(size, call);
        if (members.Count < size && !members.Any(member => HasSameNameOrUrl(member, name, url)))
        {
            var key = Bytes($"{prefix}/members/{XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(self)):x}");
            await kv.PutAsync(new PutRequest { Key = key, Value = Bytes(self) }, call);
            members = await ReadMembersAsync(size, call);
        }

        if (members.FirstOrDefault(member => member != self && HasSameNameOrUrl(member, name, url)) is { } other)
        {
            throw new DiscoveryException("Each member needs its own --name and peer URL. "
                + $"This member, {self}, conflicts with {other}, which is registered. "
                + "Change this member's flags, or start over with a new --discovery-token.");
        }

        return members.Contains(self) ? (size, members) : throw new DiscoveryException(
            $"The cluster of this --discovery-token is full: it has {string.Join(", ", members)}. "
            + "Join it with 'member add', or give a new cluster a new token.");
    }

    private static bool HasSameNameOrUrl(string member, string name, string url) =>
        member.Split('=', 2) is [var otherName, var otherUrl] && (otherName == name || otherUrl == url);

    private static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);

    private async Task<int> ReadSizeAsync(CallOptions call)
    {
        var key = $"{prefix}/_config/size";
        var text = (await kv.RangeAsync(new RangeRequest { Key = Bytes(key) }, call)).Kvs.FirstOrDefault()?.Value.ToStringUtf8();
        return int.TryParse(text, CultureInfo.InvariantCulture, out var size) && size > 0 ? size : throw new DiscoveryException(
            $"The discovery service must have the number of members. It has {(text is null ? "none" : $"\"{text}\"")}. "
            + $"Set it there: etcdctl put {key} 3");
    }

    // Sorted here, because etcd may apply a limit before it sorts.
    private async Task<IReadOnlyList<string>> ReadMembersAsync(int size, CallOptions call)
    {
        var range = new RangeRequest { Key = Bytes($"{prefix}/members/"), RangeEnd = Bytes($"{prefix}/members0") };
        var entries = (await kv.RangeAsync(range, call)).Kvs;
        return [.. entries.OrderBy(entry => entry.CreateRevision).Take(size).Select(entry => entry.Value.ToStringUtf8())];
    }
}

/// <summary>The members cannot be found; the message says what to do.</summary>
internal sealed class DiscoveryException(string message) : Exception(message);
