using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>Decides what a learner is to keep in the archive, and what a new cluster takes from there.</summary>
public static class ArchivedSecrets
{
    /// <summary>The learner that is asked now; null if there is nothing to read or save, or none can be asked.</summary>
    /// <remarks>A pod of an earlier template may lack the restore source or the key, and would find nothing.</remarks>
    public static NodeView? FindLearner(ClusterView view) => !view.Observed.AwaitsData.IsNo ? null : view.OfRole(NodeNames.Learner)
        .Where(node => node is { IsReady: true, IsResponding: true, HasDesiredTemplate: true })
        .OrderBy(node => node.Report!.Archive?.Uploads != true)
        .FirstOrDefault();

    /// <summary>Whether it is known which credentials the archives have, be it none.</summary>
    public static bool IsRead(ClusterView view) =>
        NodeArchive.ReadsCredentials(view.Cluster.Spec) ? view.Observed.Credentials is { Failure: null } : FindLearner(view) is not null;

    /// <summary>Returns the archive's credentials if they are to be written into this Secret: it is missing, or provisional.</summary>
    public static ClusterCredentials? FindFor(ClusterView view, string name) => view.HasProvisionalCredentials
        && view.Observed.Secrets.Own(name) is var secret && (secret is null || FreshSecrets.IsFresh(view.Cluster, secret))
            ? view.Observed.Credentials?.Found
            : null;

    public static string? FindPassword(ClusterView view, string name)
    {
        var names = view.Observed.Secrets.Names;
        var found = FindFor(view, name);
        var password = name == names.Web ? found?.WebPassword : ListPasswords(view.Cluster, names)
            .Where(it => it.Secret == name).Select(it => found?.Passwords.GetValueOrDefault(it.User)).FirstOrDefault();
        return string.IsNullOrEmpty(password) ? null : password;
    }

    /// <summary>What the archive should have now; null if it is to have nothing, or if that would replace something with less.</summary>
    public static ClusterCredentials? Collect(ClusterView view)
    {
        var secrets = view.Observed.Secrets;
        if (!NodeArchive.SavesCredentials(view.Cluster.Spec) || view.HasProvisionalCredentials
            || new Authority(view, isForNodes: false).ToCredentials() is not { } credentials
            || secrets.Own(secrets.Names.Web)?.Password() is not { } web)
        {
            return null;
        }

        // The Secrets of a namespace that is being deleted go one by one.
        credentials.WebPassword = web;
        foreach (var (user, name) in ListPasswords(view.Cluster, secrets.Names))
        {
            if (secrets.Own(name)?.Password() is not { } password)
            {
                return null;
            }

            credentials.Passwords[user] = password;
        }

        return credentials;
    }

    /// <summary>The users whose passwords the operator generates, with their Secrets.</summary>
    /// <remarks>The names include the teams, so that a restore gives no team the password of another.</remarks>
    public static IEnumerable<(string User, string Secret)> ListPasswords(PaxosCluster cluster, ClusterSecrets names) =>
    [
        .. cluster.Spec.Auth.Enabled ? [(AuthSpec.Root, names.Root)] : Array.Empty<(string, string)>(),
        .. cluster.Spec.Auth.PresentUsers.Where(user => user is { HasPassword: true, PasswordSecret: null })
            .Select(user => (TeamUsers.QualifiedName(user), names.OfUser(user.Name))),
    ];
}
