using System.Runtime.CompilerServices;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.ClientApi.Users;
using Paxos.Serving.Messages;
using Paxos.Serving.Watching;
using Paxos.Store;
using Entry = Paxos.Store.KeyValue;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// The wait queues behind locks and elections, compatible with those of etcd's concurrency package. Each caller has a key under the
/// queue's name, attached to its lease, and the caller with the oldest key is first.
/// </summary>
/// <param name="credentials">The caller's credentials. An instance serves a single call.</param>
internal sealed class WaiterQueue(EtcdStore store, WatchRegistry watches, Credentials credentials)
{
    /// <summary>The time to live of a lease that is granted for a caller without one. Nothing renews it.</summary>
    public const long LeaseSeconds = 60;

    // How long a failing call waits for its key to be deleted. If the store does not respond, the key expires with its lease.
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Completes if the last watch is evicted because its caller stopped reading events.</summary>
    public Task Evicted { get; private set; } = Task.CompletedTask;

    /// <summary>The key of a lease in the queue <paramref name="name"/>.</summary>
    public static ByteString KeyOf(ByteString name, long lease) =>
        ByteString.CopyFrom([.. name.Span, .. Encoding.ASCII.GetBytes($"/{lease:x}")]);

    /// <summary>All keys of the queue <paramref name="name"/>.</summary>
    public static KeyRange RangeOf(ByteString name) => KeyRange.OfPrefix((byte[])[.. name.Span, (byte)'/']);

    /// <summary>The read of the first key of a queue.</summary>
    public static RangeOperation FirstOf(ByteString name)
    {
        var range = RangeOf(name);
        return new(range.From, range.RangeEnd, Limit: 1, Revision: 0, MinModRevision: 0) { SortBy = KeyField.CreateRevision };
    }

    /// <summary>Returns <paramref name="lease"/>, or grants a new lease if it is 0.</summary>
    public async Task<long> GetOrGrantLeaseAsync(long lease, CancellationToken cancellationToken) => lease != 0
        ? lease
        : (await store.RunAsync<LeaseResult>(
            credentials, new GrantLeaseOperation(LeaseService.CreateId(), LeaseSeconds), RequestKind.Write, cancellationToken)).Lease;

    /// <summary>Joins a queue, and waits until the caller is first.</summary>
    /// <param name="value">The value of the caller's key; null to keep the value of an earlier call with the same lease.</param>
    /// <returns>The revision of joining, and the caller's key now, without its value; null when its lease has expired meanwhile.</returns>
    public async Task<(long Revision, Entry? Own)> JoinAndWaitAsync(
        ByteString name, long lease, ByteString? value, CancellationToken cancellationToken)
    {
        var key = KeyOf(name, lease);
        var (revision, existing) = await JoinAsync(key, value ?? ByteString.Empty, lease, cancellationToken);
        var joinRevision = existing?.CreateRevision ?? revision;
        try
        {
            if (existing is not null && value is not null)
            {
                var differs = new Comparison(key.Memory, default, KeyField.Value, Relation.NotEqual, 0, value.Memory);
                var update = new TransactionOperation([differs], [new PutOperation(key.Memory, value.Memory) { Lease = lease }], []);
                await RunIfPresentAsync(key, joinRevision, update, cancellationToken);
            }

            await WaitUntilFirstAsync(name, joinRevision, cancellationToken);

            // No older key remains, but the caller's own key may have been deleted meanwhile, so read it again.
            var current = await ReadAsync(WithoutValue(key, revision: 0), cancellationToken);
            return (revision, current.KeyValues.FirstOrDefault(own => own.CreateRevision == joinRevision));
        }
        catch (Exception failure) when (existing is null && failure is OperationCanceledException or RpcException)
        {
            // Delete the key, so that it does not block later waiters. A key created by an earlier call stays: that call may still be
            // waiting.
            await Task.WhenAny(LeaveAsync(key, joinRevision), Task.Delay(LeaveTimeout, CancellationToken.None));
            throw;
        }
    }

    /// <summary>Runs an operation only if the key still exists with the given create revision.</summary>
    public Task<TransactionResult> RunIfPresentAsync(
        ByteString key, long joinRevision, Operation operation, CancellationToken cancellationToken) =>
        store.RunAsync<TransactionResult>(
            credentials,
            new TransactionOperation([HasCreateRevision(key, joinRevision)], [operation], []),
            RequestKind.Write,
            cancellationToken);

    /// <summary>
    /// Watches a range and yields each changed key. The sequence ends on compaction, on denied permission, or at a revision too large to
    /// buffer; the caller must then read the keys again.
    /// </summary>
    public async IAsyncEnumerable<Entry> WatchAsync(KeyRange keys, long from, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var stream = new WatchStream(watches, credentials, cancellationToken);
        Evicted = stream.Evicted;
        await stream.SubmitAsync(new CreateWatch(keys, from, new WatchOwner(credentials)));
        while (await stream.TakeAsync() is { Count: > 0 } replies)
        {
            foreach (var change in replies.SelectMany(reply => reply.Batches).SelectMany(batch => batch.Changes))
            {
                yield return change.Current;

                // Reports progress, so that the watch is not evicted as stalled.
                stream.OnBytesTaken();
            }

            if (replies[^1].Kind is not (WatchReplyKind.Created or WatchReplyKind.Events))
            {
                yield break;
            }
        }

        throw new OperationCanceledException(cancellationToken);
    }

    private static Comparison HasCreateRevision(ByteString key, long revision) =>
        new(key.Memory, default, KeyField.CreateRevision, Relation.Equal, revision, default);

    // Candidates' values may be large, and waiting needs none.
    private static RangeOperation WithoutValue(ByteString key, long revision) =>
        new(key.Memory, default, Limit: 0, revision, MinModRevision: 0) { HasKeysOnly = true };

    private Task<RangeResult> ReadAsync(RangeOperation range, CancellationToken cancellationToken) =>
        store.RunAsync<RangeResult>(credentials, range, RequestKind.LinearizableRead, cancellationToken);

    /// <returns>The store's revision, and the key if it existed before.</returns>
    private async Task<(long Revision, Entry? Existing)> JoinAsync(
        ByteString key, ByteString value, long lease, CancellationToken cancellationToken)
    {
        var join = new TransactionOperation(
            [HasCreateRevision(key, 0)],
            [new PutOperation(key.Memory, value.Memory) { Lease = lease }],
            [WithoutValue(key, revision: 0)]);
        var result = await store.RunAsync<OperationResult>(credentials, join, RequestKind.Write, cancellationToken);
        var revision = ResultRevision.Of(result);
        var existing = result switch
        {
            TransactionResult { Succeeded: true } => null,
            TransactionResult { Results: [RangeResult found] } => found,
            _ => await ReadAsync(WithoutValue(key, revision), cancellationToken),
        };
        return (revision, existing?.KeyValues[0]);
    }

    private async Task WaitUntilFirstAsync(ByteString name, long joinRevision, CancellationToken cancellationToken)
    {
        // Each caller watches only the key just before its own, so that a deleted key wakes one caller and not all.
        var before = FirstOf(name) with { MaxCreateRevision = joinRevision - 1, IsDescending = true, HasKeysOnly = true };
        while (await ReadAsync(before, cancellationToken) is { KeyValues: [var predecessor] } found)
        {
            await WatchAsync(new KeyRange(predecessor.Key, default), found.Revision + 1, cancellationToken)
                .AnyAsync(key => key.IsTombstone, cancellationToken);
        }
    }

    private async Task LeaveAsync(ByteString key, long joinRevision)
    {
        try
        {
            await RunIfPresentAsync(key, joinRevision, new DeleteRangeOperation(key.Memory, default), CancellationToken.None);
        }
        catch (RpcException)
        {
            // The store does not respond; the key will be deleted with its lease.
        }
    }
}
