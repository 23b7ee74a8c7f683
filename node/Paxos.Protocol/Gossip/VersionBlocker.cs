using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;

namespace Paxos.Protocol.Gossip;

/// <summary>
/// A member that keeps the cluster version from rising to <see cref="ClusterVersion.Newest"/>. Safety does not depend on finding them all:
/// an older learner stops at the command that raises it.
/// </summary>
/// <param name="Program">The version that it runs; null if it is absent, and so may return with any.</param>
internal readonly record struct VersionBlocker(string Name, string? Program)
{
    public bool IsRunning => Program is not null;

    public static IReadOnlyList<VersionBlocker> FindAll(IReadOnlyList<Member> members, Configuration configuration) =>
    [
        .. members.Where(member => member.IsRunning && !IsNew(member)).Select(member => new VersionBlocker(member.Name, member.Version)),
        .. configuration.Acceptors.Select(acceptor => acceptor.Name)
            .Union(members.Where(MayReturn).Select(member => member.Name))
            .Except(members.Where(member => member.IsRunning).Select(member => member.Name))
            .Select(name => new VersionBlocker(name, Program: null)),
    ];

    public override string ToString() => IsRunning ? $"upgrade {Name} from {Program}" : $"start {Name}";

    private static bool IsNew(Member member) => ClusterVersion.OfProgram(member.Version) >= ClusterVersion.Newest;

    // The configuration says which acceptors are members. Any other node that was stopped on purpose counts only if it may be in the
    // middle of its upgrade.
    private static bool MayReturn(Member member) =>
        !member.Roles.Has(Role.Acceptor) && (member.State != MemberState.Left || !IsNew(member));
}
