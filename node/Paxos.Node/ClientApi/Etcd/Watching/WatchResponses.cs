using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Watching;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Converts watch replies to etcd's <c>WatchResponse</c>.</summary>
internal static class WatchResponses
{
    /// <summary>The error that closes the stream instead of this reply; null if the reply is sent.</summary>
    public static Status? FindFailure(WatchReply reply) => reply switch
    {
        { Kind: WatchReplyKind.Unavailable } => EtcdStatus.Timeout,

        // The watch was created before authentication was enabled. Go's client abandons a cancelled watch, but logs in and resumes after a
        // broken stream.
        { Kind: WatchReplyKind.Denied, Refusal.Error: StoreError.NoCaller or StoreError.InvalidToken } => EtcdStatus.LoginNeeded,
        _ => null,
    };

    /// <summary>The response without its events.</summary>
    public static WatchResponse ToHead(WatchReply reply, EtcdStore store)
    {
        var isCompacted = reply.Kind == WatchReplyKind.Compacted;
        return new WatchResponse
        {
            Header = store.HeaderAt(isCompacted ? 0 : reply.Revision),
            WatchId = reply.WatchId,
            Created = reply.Kind is WatchReplyKind.Created or WatchReplyKind.Rejected,
            Canceled = isCompacted || reply.Kind is WatchReplyKind.Rejected or WatchReplyKind.Cancelled or WatchReplyKind.Denied,
            CompactRevision = isCompacted ? reply.Revision : 0,

            // Formatted as Go prints a status, because etcd's clients recognise a watch's authentication error by that text.
            CancelReason = CallerStatus.Find(reply.Refusal) is { } status
                ? $"rpc error: code = {status.StatusCode} desc = {status.Detail}"
                : reply.Reason,
        };
    }
}
