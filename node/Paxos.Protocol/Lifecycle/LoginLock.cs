using Paxos.Protocol.Store;

namespace Paxos.Protocol.Lifecycle;

/// <summary>
/// Enables authentication at a replica whose source demands a login that the replica lacks (rule U4 in protocol.md). The command is a last
/// page of users that starts behind every name, so it removes nobody, and learners of 0.6.0 apply it too.
/// </summary>
internal static class LoginLock
{
    private static readonly string BehindAllNames = new(char.MaxValue, AccessTable.NameBytesMax);

    /// <summary>Marks the replica's users as outdated, so that they are copied as soon as the source allows it.</summary>
    public static CopiedUsers Locked { get; } = new(Version: ulong.MaxValue, At: 0);

    /// <param name="tokenKey">Ignored where authentication is enabled already.</param>
    public static CopyUsers Create(ReadOnlyMemory<byte> tokenKey, params User[] added)
    {
        var revision = AccessState.Initial.Revision + 1;
        return new(new BackupAccess(new(revision, revision, tokenKey), [], added), BehindAllNames, BehindAllNames, IsLast: true, Locked);
    }
}
