namespace Paxos.Primitives;

/// <summary>The address of one role in one process: the process's name and the role in it.</summary>
/// <param name="Name">The process's name, unique in the cluster, such as <c>acceptor2</c>; at most 63 characters.</param>
public readonly record struct NodeId(string Name, Role Role) : IComparable<NodeId>
{
    /// <summary>
    /// The pseudo-address of the host: the I/O layer that runs the roles, sends them requests and receives their responses. Never used
    /// between processes.
    /// </summary>
    public static NodeId Host => new(string.Empty, default);

    /// <summary>Orders by name (ordinal), then by role.</summary>
    public int CompareTo(NodeId other)
    {
        var byName = string.CompareOrdinal(Name, other.Name);
        return byName != 0 ? byName : Role.CompareTo(other.Role);
    }

    /// <summary><c>name/role</c>, for example <c>acceptor2/Acceptor</c>.</summary>
    public override string ToString() => $"{Name}/{Role}";
}
