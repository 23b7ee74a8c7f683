using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// The data of a large response that is streamed to a caller. It comes from a view: a read snapshot of the store, opened for a list of
/// scans (reads of a range's keys or events). The encoded results are read in numbered chunks, called slices. <c>Sizes</c> has the size of
/// each scan's result.
/// </summary>
internal interface ISliceSource : IDisposable
{
    public IReadOnlyList<ScanSize> Sizes { get; }

    /// <summary>Reads a slice. Any result but a <see cref="SliceResult"/> means that the view is gone.</summary>
    /// <exception cref="RpcException">No learner responded.</exception>
    public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken);
}

/// <summary>In whose name a view is read, and how long each request for it may take.</summary>
internal readonly record struct ViewCaller(Credentials Credentials, Patience? Patience = null)
{
    public TimeSpan StepTimeout => Patience?.Timeout > RequestTimeouts.Maximum ? Patience.Value.Timeout : RequestTimeouts.Maximum;
}

/// <summary>A view that a learner holds.</summary>
internal sealed class LearnerView(StoreGateway store, ViewCaller caller, ViewResult openedView) : ISliceSource
{
    public IReadOnlyList<ScanSize> Sizes { get; private set; } = openedView.Sizes;

    /// <summary>Has the learner compute the view's size; returns false if the view is gone.</summary>
    /// <exception cref="RpcException">No learner responded.</exception>
    public async Task<bool> TryMeasureAsync(CancellationToken cancellationToken)
    {
        while (Sizes.Count == 0)
        {
            if (await RunOnLearnerAsync(new MeasureViewOperation(openedView.View), cancellationToken) is not ViewResult measured)
            {
                return false;
            }

            Sizes = measured.Sizes;
        }

        return true;
    }

    public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken) =>
        RunOnLearnerAsync(new ReadSliceOperation(openedView.View, index), cancellationToken);

    // Fire and forget: if the request is lost, the learner expires the view by itself.
    public void Dispose() => _ = ((Task)RunOnLearnerAsync(new CloseViewOperation(openedView.View), CancellationToken.None))
        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private Task<OperationResult> RunOnLearnerAsync(ViewStep operation, CancellationToken cancellationToken) =>
        store.TryRunAsync(caller.Credentials, operation, RequestKind.SerializableRead, caller.StepTimeout, cancellationToken);
}
