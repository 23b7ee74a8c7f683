using Paxos.Deployment;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// The TLS Secret of one StatefulSet: its current content, its desired content, and what the nodes have loaded. A pair is a certificate
/// with its key, and <c>Facts</c> is the parsed certificate.
/// </summary>
/// <remarks>
/// It holds a peer certificate for each node of the StatefulSet (the workload), and one server certificate for their client and web ports.
/// Each is either issued by one of the operator's CAs (<c>Authority</c>), or copied from a Secret that the user or cert-manager provides
/// (its <c>Source</c>). <c>CertificateRule</c> renews these Secrets one at a time.
/// </remarks>
internal sealed class WorkloadSecret
{
    /// <summary>
    /// The key that records which Secret the server certificate was copied from. Its CA must never be trusted to authenticate users.
    /// </summary>
    private const string ServerSourceKey = $"{PodTls.ServerPair}.source";

    private readonly ClusterView view;
    private readonly StoredSecret? secret;

    private WorkloadSecret(ClusterView view, IReadOnlyList<PodIdentity> nodes)
    {
        this.view = view;
        Workload = nodes[0].Workload;
        Desired = DesiredPair.For(view.Cluster, nodes);
        secret = view.Observed.Secrets.Own(Name);
    }

    public string Workload { get; }

    public string Name => ClusterSecrets.OfWorkload(Workload);

    public IReadOnlyList<DesiredPair> Desired { get; }

    public bool IsComplete => Desired.All(desired => Current(desired) is not null);

    /// <summary>Whether the server certificate came from the user or cert-manager, rather than from the operator's CA.</summary>
    public bool HasProvidedServer => secret?.Text(ServerSourceKey) is not null;

    /// <summary>A node that has not loaded the Secret's certificates yet; null if all have.</summary>
    public NodeView? LaggingNode => Nodes.FirstOrDefault(node =>
        (!node.IsReady && node.IsMember && !view.IsLongDown(node))
        || Desired.Where(desired => !desired.IsForPeers || desired.Name == node.Identity.Name).Any(desired =>
            Current(desired) is not { } pair || node.Report?.Tls?.Find(desired.IsForPeers)?.Fingerprint != pair.Facts.Fingerprint));

    public IEnumerable<NodeView> Nodes => view.TlsNodes().Where(node => node.Identity.Workload == Workload);

    /// <summary>
    /// Returns the Secrets in renewal order. Acceptors come first: each has its own Secret, so a bad certificate affects only one node.
    /// </summary>
    public static IReadOnlyList<WorkloadSecret> AllOf(ClusterView view) =>
    [
        .. view.Nodes.Select(node => node.Identity).OrderBy(node => !node.IsAcceptor).GroupBy(node => node.Workload)
            .Select(nodes => new WorkloadSecret(view, [.. nodes])),
    ];

    /// <summary>Returns the certificate and key that the Secret contains now; null if they are missing.</summary>
    public StoredPair? Current(DesiredPair desired) => secret?.Pair(desired.Name);

    /// <summary>Returns the certificate and key from the user's or cert-manager's Secret; null if there is no usable one.</summary>
    public StoredPair? Provided(DesiredPair desired) => desired.FindProvided(view.Observed.Secrets, view.Now).Pair;

    /// <summary>
    /// Returns until when the nodes keep their server certificate, because cert-manager's next one has a CA that applications must load
    /// first; null if nothing waits.
    /// </summary>
    public DateTimeOffset? GracePeriodEnd(DesiredPair desired) => desired is { IsForPeers: false, IsRequested: true }
        && secret?.Text(ServerSourceKey) == desired.Source && !new RenewalRequest(view.Cluster).SkipsGracePeriod
        && Current(desired) is { } current && Provided(desired) is { } provided
        && !provided.Issuers.All(current.Issuers.Has) && !MustReplaceNow(desired)
        && current.Facts.Validity.At(CertificateTimes.Renewal) is var end && view.Now < end ? end : null;

    /// <summary>Plans the Secret's next content, issuing or copying the certificates that need replacement.</summary>
    /// <param name="mayRenew">Whether valid certificates may be renewed now. Invalid ones are always replaced.</param>
    /// <returns>Whether any certificate is added or replaced.</returns>
    public bool Plan(SecretWrites writes, Authority nodes, Authority clients, bool mayRenew)
    {
        var parts = new List<SecretPart>();
        var isChanged = false;
        foreach (var desired in Desired)
        {
            var authority = desired.IsForPeers ? nodes : clients;
            var isUrgent = MustReplaceNow(desired) || IsFromReplacedCa(desired, authority);
            var replacement = isUrgent || mayRenew ? FindReplacement(desired, authority, isUrgent) : null;
            parts.AddRange(replacement ?? KnownText.Of(desired.Name, Current(desired)));
            isChanged |= replacement is not null;
            if (!desired.IsForPeers)
            {
                parts.Add(new KnownText(ServerSourceKey, (replacement is null ? secret?.Text(ServerSourceKey) : desired.Source) ?? ""));
            }
        }

        // Pods keep their mounted files while the Secret is missing. Writing an incomplete Secret would remove some of them.
        var canCreate = Desired.All(desired => parts.Any(part => part.Name == StoredPair.IssuerKey(desired.Name)));
        if (secret is null && !canCreate)
        {
            return false;
        }

        writes.Ensure(Name, Reasons.CertificateIssued, parts);
        return isChanged;
    }

    private IReadOnlyList<SecretPart>? FindReplacement(DesiredPair desired, Authority authority, bool isUrgent)
    {
        if (desired.Source is not null)
        {
            return CopyFromSource(desired, authority);
        }

        return isUrgent || NeedsIssue(desired, authority) ? authority.Issue(desired.Name, desired.Profile) : null;
    }

    // A certificate cannot wait for its StatefulSet's turn if it is missing or about to expire, if all its CAs have expired, or if it is a
    // copied one that a node has rejected.
    private bool MustReplaceNow(DesiredPair desired) => Current(desired) is not { } pair
        || view.Now >= pair.Facts.Validity.At(CertificateTimes.Urgent)
        || (pair.Issuers.Count > 0 && pair.Issuers.All(issuer => view.Now >= issuer.Validity.NotAfter))
        || (desired.Source is not null && Nodes.Any(node => node.Report?.Tls?.Find(desired.IsForPeers)?.Refused is not null));

    // Applications cannot connect until the nodes show a certificate of the CA that they have.
    private bool IsFromReplacedCa(DesiredPair desired, Authority authority) =>
        desired.Source is null && !HasProvidedServer && view.Cluster.Spec.Tls.IsEnabled && authority.HasReplacedIssuerOf(Current(desired)!);

    private IReadOnlyList<SecretPart>? CopyFromSource(DesiredPair desired, Authority authority)
    {
        if (Provided(desired) is not { } provided || GracePeriodEnd(desired) is not null
            || KnownText.Of(desired.Name, provided).SequenceEqual(KnownText.Of(desired.Name, Current(desired))))
        {
            return null;
        }

        var isTrusted = desired.IsForPeers
            ? provided.Issuers.All(issuer => authority.FindMissingTrust(issuer) is null)
            : view.Observed.Secrets.Trusted(ClusterSecrets.ServersKey).Has(provided.Facts);
        // A certificate that expires soon is better than one that the other nodes do not trust.
        return isTrusted || Current(desired)?.Facts.Validity.Contains(view.Now) != true ? KnownText.Of(desired.Name, provided) : null;
    }

    private bool NeedsIssue(DesiredPair desired, Authority authority)
    {
        if (authority.Current is not { } signer)
        {
            return false;
        }

        // While TLS is being disabled, the spec no longer says where the pairs came from, and applications still depend on them. So they
        // are then reissued only because of their age.
        var pair = Current(desired)!;
        return view.Now >= pair.Facts.Validity.At(CertificateTimes.Renewal) || (view.Cluster.Spec.Tls.IsEnabled
            && (!pair.Facts.Profile.Hosts.SequenceEqual(desired.Profile.Hosts)
                || (!pair.Issuers.Has(signer.Facts) && (HasProvidedServer || authority.GracePeriodEnd(signer) is null))));
    }
}
