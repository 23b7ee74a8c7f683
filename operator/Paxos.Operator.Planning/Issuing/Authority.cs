using System.Globalization;
using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Plans the creation and rotation of one of the operator's two CAs (for nodes and for applications). The next CA is stored in the same
/// Secret, and signs only once every node trusts it. Previous application CAs stay trusted until their certificates expire.
/// </summary>
/// <remarks>
/// A rotation has three steps. 1. Create <c>Next</c>, when <c>Current</c> is old or lost, or a user asks for it. 2. Make it the current CA,
/// once every node trusts it and, for the applications' CA, the grace period for loading it is over. 3. Stop trusting the previous CA. The
/// trust bundle is a separate Secret with all trusted CA certificates, which every node mounts.
/// </remarks>
internal sealed class Authority
{
    public const string NextPairName = "next";

    private const string PreviousKey = "previous.crt";
    private const string PreviousUntilKey = "previous-until";
    private const string RequestKey = "request";

    private readonly ClusterView view;
    private readonly bool isForNodes;
    private readonly string name;
    private readonly StoredSecret? secret;
    private readonly RenewalRequest request;

    public Authority(ClusterView view, bool isForNodes)
    {
        var secrets = view.Observed.Secrets;
        this.view = view;
        this.isForNodes = isForNodes;
        request = new RenewalRequest(view.Cluster);
        name = isForNodes ? secrets.Names.NodesAuthority : secrets.Names.ClientsAuthority;

        // Own finds an operator-managed Secret. A pair in it is a certificate with its key, and Facts is the parsed certificate.
        secret = secrets.Own(name);
        Current = Find(StoredSecret.MainPair);
        // Server-side apply does not remove keys that another tool has written, such as a backup tool during a restore.
        Next = Find(NextPairName) is { } next && next.Facts.Fingerprint != Current?.Facts.Fingerprint ? next : null;
        PreviousUntil = DateTimeOffset.TryParse(secret?.Text(PreviousUntilKey), CultureInfo.InvariantCulture, out var until)
            && view.Now < until && !request.SkipsGracePeriod ? until : null;

        StoredPair? Find(string pair) =>
            secret?.Pair(pair) is { Facts.IsAuthority: true } found && view.Now < found.Facts.Validity.NotAfter ? found : null;
    }

    /// <summary>The CA that signs; null if it is lost or has expired.</summary>
    public StoredPair? Current { get; }

    public StoredPair? Next { get; }

    /// <summary>
    /// Whether a certificate is from a CA that was replaced by one that applications have already, and so needs no grace period: an
    /// inherited one, or an older one, which is restored or put back.
    /// </summary>
    public bool HasReplacedIssuerOf(StoredPair pair) => !isForNodes && Current is not null && !pair.Issuers.Any(Certificates.Has)
        && (InheritedSecrets.Find(view, name) is not null || view.HasProvisionalCredentials
            || pair.Issuers.All(issuer => Current.Facts.Validity.NotBefore <= issuer.Validity.NotBefore));

    /// <summary>
    /// The CA certificates that nodes must trust. If the CA's Secret was lost, its certificate is still in the trust bundle.
    /// </summary>
    public IEnumerable<CertificateFacts> Certificates => [.. Current is null ? Trusted : [Current.Facts], .. Previous, .. Successors];

    private DateTimeOffset? PreviousUntil { get; }

    private IEnumerable<CertificateFacts> Previous => PreviousUntil is null ? [] : secret!.Bundle(PreviousKey);

    private IEnumerable<CertificateFacts> Successors => Next is null ? [] : [Next.Facts];

    private IReadOnlyList<CertificateFacts> Trusted =>
        view.Observed.Secrets.Trusted(isForNodes ? ClusterSecrets.NodesTrustKey : ClusterSecrets.ClientsTrustKey);

    private string Audience => isForNodes ? RenewalRequest.Nodes : RenewalRequest.Clients;

    /// <summary>Returns the name of a trust bundle Secret or node that does not trust the CA yet; null if all do.</summary>
    public string? FindMissingTrust(CertificateFacts authority) => !Trusted.Has(authority)
        ? $"Secret/{view.Observed.Secrets.Names.Trust}"
        : view.TlsNodes().FirstOrDefault(node =>
            node.Report?.Tls?.Find(isForNodes)?.Trusted.Contains(authority.Fingerprint) != true)?.Identity.Name;

    /// <summary>Returns the end of the grace period in which applications must load a new CA; null if it is over.</summary>
    public DateTimeOffset? GracePeriodEnd(StoredPair authority) =>
        !isForNodes && !request.SkipsGracePeriod
        && authority.Facts.Validity.NotBefore + CertificateTimes.GracePeriodOf(view.Cluster) is var end
        && view.Now < end ? end : null;

    /// <summary>Returns the parts of a Secret for a new certificate; null before the CA exists.</summary>
    public IReadOnlyList<SecretPart>? Issue(string pair, CertificateProfile profile) => (Current ?? Next) is { } signer
        ?
        [
            new NewCertificate(pair, signer.Pair, profile, Validity.From(view.Now, CertificateTimes.LifetimeOf(view.Cluster))),
            new KnownText(StoredPair.IssuerKey(pair), signer.Facts.Pem),
        ]
        : null;

    /// <summary>Plans the next write of the CA's Secret: creating the next CA, switching to it, or removing the previous one.</summary>
    /// <returns>A description of the rotation's progress; null if there is no rotation.</returns>
    public CertificateState? Plan(SecretWrites writes)
    {
        if (!isForNodes && InheritedSecrets.Find(view, name) is { } inherited && inherited.Pair() is { Facts.IsAuthority: true })
        {
            writes.Ensure(name, Reasons.CredentialsInherited,
            [
                .. KnownText.Of(StoredSecret.MainPair, inherited.Pair()!.Pair),
                .. KnownText.Of(NextPairName, inherited.Pair(NextPairName)?.Pair),
                new KnownText(RequestKey, secret is null ? request.For(Audience) : secret.Text(RequestKey) ?? ""),
                new KnownText(PreviousKey, inherited.Text(PreviousKey) ?? ""),
                new KnownText(PreviousUntilKey, inherited.Text(PreviousUntilKey) ?? ""),
            ]);
            return null;
        }

        if (!isForNodes && ArchivedSecrets.FindFor(view, name) is { } archived)
        {
            // On Swarm the owner ends the trust in a former CA. Here it lasts as long as after a rotation.
            var until = archived.PreviousUntil > 0
                ? DateTimeOffset.FromUnixTimeSeconds(archived.PreviousUntil)
                : view.Now + CertificateTimes.LifetimeOf(view.Cluster);
            writes.Ensure(name, Reasons.CredentialsRestored,
            [
                .. KnownText.Of(StoredSecret.MainPair, new CertificatePair(archived.Authority.Certificate, archived.Authority.Key)),
                .. KnownText.Of(NextPairName, archived.NextAuthority is { } next ? new CertificatePair(next.Certificate, next.Key) : null),
                new KnownText(RequestKey, request.For(Audience)),
                new KnownText(PreviousKey, archived.PreviousAuthorities),
                new KnownText(PreviousUntilKey, archived.PreviousAuthorities.Length > 0 ? CertificateTimes.Format(until) : ""),
            ]);
            return null;
        }

        return PlanRotation(writes);
    }

    /// <summary>Returns the CA and the state of its rotation for the archive; null while it is lost.</summary>
    public ClusterCredentials? ToCredentials() => Current is null ? null : new()
    {
        Authority = new() { Certificate = Current.Pair.Certificate, Key = Current.Pair.Key },
        NextAuthority = Next is null ? null : new() { Certificate = Next.Pair.Certificate, Key = Next.Pair.Key },
        PreviousAuthorities = Previous.ToBundle(),
        PreviousUntil = PreviousUntil?.ToUnixTimeSeconds() ?? 0,
    };

    private CertificateState? PlanRotation(SecretWrites writes)
    {
        // Users request a rotation by annotation. The Secret records the last request, so that it runs once; a malformed one is ignored.
        var lastHandled = secret?.Text(RequestKey) ?? "";
        var requested = request.UnknownWord is null ? request.For(Audience) : lastHandled;
        var isDue = Current is null || view.Now >= Current.Facts.Validity.At(CertificateTimes.AuthorityRenewal);
        var current = KnownText.Of(StoredSecret.MainPair, Current?.Pair);
        if ((isDue && Next is null) || (requested.Length > 0 && requested != lastHandled))
        {
            var isFirst = Current is null && Trusted.Count == 0 && !view.TlsNodes().Any();
            var created = new NewAuthority(
                isFirst ? StoredSecret.MainPair : NextPairName,
                $"{view.Cluster.Metadata.Name} {Audience} CA",
                Validity.From(view.Now, CertificateAuthority.DefaultLifetime));
            Write(Reasons.AuthorityCreated, [.. current, created], Previous, PreviousUntil);
            return isFirst ? null : RotationState("the new CA is being created", waitsForNodes: true);
        }

        var missingTrust = Next is null ? null : FindMissingTrust(Next.Facts);
        var graceEnd = Next is null || Current is null ? null : GracePeriodEnd(Next);
        if (Next is not null && missingTrust is null && graceEnd is null)
        {
            Write(
                Reasons.AuthorityChanged,
                KnownText.Of(StoredSecret.MainPair, Next.Pair),
                isForNodes ? [] : Trusted.Where(one => !Successors.Has(one)),
                isForNodes ? null : view.Now + CertificateTimes.LifetimeOf(view.Cluster));
            return RotationState("every node trusts the new CA", waitsForNodes: true);
        }

        Write(Reasons.AuthorityChanged, [.. current, .. KnownText.Of(NextPairName, Next?.Pair)], Previous, PreviousUntil);
        return missingTrust is not null
            ? RotationState($"{missingTrust} does not trust the new CA yet", waitsForNodes: true)
            : DescribeGracePeriod();

        void Write(string reason, IEnumerable<SecretPart> pairs, IEnumerable<CertificateFacts> previous, DateTimeOffset? until) =>
            writes.Ensure(name, reason,
            [
                .. pairs,
                new KnownText(RequestKey, requested),
                new KnownText(PreviousKey, previous.ToBundle()),
                new KnownText(PreviousUntilKey, until is { } end ? CertificateTimes.Format(end) : ""),
            ]);
    }

    private CertificateState? DescribeGracePeriod()
    {
        const string Hint = $"the annotation {RenewalRequest.Annotation}=drop skips the wait";
        if ((Next ?? (Previous.Any() ? Current : null)) is { } newest && GracePeriodEnd(newest) is { } graceEnd)
        {
            return RotationState($"applications must load ca.crt of Secret/{view.Observed.Secrets.Names.Trust} again before "
                + $"{CertificateTimes.Format(graceEnd)}; {Hint}", waitsForNodes: false);
        }

        return Previous.Any()
            ? RotationState($"the old CA is trusted until {CertificateTimes.Format(PreviousUntil!.Value)}; {Hint}", waitsForNodes: false)
            : null;
    }

    private CertificateState RotationState(string text, bool waitsForNodes) =>
        new(IsValid: true, Reasons.AuthorityChanging, $"The {Audience}' CA is being replaced: {text}.") { WaitsForNodes = waitsForNodes };
}
