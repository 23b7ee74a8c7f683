using System.Net;
using DnsClient;

namespace Paxos.Node.Network.Tls;

/// <summary>
/// Reverse DNS lookup that returns all names of an address, as Go's does. The system's resolver gives only one, and a pod has one for
/// each Service that selects it.
/// </summary>
/// <param name="servers">The DNS servers; null for the system's.</param>
internal sealed class AddressNames(string hostsFile = "/etc/hosts", NameServer[]? servers = null)
{
    /// <returns>The names; empty if the address has no name or the lookup fails.</returns>
    public async Task<IReadOnlyList<string>> FindAsync(IPAddress address, CancellationToken cancellationToken)
    {
        try
        {
            var lines = File.Exists(hostsFile) ? await File.ReadAllLinesAsync(hostsFile, cancellationToken) : [];
            List<string> hostsFileNames = [.. lines
                .Select(line => line.Split('#')[0].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
                .Where(words => words is [var first, ..] && IPAddress.TryParse(first, out var lineAddress) && lineAddress.Equals(address))
                .SelectMany(words => words.Skip(1))];
            if (hostsFileNames.Count > 0)
            {
                return hostsFileNames;
            }

            var client = new LookupClient(new LookupClientOptions(servers ?? []) { AutoResolveNameServers = servers is null });
            var response = await client.QueryReverseAsync(address, cancellationToken);
            return [.. response.Answers.PtrRecords().Select(record => record.PtrDomainName.Value.TrimEnd('.'))];
        }
        catch (Exception failure) when (failure is DnsResponseException or IOException or UnauthorizedAccessException
            or InvalidOperationException or ArgumentException or AggregateException)
        {
            return [];
        }
    }
}
