namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// What lies where in etcd's data folder. With etcd's flags its folder <c>member</c> has all of the node's data, because scripts copy, test
/// and remove it.
/// </summary>
/// <param name="parent">The folder that <c>--data-dir</c> names.</param>
internal class MemberLayout(string parent)
{
    public const string Name = "member";

    /// <summary>Exists while the output of a restore is imported into the data beside it.</summary>
    public const string ImportMarker = "loading";

    /// <summary>Collects the output of a restore once it is imported. It exists only until all of that has been moved.</summary>
    public const string Imported = "loaded.new";

    // Up to version 0.8 these lay beside a plain file named member.
    private static readonly string[] RoleFolders = ["learner", "acceptor"];

    public string Folder { get; } = Path.Combine(parent, Name);

    public string Parent => parent;

    /// <summary>Whether etcd or a restore has written here.</summary>
    public bool HasEtcdFiles => Directory.Exists($"{Folder}/snap") || Directory.Exists($"{Folder}/wal");

    /// <summary>Whether data lies where an older version kept it.</summary>
    public bool HasOlderData => FindOlderRoles() is not [];

    protected string[] FindOlderRoles() => Array.FindAll(RoleFolders, role => Directory.Exists($"{parent}/{role}"));
}
