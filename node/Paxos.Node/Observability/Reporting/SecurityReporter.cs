using Paxos.Api.Status;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Reporting;

/// <summary>Adds the state of TLS to the node's status. Thread-safe.</summary>
internal sealed class SecurityReporter(NodeOptions options, NodeCertificates certificates, OpenConnections connections, KnownAccess access)
    : IStatusContributor
{
    private const string PlaintextWarning =
        "Authentication is enabled over plaintext: passwords and tokens can be intercepted. Use TLS on client and peer ports.";

    public NodeStatus AddTo(NodeStatus status)
    {
        string[] fileWarnings = [.. certificates.Files.Select(files => files.FindWarning()).OfType<string>()];
        return status with
        {
            Warnings = access.IsEnabled && options.TakesPlaintext
                ? [.. fileWarnings, PlaintextWarning, .. status.Warnings]
                : [.. fileWarnings, .. status.Warnings],
            Tls = !options.Tls.HasCertificates ? null : new TlsStatus
            {
                AllowPlain = [.. options.Tls.AllowPlain.Select(NodeListener.NameOf)],
                Certificates = [.. certificates.Files.OfType<CertificatePair>().Select(ToStatus)],
                CertificatesValid = fileWarnings.Length == 0,
                PlainConnections = Count(isTls: false),
                TlsConnections = Count(isTls: true),
                RefusedConnections = [.. connections.Refused.Select(each => new RefusedConnections(each.Port, each.Reason, each.Count))],
            },
        };
    }

    private Dictionary<string, int> Count(bool isTls) =>
        Enum.GetValues<PortKind>().ToDictionary(NodeListener.NameOf, port => connections.Count(port, isTls));

    private CertificateStatus ToStatus(CertificatePair pair)
    {
        var (port, cas) = pair == certificates.Server ? (PortKind.Client, certificates.ClientCas) : (PortKind.Peer, certificates.PeerCas);
        var loaded = pair.Current;
        var reloadError = certificates.FindRefused(port);
        return new(pair.Name, loaded.Serial, loaded.NotBefore, loaded.NotAfter, loaded.Fingerprint, cas?.Fingerprints ?? [], reloadError);
    }
}
