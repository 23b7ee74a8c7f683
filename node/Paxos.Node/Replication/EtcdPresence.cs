using System.Net;
using System.Net.Sockets;
using Paxos.Api.Network;
using Paxos.Node.Replication.Source;

namespace Paxos.Node.Replication;

/// <summary>
/// Finds out where an etcd of unknown id, certificates and users may run. Whatever accepts a connection counts, so that neither a refused
/// handshake nor a frozen member passes for a stopped one.
/// </summary>
internal static class EtcdPresence
{
    /// <param name="ownUrls">Where this cluster's nodes run. After a replacement of the binary, those are etcd's URLs too.</param>
    public static async Task<IReadOnlyList<string>> FindRunningAsync(IEnumerable<string> urls, IEnumerable<string> ownUrls)
    {
        var own = ownUrls.Select(url => Uri.TryCreate(url, UriKind.Absolute, out var parsed) ? parsed.Authority : "").ToList();
        var others = urls.Where(url => !own.Contains(new Uri(url).Authority)).ToList();
        var accepts = await Task.WhenAll(others.Select(url => AcceptsAsync(new Uri(url))));
        return [.. others.Where((_, index) => accepts[index])];
    }

    private static async Task<bool> AcceptsAsync(Uri url)
    {
        using var timeout = new CancellationTokenSource(MemberChecks.Timeout);
        try
        {
            await using var connection = await SocketDialler.ConnectAsync(new DnsEndPoint(url.IdnHost, url.Port), timeout.Token);
            return true;
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            return false;
        }
    }
}
