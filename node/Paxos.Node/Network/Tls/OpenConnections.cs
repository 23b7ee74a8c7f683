using System.Collections.Concurrent;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Tls;

/// <summary>Tracks open connections, to count them and to revalidate their certificates. Thread-safe.</summary>
internal sealed class OpenConnections(AuditLog audit, TimeProvider timeProvider)
{
    private readonly ConcurrentDictionary<Entry, bool> entries = [];
    private readonly ConcurrentDictionary<(PortKind, bool), int> counts = [];
    private readonly ConcurrentDictionary<(string Port, string Reason), long> refusals = [];

    /// <summary>The number of connections refused since startup, by port and reason.</summary>
    public IEnumerable<(string Port, string Reason, long Count)> Refused =>
        refusals.Select(refusal => (refusal.Key.Port, refusal.Key.Reason, refusal.Value)).Order();

    /// <summary>Records a connection to another node until the result is disposed.</summary>
    /// <param name="identity">Null for plaintext.</param>
    public IDisposable AddDialled(RemoteIdentity? identity) => Add(PortKind.Peer, "local", identity);

    /// <summary>Records an incoming or outgoing connection until the result is disposed.</summary>
    public IDisposable Add(PortKind port, string from, RemoteIdentity? identity)
    {
        var entry = new Entry(this, port, from, identity);
        entries[entry] = true;
        AddToCount(entry, 1);
        return entry;
    }

    public int Count(PortKind port, bool isTls) => counts.GetValueOrDefault((port, isTls));

    /// <summary>Counts and logs a connection that is refused or no longer trusted.</summary>
    public void Refuse(PortKind port, string from, string? subject, TlsRefusal refusal)
    {
        var name = NodeListener.NameOf(port);
        var reason = refusal.Reason.ToString().ToLowerInvariant();
        refusals.AddOrUpdate((name, reason), 1, (_, count) => count + 1);
        audit.Refuse(subject ?? from, from, $"TLS on the {name} port: {reason}", refusal.Text);
    }

    /// <summary>Closes the connections whose certificates are no longer trusted.</summary>
    public void Revalidate()
    {
        var now = timeProvider.GetUtcNow();
        foreach (var (entry, _) in entries)
        {
            if (entry.Identity is not { Chain: { } chain, Distrusted.IsCancellationRequested: false } identity)
            {
                continue;
            }

            // Peer links stay open when their certificates expire, so that an expiry cannot take the whole cluster down at once.
            var isPeerLink = entry.Port == PortKind.Peer && !identity.Uris.Any(uri => uri.Role == NodeUri.OperatorRole);
            var refusal =
                chain.Cas.VerifyAgain(chain) ?? (isPeerLink ? null : TlsRefusal.ForTime("The certificate", now, chain.NotAfter, now));
            if (refusal is not null)
            {
                Refuse(entry.Port, entry.From, identity.Subject, refusal with { Text = $"Closing an open connection. {refusal.Text}" });
                identity.Distrust();
            }
        }
    }

    private void AddToCount(Entry entry, int change) =>
        counts.AddOrUpdate((entry.Port, entry.Identity is not null), change, (_, count) => count + change);

    private sealed class Entry(OpenConnections owner, PortKind port, string from, RemoteIdentity? identity) : IDisposable
    {
        public PortKind Port => port;

        public string From => from;

        public RemoteIdentity? Identity => identity;

        public void Dispose()
        {
            if (owner.entries.TryRemove(this, out _))
            {
                owner.AddToCount(this, -1);
            }
        }
    }
}
