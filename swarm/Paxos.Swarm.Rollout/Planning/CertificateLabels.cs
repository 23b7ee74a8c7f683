using System.Globalization;
using Paxos.Administration.Tls;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Certificate metadata that is stored in a service's labels, because Swarm secrets cannot be read back.</summary>
/// <param name="Folder">The folder that the certificates came from.</param>
/// <param name="Issuers">Fingerprints of the CAs that signed them.</param>
/// <param name="Trusted">Fingerprints of the CAs that the node trusts.</param>
/// <param name="Due">When the first certificate is due for renewal, at two thirds of its lifetime.</param>
/// <param name="End">When the first one expires.</param>
public sealed record CertificateLabels(string Folder, string[] Issuers, string[] Trusted, DateTimeOffset Due, DateTimeOffset End)
{
    private const string Prefix = "paxos.dev/tls-";

    /// <summary>Whether a renewal would give them no more time, because they last as long as their CAs.</summary>
    public bool EndWithAuthorities { get; init; }

    public static CertificateLabels Of(TlsFolder folder, string node)
    {
        CertificateFacts[] nodeCertificates = [folder.Node(node).Facts, folder.Server.Facts];
        CertificateFacts[] trusted = [.. folder.Authorities.SelectMany(authority => authority.Trusted)];
        return new(
            folder.Root,
            Fingerprints(trusted.Where(authority => nodeCertificates.Any(one => one.Issuer == authority.Subject))),
            Fingerprints(trusted),
            nodeCertificates.Min(TlsFolder.RenewalTime),
            nodeCertificates.Min(one => one.Validity.NotAfter))
        {
            EndWithAuthorities = folder.Node(node).EndsWithAuthority && folder.Server.EndsWithAuthority,
        };
    }

    /// <summary>Null for a service without certificates.</summary>
    public static CertificateLabels? Of(StackService service) => Read(service.LabelOf);

    /// <inheritdoc cref="Of(StackService)"/>
    public static CertificateLabels? Of(ServicePlan plan) => Read(plan.ServiceLabels.GetValueOrDefault);

    /// <summary>Whether a service's field changes when certificates are renewed: its secrets, or one of these labels.</summary>
    public static bool ChangesWithCertificates(string field) =>
        field == ServiceComparison.Secrets || field.StartsWith($"Labels.{Prefix}", StringComparison.Ordinal);

    public bool CanTalkTo(CertificateLabels other) => Issuers.All(other.Trusted.Contains) && other.Issuers.All(Trusted.Contains);

    public OrderedDictionary<string, string> ToLabels()
    {
        var labels = new OrderedDictionary<string, string>
        {
            [$"{Prefix}folder"] = Folder,
            [$"{Prefix}issuers"] = string.Join(',', Issuers),
            [$"{Prefix}trusted"] = string.Join(',', Trusted),
            [$"{Prefix}due"] = $"{Due:u}",
            [$"{Prefix}end"] = $"{End:u}",
        };
        return EndWithAuthorities ? ClusterLabels.Merge(labels, [new($"{Prefix}limit", "ca")]) : labels;
    }

    public static string[] Fingerprints(IEnumerable<CertificateFacts> all) => [.. all.Select(one => one.Fingerprint[..16])];

    private static CertificateLabels? Read(Func<string, string?> labelOf)
    {
        return ReadTime("due") is { } due && ReadTime("end") is { } end
            ? new(ReadLabel("folder"), ReadLabel("issuers").Split(','), ReadLabel("trusted").Split(','), due, end)
            {
                EndWithAuthorities = ReadLabel("limit") == "ca",
            }
            : null;

        string ReadLabel(string name) => labelOf(Prefix + name) ?? "";

        DateTimeOffset? ReadTime(string name) =>
            DateTimeOffset.TryParse(ReadLabel(name), CultureInfo.InvariantCulture, out var time) ? time : null;
    }
}
