using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Enables authentication at a replica whose source demands a login that the replica lacks (rule U4 in protocol.md).</summary>
public static class LoginLock
{
    /// <param name="tokenKey">Ignored where authentication is enabled already.</param>
    public static CopyUsers Create(ReadOnlyMemory<byte> tokenKey, params User[] added)
    {
        var revision = AccessState.Initial.Revision + 1;
        var page = new BackupAccess(new(revision, revision, tokenKey), [], added);
        return new(page, AfterRole: "", AfterUser: "", IsLast: true, Copied: default) { Locks = true };
    }
}
