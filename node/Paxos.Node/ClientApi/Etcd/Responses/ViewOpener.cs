using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Opens views (read snapshots of the store) on learners to stream large responses, within the memory budget. Thread-safe.
/// </summary>
internal sealed class ViewOpener(EtcdStore store, ResponseBudget budget, INodeStatusSource status, NodeMeters meters)
{
    /// <summary>How many times in a row a view may be lost before the call fails. Each learner failure loses it once.</summary>
    public const int AttemptsMax = 4;

    /// <summary>Whether a call is waiting for streaming memory, or was recently denied it.</summary>
    public bool IsMemoryShort => budget.IsShort;

    /// <summary>The error for a call whose view was lost <see cref="AttemptsMax"/> times.</summary>
    public static RpcException KeepsClosing() => ResponseBudget.RefuseRead(
        $"the learner closed this response's read view {AttemptsMax} times because its memory is low: try again later, "
        + "or raise its memory");

    /// <summary>Reserves memory, opens a view of the scans (range or event reads), and has the learner compute their size.</summary>
    /// <param name="opened">The view, if a learner has opened it already.</param>
    /// <param name="patience">How long it waits for memory, and for each part; by default as long as a read.</param>
    /// <exception cref="RpcException">There is no memory, or the scans cannot be read.</exception>
    public async Task<StreamedResponse> OpenAsync(
        ServerCallContext context,
        Credentials credentials,
        IReadOnlyList<Scan> scans,
        ViewResult? opened,
        CancellationToken cancellationToken,
        Patience? patience = null)
    {
        var reader = new ViewCaller(credentials, patience);
        var viewToDispose = opened is null ? null : new LearnerView(store, reader, opened);
        StreamingReservation? reservation = null;
        try
        {
            var roundTrip = meters.RoundTripTo(status.Last.Client?.Learner ?? string.Empty);
            patience ??= new Patience(store.DeadlineOf(context));
            reservation = await budget.ReserveStreamedAsync(
                context.GetHttpContext(), ResponseBudget.BytesOf(opened), roundTrip, patience.Value, cancellationToken);
            var view = viewToDispose;
            viewToDispose = null;
            var source = await OpenAndMeasureAsync(reader, scans, view, cancellationToken);
            reservation.Memory!.SetWaiting(forCaller: true);
            return new StreamedResponse(
                source, reservation, () => OpenAndMeasureAsync(reader, scans, view: null, cancellationToken), cancellationToken)
            {
                Trace = credentials.Trace,
            };
        }
        catch
        {
            viewToDispose?.Dispose();
            reservation?.Dispose();
            throw;
        }
    }

    /// <summary>Opens a view of the scans without reserving memory.</summary>
    /// <exception cref="RpcException">The scans cannot be read.</exception>
    public async Task<ViewResult> RequestViewAsync(ViewCaller reader, IReadOnlyList<Scan> scans, CancellationToken cancellationToken)
    {
        // Scans read at fixed revisions, so a serializable read suffices unless the learner lags behind them.
        var open = new OpenViewOperation(scans, ResponseBudget.SliceBytes);
        var result = await RunAsync(RequestKind.SerializableRead);
        var isBehind = result is FailedResult { Error: StoreError.FutureRevision };
        return store.Cast<ViewResult>(isBehind ? await RunAsync(RequestKind.LinearizableRead) : result);

        Task<OperationResult> RunAsync(RequestKind kind) =>
            store.TryRunAsync(reader.Credentials, open, kind, reader.StepTimeout, cancellationToken);
    }

    private static async Task<bool> TryMeasureAsync(LearnerView view, CancellationToken cancellationToken)
    {
        try
        {
            return await view.TryMeasureAsync(cancellationToken);
        }
        catch
        {
            view.Dispose();
            throw;
        }
    }

    private async Task<ISliceSource> OpenAndMeasureAsync(
        ViewCaller reader, IReadOnlyList<Scan> scans, LearnerView? view, CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < AttemptsMax; attempt++, view = null)
        {
            view ??= new LearnerView(store, reader, await RequestViewAsync(reader, scans, cancellationToken));
            if (await TryMeasureAsync(view, cancellationToken))
            {
                return view;
            }
        }

        throw KeepsClosing();
    }
}
