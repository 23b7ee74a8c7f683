using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

public sealed record AuthSpec
{
    /// <summary>The user and the role that may do everything. Neither is listed.</summary>
    public const string Root = "root";

    internal const string NamePattern = "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$";
    internal const string NameText = "a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'";

    [Field("Whether every call needs a user with the right to it. Needs spec.tls.")]
    public bool Enabled { get; init; }

    [Field("Whether etcd's member list needs no login, for clients such as Patroni up to 4.1.0. Nodes from 0.5.0 on.")]
    public bool? AnonymousMemberList { get; init; }

    [Field("Roles that are kept as they are listed here. Other roles are left alone.", Key = "name", ItemsMax = 64)]
    public IReadOnlyList<AuthRole> Roles { get; init; } = [];

    [Field(
        "Users that are kept as they are listed here; other users are left alone. In Kubernetes the Secret CLUSTER-user-NAME has all "
            + "that an application needs to connect as the user.",
        Key = "name",
        ItemsMax = 64)]
    public IReadOnlyList<AuthUser> Users { get; init; } = [];

    /// <summary>The listed users that are not declared absent.</summary>
    public IEnumerable<AuthUser> PresentUsers => Users.Where(user => user.Ensure != UserPresence.Absent);

    public IEnumerable<AuthUser> AbsentUsers => Users.Where(user => user.Ensure == UserPresence.Absent);
}

public sealed record AuthRole
{
    [Field("The role's name.", Pattern = AuthSpec.NamePattern, PatternText = AuthSpec.NameText)]
    [Required]
    public string Name { get; init; } = "";

    [Field("All that the role may do.", ItemsMax = 64)]
    public IReadOnlyList<PermissionSpec> Permissions { get; init; } = [];
}

public sealed record PermissionSpec
{
    [Field("What may be done with the keys.")]
    [Required]
    public KeyAccess Access { get; init; }

    [Field(
        "All keys that begin with this; every key if it is empty. Either this or key.",
        Pattern = "^.*$",
        PatternText = "a text of one line",
        LengthMax = 1024)]
    public string? Prefix { get; init; }

    [Field("A single key. Either this or prefix.", Pattern = "^.+$", PatternText = "a text of one line, not empty", LengthMax = 1024)]
    public string? Key { get; init; }
}

/// <summary>What a permission allows, with the numbers of etcd's API.</summary>
public enum KeyAccess
{
    Read,
    Write,
    ReadWrite,
}

public sealed record AuthUser
{
    [Field("The user's name.", Pattern = AuthSpec.NamePattern, PatternText = AuthSpec.NameText)]
    [Required]
    public string Name { get; init; } = "";

    [Field("All roles of the user: listed ones, or root.", Pattern = AuthSpec.NamePattern, PatternText = AuthSpec.NameText, ItemsMax = 32)]
    public IReadOnlyList<string> Roles { get; init; } = [];

    [Field("Where the user's password is; a change is applied. Without this and without certificate, a password is generated.")]
    public SecretKeyReference? PasswordSecret { get; init; }

    [Field("Whether the user gets a client certificate, which needs no password.")]
    public bool Certificate { get; init; }

    [Field("Absent deletes the user and its Secret; removing the entry alone would leave both. Present where it is not given.")]
    public UserPresence? Ensure { get; init; }

    /// <summary>Whether the user logs in with a given or a generated password.</summary>
    public bool HasPassword => PasswordSecret is not null || !Certificate;
}

public enum UserPresence
{
    Present,
    Absent,
}

public sealed record SecretKeyReference
{
    [Field("The Secret's name.", Pattern = TextPatterns.ObjectPattern, PatternText = TextPatterns.ObjectText)]
    [Required]
    public string Name { get; init; } = "";

    [Field("The key in it.", Pattern = "^[-._A-Za-z0-9]{1,253}$", PatternText = "a key of letters, digits, '-', '.' and '_'")]
    public string Key { get; init; } = ClusterSecrets.PasswordKey;
}
