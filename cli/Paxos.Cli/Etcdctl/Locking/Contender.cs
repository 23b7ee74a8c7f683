using Google.Protobuf;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Etcdctl.Watching;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Locking;

/// <summary>
/// Takes part in a lock or an election as etcd's clients do: each contender has a key <c>NAME/LEASE</c>, and the oldest key wins. The
/// services Lock and Election are not used, because there a broken connection costs the place in the queue.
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

    /// <summary>Watches until the handler returns false, or until a compaction makes the caller read again.</summary>
    /// <exception cref="CommandFailure">The server refused the watch.</exception>
    public static async Task WatchAsync(
        CommandContext context, WatchCreateRequest request, Func<WatchResponse, bool> handle, CancellationToken cancellationToken)
    {
        var watch = new ResumingWatch(request);
        var last = await context.RetryAsync(
            () => watch.FollowAsync(context, response => Task.FromResult(handle(response)), cancellationToken), cancellationToken);
        if (last is { Canceled: true, CompactRevision: 0 })
        {
            throw CommandFailure.Rejected($"watch was canceled ({last.CancelReason})");
        }
    }

    /// <summary>Acquires the lock, prints its key, and holds it until Ctrl-C.</summary>
    /// <exception cref="CommandFailure">It was interrupted while waiting, or has lost its key.</exception>
    public Task HoldUntilInterruptedAsync(ByteString value, EtcdctlPrinter printer, CancellationToken cancellationToken)
    {
        printer.Reject(OutputFormat.Table);
        return HoldAsync(value, PrintAndWaitAsync, cancellationToken);

        async Task PrintAndWaitAsync(RangeResponse own, CancellationToken lost)
        {
            KeyResponseOutput.Print(printer, own);
            await Task.WhenAny(Task.Delay(Timeout.Infinite, lost), Task.Delay(Timeout.Infinite, cancellationToken));
            lost.ThrowIfCancellationRequested();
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
            var own = await EnqueueAsync(session.Id, value, waiting.Token);
            session.EndWith(WaitUntilDeletedAsync(own, session.Ended));
            var held = await WaitUntilAcquiredAsync(own, waiting.Token);
            waiting.Token.ThrowIfCancellationRequested();
            await work(held, session.Ended);
        }
        catch (OperationCanceledException)
        {
            throw cancellationToken.IsCancellationRequested ? new EtcdctlFailure(EtcdctlExitCode.Error, "context canceled") : Expired();
        }
    }

    private static Compare CreatedAt(ByteString key, long revision) =>
        new() { Key = key, Target = Compare.Types.CompareTarget.Create, CreateRevision = revision };

    private static RequestOp Get(ByteString key) => new() { RequestRange = new RangeRequest { Key = key } };

    // All transactions here are idempotent. The end of the session bounds the attempts.
    private static Task<TxnResponse> CommitAsync(CommandContext context, TxnRequest request, CancellationToken cancellationToken) =>
        context.RetryAsync(
            () => context.CallAsync(Effect.None, (channel, options) => channel.Etcd.Keys.TxnAsync(request, options), cancellationToken),
            cancellationToken);

    private static Task WaitForChangeAsync(CommandContext context, ByteString key, long after, CancellationToken cancellationToken) =>
        WatchAsync(context, new() { Key = key, StartRevision = after + 1 }, response => response.Events.Count == 0, cancellationToken);

    private EtcdctlFailure Expired() =>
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
    private async Task<RangeResponse> WaitUntilAcquiredAsync(KeyValue own, CancellationToken cancellationToken)
    {
        var before = FirstByAge(name, RangeRequest.Types.SortOrder.Descend);
        before.MaxCreateRevision = own.CreateRevision - 1;
        var request = new TxnRequest
        {
            Compare = { CreatedAt(own.Key, own.CreateRevision) },
            Success = { new RequestOp { RequestRange = before }, Get(own.Key) },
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

        throw Expired();
    }

    // The next contender takes over as soon as the key is gone. The next renewal would detect that too late.
    private async Task WaitUntilDeletedAsync(KeyValue own, CancellationToken cancellationToken)
    {
        using var fork = context.Fork();
        var request = new TxnRequest { Compare = { CreatedAt(own.Key, own.CreateRevision) }, Success = { Get(own.Key) } };
        while (await CommitAsync(fork, request, cancellationToken) is { Succeeded: true } response)
        {
            await WaitForChangeAsync(fork, own.Key, response.Header.Revision, cancellationToken);
        }
    }
}
