using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Serving.Lifecycle;

/// <summary>
/// Plans the setting <c>initial-root-password-file</c>. Each step follows from the store alone, so that several nodes can take them at
/// once, and one continues where another has died.
/// </summary>
/// <param name="PasswordHash">The hash of the setting's password.</param>
/// <param name="TokenKey">A new random key.</param>
public sealed record InitialRoot(ReadOnlyMemory<byte> PasswordHash, ReadOnlyMemory<byte> TokenKey)
{
    /// <param name="root">The store's user root, if it has one.</param>
    /// <param name="hasPassword">Whether that user has the setting's password.</param>
    /// <returns>The next command; null if nothing is left to do.</returns>
    public Operation? Plan(ClusterMode mode, ClusterVersion version, ReplicaState replica, AccessState access, User? root, bool hasPassword)
    {
        var owner = ModeRules.Of(mode).Users;
        var isStoppedAndClosed = replica is { Fault: not null, Report.Problem.NeedsLogin: true };
        if (access.IsEnabled || isStoppedAndClosed)
        {
            // Nobody could promote a standby that was locked or closed before it had its source's root.
            var added = new User(AccessTable.Root, PasswordHash, Stamp: 0, [AccessTable.Root]);
            var takesLock = replica.Fault is null || version >= ClusterVersion.LockWhileStopped;
            return owner == UserOwner.Source && takesLock && !(access.IsEnabled && root is { IsRoot: true })
                ? LoginLock.Create(TokenKey, added) with { Epoch = replica.Epoch }
                : null;
        }

        // A promoted replica keeps its source's choice. Stamp shows that nothing but these steps has followed root's creation, so
        // 'auth disable' lasts.
        return owner != UserOwner.Cluster || replica.Epoch > 0 ? null : root switch
        {
            null => new AddUserOperation(AccessTable.Root, PasswordHash),
            { IsRoot: false } when hasPassword && access.Revision == root.Stamp => new GrantRoleOperation(root.Name, AccessTable.Root),
            { IsRoot: true } when hasPassword && access.Revision == root.Stamp + 1 => new EnableAuthOperation(TokenKey),
            _ => null,
        };
    }
}
