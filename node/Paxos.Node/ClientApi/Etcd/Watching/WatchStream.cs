using System.Threading.Channels;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Users;
using Paxos.Protocol.Store;
using Filter = Paxos.Node.Protos.Etcd.WatchCreateRequest.Types.FilterType;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>The watches of one caller's stream.</summary>
internal sealed class WatchStream(WatchRegistry registry, WatchOutbox outbox, Credentials credentials)
{
    /// <summary>Requests that are handled together, so that the store's revision is read once for all of them.</summary>
    public const int RequestsMax = 1_000;

    private readonly Dictionary<long, Watcher> watchers = [];
    private long nextId;
    private Task? reporting;
    private bool isClosed;

    /// <summary>Completes when the caller's requests are no longer being read.</summary>
    public Task Reading { get; private set; } = Task.CompletedTask;

    /// <summary>Handles the caller's requests until there are no more or the stream ends.</summary>
    public async Task HandleAsync(IAsyncStreamReader<WatchRequest> requests)
    {
        var arrived = Channel.CreateBounded<WatchRequest>(RequestsMax);
        Reading = ReadAsync(requests, arrived.Writer);

        // The channel ends with the stream, without an exception.
        while (await arrived.Reader.WaitToReadAsync(CancellationToken.None))
        {
            // A caller that never reads its responses gets no further requests handled.
            await outbox.WaitForRoomAsync();
            var batch = new List<WatchRequest>();
            while (batch.Count < RequestsMax && arrived.Reader.TryRead(out var request))
            {
                batch.Add(request);
            }

            // Read after the requests arrived: a watch from now on begins after every write that was answered before the request.
            var now = await registry.ReadStatisticsAsync(outbox.Ended);
            var callers = batch.ConvertAll(_ => credentials.ForNewWatch());
            foreach (var (request, caller, right) in batch.Zip(callers, await Task.WhenAll(batch.Zip(callers, AskRightAsync))))
            {
                await HandleAsync(request, caller, now, right);
            }
        }

        await Reading;
    }

    /// <summary>Ends all watches.</summary>
    public void Close()
    {
        lock (watchers)
        {
            isClosed = true;
            foreach (var watcher in watchers.Values)
            {
                registry.End(watcher);
            }

            watchers.Clear();
        }
    }

    private async Task ReadAsync(IAsyncStreamReader<WatchRequest> requests, ChannelWriter<WatchRequest> arrived)
    {
        try
        {
            while (!outbox.Ended.IsCancellationRequested && await requests.MoveNext(outbox.Ended))
            {
                await arrived.WriteAsync(requests.Current, outbox.Ended);
            }
        }
        finally
        {
            arrived.Complete();
        }
    }

    private async Task<OperationResult?> AskRightAsync(WatchRequest request, Credentials caller) => request.CreateRequest is { } create
        ? await registry.Rights.AskAtStartAsync(caller, WatchRange.FromRequest(create.Key, create.RangeEnd), outbox.Ended)
        : null;

    private async Task HandleAsync(WatchRequest request, Credentials caller, StatisticsResult now, OperationResult? right)
    {
        switch (request.RequestUnionCase)
        {
            case WatchRequest.RequestUnionOneofCase.CreateRequest:
                Create(request.CreateRequest, caller, now, right);
                break;
            case WatchRequest.RequestUnionOneofCase.CancelRequest:
                Cancel(request.CancelRequest.WatchId, now.Revision);
                break;
            case WatchRequest.RequestUnionOneofCase.ProgressRequest:
                await registry.SendProgressAsync(OpenWatchers(), WatchResponses.NoWatch, outbox.Ended);
                break;
            default:
                // etcd ignores unknown requests.
                break;
        }
    }

    private void Create(WatchCreateRequest request, Credentials caller, StatisticsResult now, OperationResult? right)
    {
        var range = WatchRange.FromRequest(request.Key, request.RangeEnd);
        var error = request.StartRevision < 0 ? EtcdStatus.Compacted.Detail
            : CallerStatus.Find(right) is { } refusal ? WatchResponses.ToReason(refusal)
            : Math.Max(range.Key.Length, range.End.Length) > StoreLimits.EntryBytesMax ? EtcdStatus.RequestTooLarge.Detail
            : range.IsEmpty ? "mvcc: watcher range is empty"
            : request.WatchId != 0 && HasWatcher(request.WatchId) ? "mvcc: duplicate watch ID provided on the WatchStream"
            : null;
        if (error is not null)
        {
            outbox.AddResponse(registry.Responses.Rejected(error, now.Revision));
            return;
        }

        var options = new WatchOptions(caller, range, request.StartRevision)
        {
            HasPrevious = request.PrevKv,
            SkipsPuts = request.Filters.Contains(Filter.Noput),
            SkipsDeletions = request.Filters.Contains(Filter.Nodelete),
            AllowsFragments = request.Fragment,
            ReportsProgress = request.ProgressNotify,
        };
        var id = request.WatchId != 0 ? request.WatchId : FreeId();
        outbox.AddResponse(registry.Responses.Created(id, now.Revision));
        var watcher = registry.Begin(id, options, outbox, now.Revision, WatchRights.VersionOf(right));
        lock (watchers)
        {
            if (isClosed)
            {
                // The caller went while this request was being handled.
                registry.End(watcher);
                return;
            }

            watchers.Add(id, watcher);
        }

        if (options.ReportsProgress)
        {
            reporting ??= ReportAsync();
        }
    }

    private void Cancel(long id, long revision)
    {
        lock (watchers)
        {
            if (watchers.Remove(id, out var watcher) && outbox.TryClose(watcher, registry.Responses.Cancelled(id, revision)))
            {
                registry.End(watcher);
            }
        }
    }

    private bool HasWatcher(long id)
    {
        lock (watchers)
        {
            return watchers.ContainsKey(id);
        }
    }

    private long FreeId()
    {
        while (HasWatcher(nextId))
        {
            nextId++;
        }

        return nextId++;
    }

    private List<Watcher> OpenWatchers()
    {
        lock (watchers)
        {
            foreach (var ended in watchers.Values.Where(watcher => watcher.IsClosed).ToList())
            {
                watchers.Remove(ended.Id);
            }

            return [.. watchers.Values];
        }
    }

    // Each watch with the option gets a report from time to time, unless events were sent to it since the last one.
    private async Task ReportAsync()
    {
        try
        {
            while (true)
            {
                await registry.WaitForReportAsync(outbox.Ended);
                foreach (var watcher in OpenWatchers().Where(watcher => watcher.Options.ReportsProgress && outbox.CheckIdle(watcher)))
                {
                    await registry.SendProgressAsync([watcher], watcher.Id, outbox.Ended);
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The stream has ended.
        }
    }
}
