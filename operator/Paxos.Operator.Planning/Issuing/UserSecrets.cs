using Paxos.Deployment;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Keeps a Secret for each listed user, with all that an application needs to connect. It does so while authentication is disabled too, so
/// that applications can have their credentials before they need them.
/// </summary>
/// <remarks>
/// <c>secrets.Own</c> finds an operator-managed Secret, and <c>secrets.Given</c> any Secret, including user-provided ones.
/// </remarks>
internal sealed class UserSecrets(ClusterView view, Authority clients, PlanBuilder plan)
{
    private const string NodeEndpointsKey = "node-endpoints";

    private readonly ObservedSecrets secrets = view.Observed.Secrets;
    private readonly SecretWrites writes = new(view, plan);

    public void Plan()
    {
        var auth = view.Cluster.Spec.Auth;
        foreach (var obsolete in auth.AbsentUsers.Select(user => secrets.Own(secrets.Names.OfUser(user.Name))).OfType<StoredSecret>())
        {
            plan.Actions.Add(new DeleteObject(obsolete.Secret, Reasons.ObjectNotWanted));
        }

        if (clients.Current is { } signer && secrets.Own(secrets.Names.Trust)?.Text(ClusterSecrets.AuthorityKey) is { } caBundle)
        {
            foreach (var user in auth.PresentUsers)
            {
                Plan(user, signer, caBundle);
            }
        }
    }

    private void Plan(AuthUser user, StoredPair signer, string caBundle)
    {
        var name = secrets.Names.OfUser(user.Name);

        // A user with a passwordSecret and no certificate can do without this Secret. Skip it if its name is taken by the passwordSecret or
        // another Secret that the operator does not manage. A team needs the operator's own one kept up to date.
        var isForTeam = secrets.Own(name) is not null && TeamOf(user, name) is not [];
        if (user is { PasswordSecret: { } source, Certificate: false } && !isForTeam
            && (source.Name == name || secrets.Given(name) != secrets.Own(name)))
        {
            return;
        }

        IReadOnlyList<SecretPart> parts =
        [
            new KnownText(NodeEndpointsKey, ListNodeEndpoints()),
            new KnownText(ClusterSecrets.EndpointsKey, $"https://{ObjectNames.ClientEndpoint(view.Cluster)}"),
            new KnownText(ClusterSecrets.HostKey, ObjectNames.ClientHost(view.Cluster)),
            new KnownText(ClusterSecrets.PortKey, $"{ObjectNames.ClientPort(view.Cluster)}"),
            new KnownText(ClusterSecrets.AuthorityKey, caBundle),
            new KnownText(ClusterSecrets.UserNameKey, TeamUsers.LoginOf(user)),
            .. TeamOf(user, name),
            .. user.Certificate ? CertificateOf(user, name, signer) : [],
            .. user.HasPassword ? PasswordOf(user, name) : [],
        ];

        // An application may read its Secret only once, so it must never see what the archive's credentials will replace.
        var hasFreshCa = FreshSecrets.IsFresh(view.Cluster, secrets.Own(secrets.Names.ClientsAuthority));
        var isFinal = ArchivedSecrets.IsRead(view)
            ? view.Observed.Credentials?.Found is null || (!hasFreshCa && secrets.Trusted(ClusterSecrets.AuthorityKey).Has(signer.Facts))
            : !hasFreshCa && !parts.Any(part => part is NewPassword);
        if (view.HasProvisionalCredentials && !isFinal)
        {
            return;
        }

        var keepsCredentials = secrets.Own(name) is not null && parts.All(part => part is KnownText);
        var creation = user.Certificate ? Reasons.CertificateIssued : Reasons.PasswordCreated;
        writes.Ensure(name, keepsCredentials ? Reasons.ObjectChanged : creation, parts);
    }

    // The client Service stays in the list for an application that outlives the others.
    private string ListNodeEndpoints()
    {
        var cluster = view.Cluster;
        var nodes = Services.ForNodes(cluster, view.Membership.Layout)
            .Select(service => $"{service.Metadata.Name}.{cluster.Metadata.Namespace ?? "default"}.svc:{ObjectNames.ClientPort(cluster)}");
        return string.Join(',', nodes.Append(ObjectNames.ClientEndpoint(cluster)).Select(address => $"https://{address}"));
    }

    // An empty text takes the place of a team that the user has left.
    private IReadOnlyList<SecretPart> TeamOf(AuthUser user, string name) =>
        (user.Namespace ?? secrets.Own(name)?.Text(TeamUsers.NamespaceKey)) is null
            ? []
            : [new KnownText(TeamUsers.NamespaceKey, user.Namespace ?? "")];

    private IReadOnlyList<SecretPart> CertificateOf(AuthUser user, string name, StoredPair signer) => secrets.Own(name)?.Pair() is { } pair
        && pair.Facts.Profile.CommonName == TeamUsers.LoginOf(user)
        && pair.Issuers.Has(signer.Facts) && view.Now < pair.Facts.Validity.At(CertificateTimes.Renewal)
            ? KnownText.Of(StoredSecret.MainPair, pair)
            : clients.Issue(StoredSecret.MainPair, CertificateProfile.User(TeamUsers.LoginOf(user)))!;

    private IReadOnlyList<SecretPart> PasswordOf(AuthUser user, string name)
    {
        if (user.PasswordSecret is not { } source)
        {
            return [GeneratedPasswordOf(user, name)];
        }

        // While the user-provided Secret is missing or invalid, the store keeps the last password, so this Secret keeps it too.
        var password = secrets.Given(source.Name)?.Password(source.Key) is { } text && UserPasswords.IsValid(text)
            ? text
            : secrets.Own(name)?.Password();
        return password is null ? [] : [new KnownText(ClusterSecrets.PasswordKey, password)];
    }

    // A password that another team knows is neither kept nor inherited.
    private SecretPart GeneratedPasswordOf(AuthUser user, string name)
    {
        var own = secrets.Own(name);
        var hasMoved = TeamUsers.IsFormerTeam(own?.Text(TeamUsers.NamespaceKey), user);
        if (!hasMoved && !TeamUsers.IsFormerTeam(InheritedSecrets.Find(view, name)?.Text(TeamUsers.NamespaceKey), user))
        {
            return writes.KeepOrCreatePassword(name);
        }

        return !hasMoved && own?.Password() is { } kept
            ? new KnownText(ClusterSecrets.PasswordKey, kept)
            : new NewPassword(ClusterSecrets.PasswordKey);
    }
}
