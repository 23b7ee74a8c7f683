using Paxos.Operator.Api;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>The TLS Secret of one StatefulSet: its current content, its desired content, and what the nodes have loaded.</summary>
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
        Wanted = WantedPair.For(view.Cluster, nodes);
        secret = view.Observed.Secrets.Own(Name);
    }

    public string Workload { get; }

    public string Name => ClusterSecrets.OfWorkload(Workload);

    public IReadOnlyList<WantedPair> Wanted { get; }

    public bool IsComplete => Wanted.All(wanted => Present(wanted) is not null);

    public bool HasGivenServer => secret?.Text(ServerSourceKey) is not null;

    /// <summary>A node that has not loaded the Secret's certificates yet; null if all have.</summary>
    public NodeView? Straggler => Nodes.FirstOrDefault(node =>
        (!node.IsReady && node.IsMember && !view.IsLongDown(node))
        || Wanted.Where(wanted => !wanted.IsForPeers || wanted.Name == node.Identity.Name).Any(wanted =>
            Present(wanted) is not { } pair || node.Report?.Tls?.Find(wanted.IsForPeers)?.Fingerprint != pair.Facts.Fingerprint));

    public IEnumerable<NodeView> Nodes => view.TlsNodes().Where(node => node.Identity.Workload == Workload);

    /// <summary>
    /// Returns the Secrets in renewal order. Acceptors come first: each has its own Secret, so a bad certificate affects only one node.
    /// </summary>
    public static IReadOnlyList<WorkloadSecret> AllOf(ClusterView view) =>
    [
        .. view.Nodes.Select(node => node.Identity).OrderBy(node => !node.IsAcceptor).GroupBy(node => node.Workload)
            .Select(nodes => new WorkloadSecret(view, [.. nodes])),
    ];

    public StoredPair? Present(WantedPair wanted) => secret?.Pair(wanted.Name);

    public StoredPair? Given(WantedPair wanted) => wanted.FindGiven(view.Observed.Secrets, view.Now).Pair;

    /// <summary>Plans its next content.</summary>
    /// <param name="hasTurn">Whether valid certificates may be renewed now. Invalid ones are always replaced.</param>
    /// <returns>Whether a pair is new.</returns>
    public bool Plan(SecretWrites writes, Authority nodes, Authority clients, bool hasTurn)
    {
        var parts = new List<SecretPart>();
        var isChanged = false;
        foreach (var wanted in Wanted)
        {
            var authority = wanted.IsForPeers ? nodes : clients;
            var isUrgent = IsUrgent(wanted);
            var next = isUrgent || hasTurn ? FindReplacement(wanted, authority, isUrgent) : null;
            parts.AddRange(next ?? KnownText.Of(wanted.Name, Present(wanted)));
            isChanged |= next is not null;
            if (!wanted.IsForPeers)
            {
                parts.Add(new KnownText(ServerSourceKey, (next is null ? secret?.Text(ServerSourceKey) : wanted.Source) ?? ""));
            }
        }

        // Pods keep their mounted files while the Secret is missing. Writing an incomplete Secret would remove some of them.
        var canCreate = Wanted.All(wanted => parts.Any(part => part.Name == StoredPair.IssuerKey(wanted.Name)));
        if (secret is null && !canCreate)
        {
            return false;
        }

        writes.Ensure(Name, Reasons.CertificateIssued, parts);
        return isChanged;
    }

    private IReadOnlyList<SecretPart>? FindReplacement(WantedPair wanted, Authority authority, bool isUrgent)
    {
        if (wanted.Source is not null)
        {
            return Copy(wanted, authority);
        }

        return isUrgent || NeedsIssue(wanted, authority) ? authority.Issue(wanted.Name, wanted.Profile) : null;
    }

    private bool IsUrgent(WantedPair wanted) => Present(wanted) is not { } pair
        || view.Now >= pair.Facts.Validity.At(CertificateTimes.Urgent)
        || (pair.Issuers.Count > 0 && pair.Issuers.All(issuer => view.Now >= issuer.Validity.NotAfter))
        || (wanted.Source is not null && Nodes.Any(node => node.Report?.Tls?.Find(wanted.IsForPeers)?.Refused is not null));

    private IReadOnlyList<SecretPart>? Copy(WantedPair wanted, Authority authority)
    {
        if (Given(wanted) is not { } given || KnownText.Of(wanted.Name, given).SequenceEqual(KnownText.Of(wanted.Name, Present(wanted))))
        {
            return null;
        }

        var isTrusted = wanted.IsForPeers
            ? given.Issuers.All(issuer => authority.FindMissingTrust(issuer) is null)
            : view.Observed.Secrets.Trusted(ClusterSecrets.ServersKey).Has(given.Facts);
        // A certificate that expires soon is better than one that the other nodes do not trust.
        return isTrusted || Present(wanted)?.Facts.Validity.Contains(view.Now) != true ? KnownText.Of(wanted.Name, given) : null;
    }

    private bool NeedsIssue(WantedPair wanted, Authority authority)
    {
        if (authority.Current is not { } signer)
        {
            return false;
        }

        // While TLS is being disabled, the spec no longer says where the pairs came from, and applications still depend on them.
        var pair = Present(wanted)!;
        return view.Now >= pair.Facts.Validity.At(CertificateTimes.Renewal) || (view.Cluster.Spec.Tls.IsEnabled
            && (!pair.Facts.Profile.Hosts.SequenceEqual(wanted.Profile.Hosts)
                || (!pair.Issuers.Has(signer.Facts) && (HasGivenServer || authority.NoticeUntil(signer) is null))));
    }
}
