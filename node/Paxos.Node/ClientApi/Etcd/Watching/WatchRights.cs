using Paxos.Node.Users;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Asks the store whether callers may read what they watch: when a watch begins, and whenever users change (rule U1).</summary>
internal sealed class WatchRights(EtcdStore store, WatchResponses responses)
{
    /// <summary>Questions at once. They share a read index, and leave room for other requests.</summary>
    private const int QuestionsMax = 500;

    /// <summary>The value for <see cref="Watcher.ConfirmedAt"/> after an answer that is no refusal.</summary>
    public static long VersionOf(OperationResult? answer) => (answer as AccessResult)?.State.Version ?? 0;

    /// <summary>The store's answer; null if this node knows of no users. If there are some, the feed finds out and asks.</summary>
    /// <exception cref="Grpc.Core.RpcException">The store does not answer.</exception>
    public async Task<OperationResult?> AskAtStartAsync(Credentials credentials, WatchRange range, CancellationToken cancellationToken) =>
        store.KnowsUsers ? await AskAsync(credentials, range, cancellationToken) : null;

    /// <summary>Confirms each watch, or ends it.</summary>
    /// <exception cref="Grpc.Core.RpcException">The store does not answer.</exception>
    public async Task ConfirmAsync(IEnumerable<Watcher> watchers, CancellationToken cancellationToken)
    {
        foreach (var chunk in watchers.Chunk(QuestionsMax))
        {
            await Task.WhenAll(chunk.Select(async watcher =>
            {
                var answer = await AskAsync(watcher.Options.Credentials, watcher.Options.Range, cancellationToken);
                watcher.ConfirmedAt = Math.Max(watcher.ConfirmedAt, VersionOf(answer));
                EndIfRefused(watcher, answer);
            }));
        }
    }

    public void EndIfRefused(Watcher watcher, OperationResult answer)
    {
        if (answer is FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken })
        {
            // It began while nobody had to log in. Go's client gives up a cancelled watch, but resumes a broken stream after a login.
            watcher.Outbox.Break(watcher, EtcdStatus.LoginNeeded);
        }
        else if (CallerStatus.Find(answer) is { } refusal)
        {
            watcher.Outbox.TryClose(watcher, responses.Refused(watcher.Id, refusal));
        }
    }

    private Task<OperationResult> AskAsync(Credentials credentials, WatchRange range, CancellationToken cancellationToken)
    {
        var question = new AuthorizeOperation(Right.Read, new KeyRange(range.Key.Memory, range.End.Memory));
        return store.TryRunAsync(credentials, question, RequestKind.LinearizableRead, StoreGateway.DeadlineMaximum, cancellationToken);
    }
}
