using System.Collections.Concurrent;
using Paxos.Node.Settings;
using Paxos.Replication;

namespace Paxos.Node.Replication.Source;

/// <summary>Keeps a connection to each URL that is called by itself: of a partner, or of a fenced etcd's member. Thread-safe.</summary>
internal sealed class PartnerClients(ReplicaOptions options) : IDisposable
{
    private readonly ConcurrentDictionary<string, SourceClient> clients = new();

    public Task RunAsync(CallPartners partners) => Task.WhenAll(partners.Calls.Select(RunAsync));

    public void Dispose()
    {
        foreach (var client in clients.Values)
        {
            client.Dispose();
        }
    }

    private Task RunAsync(SourceCall call) =>
        clients.GetOrAdd(call.Target.Urls, url => new SourceClient(options with { Urls = [url] })).RunAsync(call, MemberChecks.Timeout);
}
