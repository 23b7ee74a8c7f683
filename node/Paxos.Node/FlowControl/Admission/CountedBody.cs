using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Protocol.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>Reads the requests of a stream, such as a watch, and charges partly received messages to the request budget.</summary>
/// <param name="isOpenEnded">
/// Whether callers usually close the stream by cancelling it. A cancellation then reads as end of stream, because exceptions are slow.
/// </param>
internal sealed class CountedBody(
    HttpContext http, bool isOpenEnded, CallReservation reservation, RequestBudget budget, TimeProvider timeProvider)
    : PipeReader, IRequestBodyPipeFeature
{
    private readonly PipeReader body = http.Request.BodyReader;
    private ReadOnlySequence<byte> buffer;
    private long partialBytes;
    private ReceiveDeadline? clock;

    public PipeReader Reader => this;

    private bool IsCancelled => isOpenEnded && http.RequestAborted.IsCancellationRequested;

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        if (partialBytes > RequestMemory.OwnBytes)
        {
            budget.Resize(reservation, partialBytes);
            clock ??= new ReceiveDeadline(reservation, budget, timeProvider);
        }

        try
        {
            if (!IsCancelled)
            {
                var read = await (clock?.ReadAsync(body, partialBytes, cancellationToken) ?? body.ReadAsync(cancellationToken));
                buffer = read.Buffer;
                return read;
            }
        }
        catch (Exception end) when (IsCancellation(end))
        {
            Cancel();
        }

        buffer = default;
        return new ReadResult(ReadOnlySequence<byte>.Empty, isCanceled: false, isCompleted: true);
    }

    public override bool TryRead(out ReadResult result)
    {
        var hasRead = body.TryRead(out result);
        buffer = result.Buffer;
        return hasRead;
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        if (IsCancelled)
        {
            return;
        }

        partialBytes = buffer.IsEmpty ? 0 : buffer.Slice(consumed, examined).Length;
        buffer = default;
        try
        {
            body.AdvanceTo(consumed, examined);
        }
        catch (Exception end) when (IsCancellation(end))
        {
            Cancel();
        }

        if (clock is not null && partialBytes < reservation.SmallBytes)
        {
            clock = null;
            budget.Resize(reservation, 0);
        }
    }

    public override void CancelPendingRead() => body.CancelPendingRead();

    public override void Complete(Exception? exception = null) => body.Complete(exception);

    private bool IsCancellation(Exception end) =>
        isOpenEnded && (end is IOException and not BadHttpRequestException || (end is OperationCanceledException && IsCancelled));

    // The web server cancels its own token only later.
    private void Cancel() => http.RequestAborted = new CancellationToken(canceled: true);
}
