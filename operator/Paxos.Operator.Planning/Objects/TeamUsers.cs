using Paxos.Deployment;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>The names and marks of users who name a namespace. Such a namespace is a team.</summary>
public static class TeamUsers
{
    /// <summary>In a user's Secret: the team that has been given these credentials.</summary>
    public const string NamespaceKey = "namespace";

    /// <summary>The label, with the value <c>true</c>, by which a namespace accepts the Secrets of the clusters of another.</summary>
    public static string ConsentLabel(PaxosCluster cluster) => $"consent.{ClusterLabels.Prefix}{HomeOf(cluster)}";

    public static string HomeOf(PaxosCluster cluster) => cluster.Metadata.Namespace ?? "default";

    /// <summary>Names the resource in the store's record, and on the Secrets that it has in other namespaces.</summary>
    public static string OwnerOf(PaxosCluster cluster) => $"{HomeOf(cluster)}/{cluster.Metadata.Name}";

    /// <summary>The namespaces that users name, other than the cluster's.</summary>
    public static IEnumerable<string> NamespacesOf(PaxosCluster cluster) => cluster.Spec.Auth.PresentUsers
        .Select(user => user.Namespace).OfType<string>().Except([HomeOf(cluster)]).Order(StringComparer.Ordinal);

    /// <summary>
    /// The user's name in the store. A certificate says only a name and cannot be revoked, so a team's has the team in it. It is then
    /// worthless once the entry moves, or its name is given to another team.
    /// </summary>
    public static string LoginOf(AuthUser user) => user.Certificate ? QualifiedName(user) : user.Name;

    public static string QualifiedName(AuthUser user) => user.Namespace is { } team ? $"{team}/{user.Name}" : user.Name;

    /// <summary>Returns the spec with the names that its users have in the store.</summary>
    public static AuthSpec InStore(AuthSpec auth) =>
        auth with { Users = [.. auth.Users.Select(user => user with { Name = LoginOf(user) })] };

    /// <summary>Whether a team other than the user's present one knows what is in a Secret.</summary>
    /// <param name="team">The Secret's <see cref="NamespaceKey"/>.</param>
    public static bool IsFormerTeam(string? team, AuthUser user) => team is not null && team != user.Namespace;
}
