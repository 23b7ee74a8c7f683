using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Watching;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Locking;

/// <summary>
/// Takes part in a lock or an election as etcd's clients do: each contender has a key <c>NAME/LEASE</c>, and the oldest key wins. etcd's
/// Lock and Election services are not used, because with them a broken connection loses the position in the queue.
/// </summary>
internal sealed class Contender(CommandContext context, string name, long leaseSeconds)
{
    /// <summary>The time to live of a session in etcd's clients.</summary>
    public const long DefaultLeaseSeconds = 60;

    /// <summary>The request for the oldest or the newest contender.</summary>
    public static RangeRequest FirstByAge(string name, RangeRequest.Types.SortOrder order)
    {
        var prefix = ByteText.Encode($"{name}/");
        return new RangeRequest
        {
            Key = prefix,
            RangeEnd = StoreKey.EndOfPrefix(prefix),
            SortTarget = RangeRequest.Types.SortTarget.Create,
            SortOrder = order,
            Limit = 1,
        };
    }

    /// <summary>
    /// Watches until the handler returns false, or until a compaction cancels the watch. The caller must then read again.
    /// </summary>
    /// <exception cref="CommandFailure">The server refused the watch.</exception>
    public static async Task WatchAsync(
        CommandContext context, WatchCreateRequest request, Func<WatchResponse, bool> handle, CancellationToken cancellationToken)
    {
        var watch = new ResumingWatch(request);
        var lastResponse = await context.RetryAsync(
            () => watch.FollowAsync(context, response => Task.FromResult(handle(response)), cancellationToken), cancellationToken);
        if (lastResponse is { Canceled: true, CompactRevision: 0 })
        {
            throw CommandFailure.Rejected($"watch was canceled ({lastResponse.CancelReason})");
        }
    }

    /// <summary>Acquires the lock, prints its key, and holds it until Ctrl-C.</summary>
    /// <exception cref="CommandFailure">It was interrupted while waiting, or has lost its key.</exception>
    public Task HoldUntilInterruptedAsync(ByteString value, EtcdctlPrinter printer, CancellationToken cancellationToken)
    {
        printer.Reject(OutputFormat.Table);
        return HoldAsync(value, PrintAndWaitAsync, cancellationToken);

        async Task PrintAndWaitAsync(RangeResponse ownKey, CancellationToken lockLost)
        {
            KeyResponseOutput.Print(printer, ownKey);
            await Task.WhenAny(Task.Delay(Timeout.Infinite, lockLost), Task.Delay(Timeout.Infinite, cancellationToken));
            lockLost.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Acquires the lock, runs the work, and releases the lock.</summary>
    /// <param name="work">Gets the contender's key, and a token that is cancelled when the key is lost.</param>
    /// <exception cref="CommandFailure">It was interrupted while waiting, or has lost its key.</exception>
    public async Task HoldAsync(ByteString value, Func<RangeResponse, CancellationToken, Task> work, CancellationToken cancellationToken)
    {
        try
        {
            await using var session = await LeaseSession.OpenAsync(context, leaseSeconds, cancellationToken);
            using var waiting = CancellationTokenSource.CreateLinkedTokenSource(session.Ended, cancellationToken);
            var ownKey = await EnqueueAsync(session.Id, value, waiting.Token);
            session.EndWith(WaitUntilDeletedAsync(ownKey, session.Ended));
            var acquired = await WaitUntilAcquiredAsync(ownKey, waiting.Token);
            waiting.Token.ThrowIfCancellationRequested();
            await work(acquired, session.Ended);
        }
        catch (OperationCanceledException)
        {
            throw cancellationToken.IsCancellationRequested
                ? new EtcdctlFailure(EtcdctlExitCode.Error, "context canceled")
                : SessionExpired();
        }
    }

    private static Compare CreatedAt(ByteString key, long revision) =>
        new() { Key = key, Target = Compare.Types.CompareTarget.Create, CreateRevision = revision };

    private static RequestOp Get(ByteString key) => new() { RequestRange = new RangeRequest { Key = key } };

    // All transactions here are idempotent, so they are retried like reads (Effect.None), until the lease session ends.
    private static Task<TxnResponse> CommitAsync(CommandContext context, TxnRequest request, CancellationToken cancellationToken) =>
        context.RetryAsync(
            () => context.CallAsync(Effect.None, (channel, options) => channel.Etcd.Keys.TxnAsync(request, options), cancellationToken),
            cancellationToken);

    private static Task WaitForChangeAsync(CommandContext context, ByteString key, long after, CancellationToken cancellationToken) =>
        WatchAsync(context, new() { Key = key, StartRevision = after + 1 }, response => response.Events.Count == 0, cancellationToken);

    private EtcdctlFailure SessionExpired() =>
        new(EtcdctlExitCode.Error, $"session expired: the lease for '{name}' was revoked or not renewed in time, or its key was deleted");

    private async Task<KeyValue> EnqueueAsync(long lease, ByteString value, CancellationToken cancellationToken)
    {
        var key = ByteText.Encode($"{name}/{lease:x}");
        var request = new TxnRequest
        {
            Compare = { CreatedAt(key, 0) },
            Success = { new RequestOp { RequestPut = new PutRequest { Key = key, Value = value, Lease = lease } }, Get(key) },
            Failure = { Get(key) },
        };
        return (await CommitAsync(context, request, cancellationToken)).Responses[^1].ResponseRange.Kvs[0];
    }

    // Each contender watches only the one before it, so a release wakes one and not all.
    private async Task<RangeResponse> WaitUntilAcquiredAsync(KeyValue ownKey, CancellationToken cancellationToken)
    {
        var predecessorQuery = FirstByAge(name, RangeRequest.Types.SortOrder.Descend);
        predecessorQuery.MaxCreateRevision = ownKey.CreateRevision - 1;
        var request = new TxnRequest
        {
            Compare = { CreatedAt(ownKey.Key, ownKey.CreateRevision) },
            Success = { new RequestOp { RequestRange = predecessorQuery }, Get(ownKey.Key) },
        };
        while (await CommitAsync(context, request, cancellationToken) is { Succeeded: true } response)
        {
            if (response.Responses[0].ResponseRange.Kvs is not [var predecessor])
            {
                return new RangeResponse(response.Responses[1].ResponseRange) { Header = response.Header };
            }

            if (context.Environment.ErrorIsTerminal)
            {
                context.WriteWarning($"Waiting behind {GoText.Quote(predecessor.Key.Span)}.");
            }

            await WaitForChangeAsync(context, predecessor.Key, response.Header.Revision, cancellationToken);
        }

        throw SessionExpired();
    }

    // Watches this contender's key, because the next contender takes over as soon as it is deleted. Waiting for a lease renewal to fail
    // would detect the loss too late.
    private async Task WaitUntilDeletedAsync(KeyValue ownKey, CancellationToken cancellationToken)
    {
        using var fork = context.Fork();
        var request = new TxnRequest { Compare = { CreatedAt(ownKey.Key, ownKey.CreateRevision) }, Success = { Get(ownKey.Key) } };
        while (await CommitAsync(fork, request, cancellationToken) is { Succeeded: true } response)
        {
            await WaitForChangeAsync(fork, ownKey.Key, response.Header.Revision, cancellationToken);
        }
    }
}
