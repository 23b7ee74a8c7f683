using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>The <c>spec.auth</c> section of a PaxosCluster: etcd's authentication, with the users and roles to create.</summary>
public sealed record AuthSpec
{
    /// <summary>The name of the built-in superuser and its role. Neither may be declared in the spec.</summary>
    public const string Root = "root";

    /// <summary>The user of a cluster that was founded without listed ones.</summary>
    public const string DefaultUser = "app";

    /// <summary>A role that may read and write every key, and that a user can have without its being listed.</summary>
    public const string AllKeys = "all-keys";

    internal const string NamePattern = "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$";
    internal const string NameText = "a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'";

    /// <summary>The field as it was written. Other code asks <see cref="Enabled"/>, once the defaults are filled in.</summary>
    [Field(
        "Enables authentication and role-based access control, which need TLS. Defaults to true in a new cluster, and to what a running "
            + "one has. false needs spec.insecure.",
        Name = "enabled")]
    public bool? EnabledField { get; init; }

    [Field(
        "Allows etcd's MemberList call without authentication, for clients such as Patroni up to 4.1.0.")]
    public bool? AnonymousMemberList { get; init; }

    [Field(
        "Roles to create and keep in sync with this list. One that was created for this list is deleted when it leaves it.",
        Key = "name",
        ItemsMax = 64)]
    public IReadOnlyList<AuthRole> Roles { get; init; } = [];

    [Field(
        "Users to create and keep in sync with this list. One that was created for this list is deleted when it leaves it; those that a "
            + "person made stay. On Kubernetes, the Secret CLUSTER-user-NAME contains everything that an application needs to connect as "
            + "the user. A new cluster that lists none gets the user app, with the role all-keys, until that is listed as Absent.",
        Key = "name",
        ItemsMax = 64)]
    public IReadOnlyList<AuthUser> Users { get; init; } = [];

    public bool Enabled
    {
        get => EnabledField == true;
        init => EnabledField = value;
    }

    /// <summary>The listed users that are not declared absent.</summary>
    public IEnumerable<AuthUser> PresentUsers => Users.Where(user => user.Ensure != UserPresence.Absent);

    public IEnumerable<AuthUser> AbsentUsers => Users.Where(user => user.Ensure == UserPresence.Absent);

    internal bool IsLeftOut => this is { EnabledField: null, AnonymousMemberList: null, Roles: [], Users: [] };
}

public sealed record AuthRole
{
    [Field("The role's name.", Pattern = AuthSpec.NamePattern, PatternText = AuthSpec.NameText)]
    [Required]
    public string Name { get; init; } = "";

    [Field("The complete list of the role's permissions.", ItemsMax = 64)]
    public IReadOnlyList<PermissionSpec> Permissions { get; init; } = [];
}

public sealed record PermissionSpec
{
    [Field("The type of access to the keys.")]
    [Required]
    public KeyAccess Access { get; init; }

    [Field(
        "A key prefix; the empty prefix matches every key. Set either prefix or key.",
        Pattern = "^.*$",
        PatternText = "a single-line string",
        LengthMax = 1024)]
    public string? Prefix { get; init; }

    [Field("A single key. Set either prefix or key.", Pattern = "^.+$", PatternText = "a non-empty single-line string", LengthMax = 1024)]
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

    [Field("The complete list of the user's roles: root, all-keys, or names from "
        + "spec.auth.roles.", Pattern = AuthSpec.NamePattern, PatternText = AuthSpec.NameText, ItemsMax = 32)]
    public IReadOnlyList<string> Roles { get; init; } = [];

    [Field(
        "The Secret with the user's password. Changes to it are applied. If neither this nor certificate is set, a password is generated.")]
    public SecretKeyReference? PasswordSecret { get; init; }

    [Field("Whether the user gets a client certificate, which needs no password.")]
    public bool Certificate { get; init; }

    [Field(
        "The namespace of the user's application, if it is not the cluster's. The operator keeps the user's Secret there and admits its "
            + "pods, while that namespace has the label consent.paxos.dev/CLUSTER_NAMESPACE=true. Kubernetes only.",
        Pattern = TextPatterns.LabelPattern,
        PatternText = TextPatterns.LabelText,
        LengthMax = TextPatterns.LabelLengthMax)]
    public string? Namespace { get; init; }

    [Field("Set it to Absent to delete a user of this name, whoever created it. Defaults to Present.")]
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

    [Field("The key within the Secret.", Pattern = "^[-._A-Za-z0-9]{1,253}$", PatternText = "a key of letters, digits, '-', '.' and '_'")]
    public string Key { get; init; } = ClusterSecrets.PasswordKey;
}
