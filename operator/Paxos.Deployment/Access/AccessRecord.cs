using System.Text;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Access;

/// <summary>
/// Says which resource created which user and role. It is stored as the permissions of a role that nobody has, so every version of the
/// store can hold it, and it reaches replicas, backups and restored stores together with what it describes.
/// </summary>
/// <param name="IsComplete">False until the users and roles of a version without a record have been entered.</param>
internal sealed record AccessRecord(IReadOnlyList<AccessMark> Marks, bool IsComplete)
{
    /// <summary>No resource can list this name, because of its slash.</summary>
    public const string Role = $"{ClusterLabels.Prefix}record";

    private const string CompleteKey = $"{Role} complete";

    /// <summary>Ignores permissions that are not marks.</summary>
    public static AccessRecord Read(IReadOnlyDictionary<string, IReadOnlyList<KeyGrant>> roles)
    {
        var keys = (roles.GetValueOrDefault(Role) ?? []).Where(grant => grant.RangeEnd.IsEmpty)
            .Select(grant => Encoding.UTF8.GetString(grant.Key.Span)).ToList();
        return new([.. keys.Select(Parse).OfType<AccessMark>()], keys.Contains(CompleteKey));
    }

    internal static AccessChange Add(AccessMark mark) => new GrantKeys(Role, GrantOf(KeyOf(mark))) { Text = $"record {mark.Name}" };

    internal static AccessChange Remove(AccessMark mark) => new RevokeKeys(Role, GrantOf(KeyOf(mark))) { Text = $"forget {mark.Name}" };

    internal static AccessChange Complete() => new GrantKeys(Role, GrantOf(CompleteKey)) { Text = "complete the record" };

    private static KeyGrant GrantOf(string key) => KeyGrant.From(new() { Access = KeyAccess.Read, Key = key });

    private static string KeyOf(AccessMark mark) => $"{Role} {mark.Kind} {mark.Name} by {mark.Owner} for {mark.Team ?? "-"}";

    private static AccessMark? Parse(string key) =>
        key.Split(' ') is [Role, var word, not AuthSpec.Root and var name, "by", var owner, "for", var team]
        && Enum.TryParse<MarkKind>(word, out var kind) && word == $"{kind}"
            ? new(kind, name, owner, team == "-" ? null : team)
            : null;
}

/// <summary>One user or role in the <see cref="AccessRecord"/>.</summary>
/// <param name="Owner">The resource that listed it last. No other one deletes it.</param>
/// <param name="Team">The namespace that has the user's credentials; null for none.</param>
public sealed record AccessMark(MarkKind Kind, string Name, string Owner, string? Team = null)
{
    public bool IsRole => Kind == MarkKind.Role;

    internal bool IsAbout(AccessMark other) => (IsRole, Name) == (other.IsRole, other.Name);
}

/// <summary>What a resource created. The names are stored.</summary>
public enum MarkKind
{
    User,
    Role,

    /// <summary>Only the password or the certificate, for a user that a person made.</summary>
    Login,
}
