using Google.Protobuf;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Protos;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Views;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>
/// Lists keys, versions and usage for the web UI and paxosctl, in small steps. Each step is one bounded read on a learner, such as a scan
/// of the keys under a prefix (a survey). Thread-safe.
/// </summary>
internal sealed class StoreBrowser(EtcdStore store) : IDisposable
{
    private const int DefaultLimit = 100;

    // An open page repeats its request for leases every few seconds, so one request does not scan a large store to its end.
    private const int LeaseStepsMax = 16;

    // Each step waits for one of every other scan, so with more none would end in a time that its caller waits.
    private const int ScansMax = 64;

    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(5);

    // Limits browsing, so that an application's range read waits behind at most two steps from this node on a learner's range-read thread.
    private readonly SemaphoreSlim permits = new(2);
    private int scans;

    public async Task<ListKeysResponse> ListAsync(ListKeysRequest request, Credentials caller, CancellationToken cancellationToken)
    {
        var response = new ListKeysResponse();
        var limit = request.Limit == 0 ? DefaultLimit : request.Limit;

        // Level lists the direct children of the prefix, like a directory.
        var scan = new SurveyOperation(request.Search.IsEmpty ? SurveyKind.Level : SurveyKind.Search, request.Prefix.Memory, limit)
        {
            From = request.From.Memory,
            Text = request.Search.Memory,
            IgnoresCase = request.IgnoreCase,
        };
        do
        {
            var step = await StepAsync<SurveyResult>(scan, caller, cancellationToken);
            response.Rows.Add(step.Rows.Select(ToWire));
            scan = scan with { From = step.Next, Limit = limit - response.Rows.Count };

            // The response's cursor is the end of the last row, because the scan's own cursor could be a key of a megabyte.
            response.Next = ByteString.CopyFrom(step is { Next.IsEmpty: false, Rows: [.., var last] } ? last.End.Span : []);
        }
        while (!scan.From.IsEmpty && scan.Limit > 0);

        return response;
    }

    // Cut means that the request's key is the truncated name of a very long key.
    public async Task<ListVersionsResponse> ListAsync(ListVersionsRequest request, Credentials caller, CancellationToken cancellationToken)
    {
        var result = await StepAsync<VersionsResult>(
            new VersionsOperation(request.Key.Memory, request.Cut, request.After, request.Before), caller, cancellationToken);
        var versions = result.Versions.Select(entry => new ListedVersion
        {
            Revision = entry.Version.ModRevision,
            Version = entry.Version.Version,
            Value = UnsafeByteOperations.UnsafeWrap(entry.Version.Value),
            ValueBytes = entry.ValueBytes,
            Lease = entry.Version.Lease,
        });
        var isForbidden = result.Versions.Count == 0 && !request.Cut && !await MayReadAsync(request.Key, caller, cancellationToken);
        return new() { Versions = { versions }, More = result.More, Forbidden = isForbidden };
    }

    public async Task<ListLeasedKeysResponse> ListAsync(
        ListLeasedKeysRequest request, Credentials caller, CancellationToken cancellationToken)
    {
        var response = new ListLeasedKeysResponse();
        var scan = new LeaseSurveyOperation(request.Prefix.Memory, request.From.Memory, request.Lease, LeaseSurveyOperation.KeysMax);
        var steps = 0;
        do
        {
            var step = await StepAsync<LeaseSurveyResult>(scan, caller, cancellationToken);
            if (scan.Limit > 0)
            {
                response.Keys.Add(step.Keys.Select(ToWire));
                response.Next = ByteString.CopyFrom(step.Next.Span);
            }

            response.Locks.Add(step.Locks.Select(ToWire).Where(found => response.Locks.All(known => known.Prefix != found.Prefix)));

            // When the page of keys is full, the scan goes on for locks alone.
            scan = scan with { From = step.Next, Limit = Math.Max(0, scan.Limit - step.Keys.Count) };
        }
        while (!scan.From.IsEmpty && response.Locks.Count < LeaseSurveyOperation.KeysMax && ++steps < LeaseStepsMax);

        response.LocksNext = ByteString.CopyFrom(scan.From.Span);
        return response;
    }

    public async Task<GetUsageResponse> MeasureAsync(GetUsageRequest request, Credentials caller, CancellationToken cancellationToken)
    {
        var scan = new SurveyOperation(SurveyKind.Usage, request.Prefix.Memory, request.Limit == 0 ? DefaultLimit : request.Limit)
        {
            Depth = request.Depth == 0 ? 1 : request.Depth,
        };
        var tally = new UsageTally(scan.Prefix, scan.Limit);
        do
        {
            var step = await StepAsync<SurveyResult>(scan, caller, cancellationToken);
            tally.Add(step);
            scan = scan with { From = step.Next };
        }
        while (!scan.From.IsEmpty);

        return new() { Rows = { tally.Largest.Select(ToWire) }, Total = ToWire(tally.Total) };
    }

    public void Dispose() => permits.Dispose();

    // A row is one key, the keys under a prefix, or (Cut) very long keys that share a truncated name.
    private static KeyGroup ToWire(SurveyRow row) => new()
    {
        Name = ByteString.CopyFrom(row.Name.Span),
        Kind = row.Kind switch
        {
            RowKind.Key => KeyGroup.Types.Kind.Key,
            RowKind.Prefix => KeyGroup.Types.Kind.Prefix,
            _ => KeyGroup.Types.Kind.Cut,
        },
        Keys = row.Keys,
        Bytes = row.Bytes,
        HistoryBytes = row.HistoryBytes,
    };

    private static ListedLock ToWire(LockQueue queue) =>
        new() { Prefix = ByteString.CopyFrom(queue.Prefix.Span), Contenders = queue.Count, First = { queue.First.Select(ToWire) } };

    private static ListedLeasedKey ToWire(LeasedKey key) => new()
    {
        Name = ByteString.CopyFrom(key.Name.Span),
        Cut = key.IsCut,
        Value = ByteString.CopyFrom(key.Value.Span),
        Lease = key.Lease.Id,
        GrantedSeconds = key.Lease.TimeToLiveSeconds,
        RemainingSeconds = key.Lease.EndsAt / TimeSpan.MillisecondsPerSecond,
    };

    private async Task<bool> MayReadAsync(ByteString key, Credentials caller, CancellationToken cancellationToken)
    {
        var check = new AuthorizeOperation(Right.Read, new KeyRange(key.Memory, default));
        return await store.AuthorizeAsync(caller, check, RequestKind.SerializableRead, CheckTimeout, cancellationToken)
            is not FailedResult { Error: StoreError.PermissionDenied };
    }

    private async Task<TResult> StepAsync<TResult>(ViewOperation operation, Credentials caller, CancellationToken cancellationToken)
        where TResult : OperationResult
    {
        var hasPermit = false;
        try
        {
            if (Interlocked.Increment(ref scans) > ScansMax)
            {
                throw RequestBudget.Refusal($"this node is listing or measuring keys for {ScansMax} callers; try again later");
            }

            await permits.WaitAsync(cancellationToken);
            hasPermit = true;

            // Linearizable, because users expect to see their own writes. That costs little compared with a step.
            return await store.RunAsync<TResult>(caller, operation, RequestKind.LinearizableRead, cancellationToken);
        }
        finally
        {
            Interlocked.Decrement(ref scans);
            if (hasPermit)
            {
                permits.Release();
            }
        }
    }
}
