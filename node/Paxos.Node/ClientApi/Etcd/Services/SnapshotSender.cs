using Google.Protobuf;
using Grpc.Core;
using Paxos.Backup.Etcd;
using Paxos.Node.ClientApi.Etcd.Backups;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Telemetry;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>Sends the whole store at one revision as etcd does: a bbolt file in parts, then its SHA-256.</summary>
internal sealed class SnapshotSender(
    EtcdStore store, ViewOpener views, SnapshotTurns turns, SlowCallers slowCallers, ServerCallContext context)
{
    /// <summary>Limited, because each lease read competes with the reads of other callers.</summary>
    private const int ConcurrentLeaseReads = 64;

    private const int AuthReadAttemptsMax = 10;

    private readonly Credentials credentials = Credentials.Of(context);

    /// <summary>Sends a snapshot from a view (a frozen revision of the store), so that a compaction meanwhile does not abort it.</summary>
    /// <exception cref="RpcException">The store could not be read, or the caller is too slow.</exception>
    public async Task SendAsync(IServerStreamWriter<SnapshotResponse> target)
    {
        var cancellationToken = context.CancellationToken;
        var (file, opened) = await PrepareAsync(cancellationToken);
        using var stream = opened;
        var deadline = new SendDeadline(context.GetHttpContext(), slowCallers);
        var head = new SnapshotHead { ClusterId = store.Cluster.Id };
        await SendFileAsync(file, head, part => deadline.WaitAsync(target.WriteAsync(part, cancellationToken), BackupFile.PartBytes));
    }

    /// <summary>Sends a snapshot of a state in this process's memory.</summary>
    public static Task SendAsync(
        StoreView view, SnapshotHead head, IServerStreamWriter<SnapshotResponse> target, CancellationToken cancellationToken) =>
        SendFileAsync(BackupFile.LayOut(view), head, part => new ValueTask(target.WriteAsync(part, cancellationToken)));

    private static async Task SendFileAsync(BoltWriter file, SnapshotHead head, Func<SnapshotResponse, ValueTask> write)
    {
        await foreach (var (part, remaining) in BackupFile.EncodeAsync(file, head))
        {
            // The message is encoded before the write ends, so it needs no copy of the part.
            var blob = UnsafeByteOperations.UnsafeWrap(part);
            await write(new() { Blob = blob, RemainingBytes = (ulong)remaining, Version = EtcdVersion.Storage });
        }
    }

    private async Task<(BoltWriter File, StreamedResponse Stream)> PrepareAsync(CancellationToken cancellationToken)
    {
        await turns.BeginAsync(store.DeadlineOf(context), cancellationToken);
        StreamedResponse? stream = null;
        try
        {
            (var revision, stream) = await OpenAsync(cancellationToken);
            return (await LayOutAsync(revision, stream, cancellationToken), stream);
        }
        catch
        {
            stream?.Dispose();
            throw;
        }
        finally
        {
            turns.End();
        }
    }

    private async Task<BoltWriter> LayOutAsync(long revision, StreamedResponse stream, CancellationToken cancellationToken)
    {
        // The leases are read after the revision is fixed: if a key's lease is not among them, it has expired since.
        var leases = ReadLeasesAsync(cancellationToken);

        // Users are also read afterwards, so keys written after authentication was enabled are never saved without the users.
        var access = ReadUsersAndRolesAsync(cancellationToken);
        var quotas = store.ReadQuotasAsync(credentials, cancellationToken);

        // Together they share a read index.
        await Task.WhenAll(leases, access, quotas);
        var keys = new BackupKeys(revision, stream);
        return BackupFile.LayOut(
            revision, await keys.ScanAsync(), keys.Leases, await leases, await access, [.. (await quotas).Select(use => use.Quota)]);
    }

    // The revision may be compacted before its view is open. Nothing has been sent yet, so a newer revision can be used instead.
    private async Task<(long Revision, StreamedResponse Stream)> OpenAsync(CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            var revision = (await ReadAsync<StatisticsResult>(new StatisticsOperation(), cancellationToken)).Revision;
            try
            {
                var scans = BackupKeys.ListScans(revision);
                return (revision, await views.OpenAsync(context, credentials, scans, opened: null, cancellationToken));
            }
            catch (RpcException failure) when (failure.Status.Equals(EtcdStatus.Compacted) && attempt < ViewOpener.AttemptsMax)
            {
                // Retry at the current revision.
            }
        }
    }

    private Task<TResult> ReadAsync<TResult>(Operation operation, CancellationToken cancellationToken)
        where TResult : OperationResult =>
        store.RunAsync<TResult>(credentials, operation, RequestKind.LinearizableRead, cancellationToken);

    private async Task<BackupAccess> ReadUsersAndRolesAsync(CancellationToken cancellationToken)
    {
        // A store that never had users has nothing to export.
        var auth =
            await store.ReadSecretsAsync(string.Empty, RequestKind.LinearizableRead, RequestTimeouts.Maximum, cancellationToken);
        if (auth.State.IsInitial)
        {
            return new BackupAccess(auth.State, [], []);
        }

        // Users cannot be read at a past revision, so the export restarts if they change between two pages.
        for (var attempt = 0; attempt < AuthReadAttemptsMax; attempt++)
        {
            var page = await ReadAsync<AccessResult>(new ExportAccessOperation(Skip: 0), cancellationToken);
            var state = page.State;
            var roles = new List<UserRole>();
            var users = new List<User>();
            while (page.State.Version == state.Version)
            {
                if (page is { Roles: [], Users: [] })
                {
                    return new BackupAccess(state, roles, users);
                }

                roles.AddRange(page.Roles);
                users.AddRange(page.Users);
                page = await ReadAsync<AccessResult>(new ExportAccessOperation(roles.Count + users.Count), cancellationToken);
            }
        }

        throw new RpcException(new Status(
            StatusCode.Aborted, $"users or roles changed during each of {AuthReadAttemptsMax} attempts to read them: save again later"));
    }

    private async Task<Dictionary<long, long>> ReadLeasesAsync(CancellationToken cancellationToken)
    {
        var granted = await ReadAsync<LeasesResult>(new LeasesOperation(), cancellationToken);
        var ttlByLease = new Dictionary<long, long>();
        foreach (var chunk in granted.Leases.Chunk(ConcurrentLeaseReads))
        {
            var results = await Task.WhenAll(chunk.Select(lease => store.RunAsync<TimeToLiveResult>(
                credentials, new TimeToLiveOperation(lease, HasKeys: false), RequestKind.LinearizableRead, cancellationToken)));
            foreach (var lease in results.Where(lease => lease.RemainingSeconds >= 0))
            {
                ttlByLease.Add(lease.Lease, lease.GrantedSeconds);
            }
        }

        return ttlByLease;
    }
}
