using Paxos.Operator.Api;
using Paxos.Operator.Api.Certificates;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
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
    private readonly ObservedSecrets secrets = view.Observed.Secrets;
    private readonly SecretWrites writes = new(view, plan);

    public void Plan()
    {
        var auth = view.Cluster.Spec.Auth;
        foreach (var left in auth.AbsentUsers.Select(user => secrets.Own(secrets.Names.OfUser(user.Name))).OfType<StoredSecret>())
        {
            plan.Actions.Add(new DeleteObject(left.Secret, Reasons.ObjectNotWanted));
        }

        if (clients.Current is { } signer && secrets.Own(secrets.Names.Trust)?.Text(ClusterSecrets.AuthorityKey) is { } trusted)
        {
            foreach (var user in auth.PresentUsers)
            {
                Plan(user, signer, trusted);
            }
        }
    }

    private void Plan(AuthUser user, StoredPair signer, string trusted)
    {
        var name = secrets.Names.OfUser(user.Name);

        // A user with a passwordSecret does not need this Secret, and the two may have the same name.
        if (user is { PasswordSecret: { } given, Certificate: false } && (given.Name == name || secrets.Given(name) != secrets.Own(name)))
        {
            return;
        }

        writes.Ensure(name, user.Certificate ? Reasons.CertificateIssued : Reasons.PasswordCreated,
        [
            new KnownText(ClusterSecrets.EndpointsKey, $"https://{ObjectNames.ClientEndpoint(view.Cluster)}"),
            new KnownText(ClusterSecrets.HostKey, ObjectNames.ClientHost(view.Cluster)),
            new KnownText(ClusterSecrets.PortKey, $"{NodeImage.ClientPort}"),
            new KnownText(ClusterSecrets.AuthorityKey, trusted),
            new KnownText(ClusterSecrets.UserNameKey, user.Name),
            .. user.Certificate ? CertificateOf(user, name, signer) : [],
            .. user.HasPassword ? PasswordOf(user, name) : [],
        ]);
    }

    private IReadOnlyList<SecretPart> CertificateOf(AuthUser user, string name, StoredPair signer) => secrets.Own(name)?.Pair() is { } pair
        && pair.Issuers.Has(signer.Facts) && view.Now < pair.Facts.Validity.At(CertificateTimes.Renewal)
            ? KnownText.Of(StoredSecret.MainPair, pair)
            : clients.Issue(StoredSecret.MainPair, CertificateProfile.User(user.Name))!;

    private IReadOnlyList<SecretPart> PasswordOf(AuthUser user, string name)
    {
        if (user.PasswordSecret is not { } given)
        {
            return [writes.KeepOrCreatePassword(name)];
        }

        // While the user-provided Secret is missing or invalid, the store keeps the last password, so this Secret keeps it too.
        var password = secrets.Given(given.Name)?.Password(given.Key) is { } text && UserPasswords.IsValid(text)
            ? text
            : secrets.Own(name)?.Password();
        return password is null ? [] : [new KnownText(ClusterSecrets.PasswordKey, password)];
    }
}
