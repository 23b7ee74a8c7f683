using System.Numerics;

namespace Paxos.Primitives;

/// <summary>What a node does in the protocol (Lamport, "Paxos Made Simple", section 2.1). A process may hold several.</summary>
public enum Role
{
    /// <summary>It orders the commands and proposes them; it has no disk.</summary>
    Proposer = 1,

    /// <summary>It promises ballots and votes for batches, durably.</summary>
    Acceptor = 2,

    /// <summary>It applies the chosen batches in slot order and serves reads.</summary>
    Learner = 3,

    /// <summary>It serves applications: it owns sessions, finds the leader, repeats requests, and matches responses to them.</summary>
    Client = 4,
}

/// <summary>The roles that one process holds.</summary>
/// <param name="Bits">Bit r−1 stands for the role with the number r.</param>
public readonly record struct RoleSet(byte Bits)
{
    /// <summary>The empty set.</summary>
    public static RoleSet None => default;

    /// <summary>The set of all roles.</summary>
    public static RoleSet All => Of(Role.Proposer, Role.Acceptor, Role.Learner, Role.Client);

    /// <summary>The number of roles.</summary>
    public int Count => BitOperations.PopCount(Bits);

    /// <summary>The set of the given roles.</summary>
    public static RoleSet Of(params ReadOnlySpan<Role> roles)
    {
        var bits = 0;
        foreach (var role in roles)
        {
            bits |= Bit(role);
        }

        return new RoleSet((byte)bits);
    }

    /// <summary>Whether <paramref name="role"/> is held.</summary>
    public bool Has(Role role) => (Bits & Bit(role)) != 0;

    /// <summary>The roles in the order of their numbers.</summary>
    public IReadOnlyList<Role> ToList() => [.. Enum.GetValues<Role>().Where(Has)];

    /// <summary>The names of the roles, separated by commas, for example <c>Proposer,Acceptor</c>.</summary>
    public override string ToString() => string.Join(',', ToList());

    private static int Bit(Role role) => 1 << ((int)role - 1);
}
