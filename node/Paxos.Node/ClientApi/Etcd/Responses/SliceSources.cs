using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Views;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>An open view (a frozen revision of the store) whose size is known and which is read in slices.</summary>
internal interface ISliceSource : IDisposable
{
    public IReadOnlyList<ScanSize> Sizes { get; }

    /// <summary>Reads a slice. Any result but a <see cref="SliceResult"/> means that the view is gone.</summary>
    /// <exception cref="RpcException">No learner responded.</exception>
    public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken);
}

/// <summary>A view that a learner holds.</summary>
internal sealed class LearnerView(StoreGateway store, Credentials credentials, ViewResult opened) : ISliceSource
{
    public IReadOnlyList<ScanSize> Sizes { get; private set; } = opened.Sizes;

    /// <summary>Has the learner compute the view's size; returns false if the view is gone.</summary>
    /// <exception cref="RpcException">No learner responded.</exception>
    public async Task<bool> TryMeasureAsync(CancellationToken cancellationToken)
    {
        while (Sizes.Count == 0)
        {
            if (await StepAsync(new MeasureViewOperation(opened.View), cancellationToken) is not ViewResult measured)
            {
                return false;
            }

            Sizes = measured.Sizes;
        }

        return true;
    }

    public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken) =>
        StepAsync(new ReadSliceOperation(opened.View, index), cancellationToken);

    // The call does not wait for this, and a view that is not closed expires.
    public void Dispose() => _ = ((Task)StepAsync(new CloseViewOperation(opened.View), CancellationToken.None))
        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private Task<OperationResult> StepAsync(ViewStep step, CancellationToken cancellationToken) =>
        store.TryRunAsync(credentials, step, RequestKind.SerializableRead, StoreGateway.DeadlineMaximum, cancellationToken);
}

/// <summary>A view in this process's memory.</summary>
internal sealed class LocalView : ISliceSource
{
    private readonly ViewReader reader;
    private readonly IDisposable? reservation;

    /// <param name="reservation">Released with the view.</param>
    public LocalView(IReadOnlyList<(Paxos.Protocol.Store.Engine.StoreView View, Scan Scan)> scans, IDisposable? reservation = null)
    {
        this.reservation = reservation;
        reader = new ViewReader(scans, ResponseBudget.SliceBytes);
        Sizes = reader.Measure(int.MaxValue);
    }

    public IReadOnlyList<ScanSize> Sizes { get; }

    public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken) =>
        Task.FromResult(OperationResultCodec.Decode(reader.ReadSlice(index, SliceBuffers.Rent)));

    public void Dispose() => reservation?.Dispose();
}
