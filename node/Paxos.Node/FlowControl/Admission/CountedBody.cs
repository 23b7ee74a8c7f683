using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>
/// Wraps the request body of a streaming call, such as a watch, so that clients cannot exhaust memory with half-sent messages. The bytes of
/// an incomplete message (examined by the handler, but not consumed) are charged to the node's memory budget for requests, and the rest
/// must arrive within a deadline. Consuming the message ends both.
/// </summary>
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
    private ReceiveDeadline? deadline;

    public PipeReader Reader => this;

    private bool IsCancelled => isOpenEnded && http.RequestAborted.IsCancellationRequested;

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        if (partialBytes > RequestMemory.AlwaysAdmittedBytes)
        {
            budget.Resize(reservation, partialBytes);
            deadline ??= new ReceiveDeadline(reservation, budget, timeProvider);
        }

        try
        {
            if (!IsCancelled)
            {
                var read = await (deadline?.ReadAsync(body, partialBytes, cancellationToken) ?? body.ReadAsync(cancellationToken));
                buffer = read.Buffer;
                return read;
            }
        }
        catch (Exception failure) when (IsCancellation(failure))
        {
            MarkRequestAborted();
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
        catch (Exception failure) when (IsCancellation(failure))
        {
            MarkRequestAborted();
        }

        // Fewer bytes are pending than were reserved (SmallBytes), so the message was consumed. Release its memory.
        if (deadline is not null && partialBytes < reservation.SmallBytes)
        {
            deadline = null;
            budget.Resize(reservation, 0);
        }
    }

    public override void CancelPendingRead() => body.CancelPendingRead();

    public override void Complete(Exception? exception = null) => body.Complete(exception);

    private bool IsCancellation(Exception failure) =>
        isOpenEnded && (failure is IOException and not BadHttpRequestException || (failure is OperationCanceledException && IsCancelled));

    // Kestrel cancels RequestAborted only later, so it is replaced with a token that is already cancelled.
    private void MarkRequestAborted() => http.RequestAborted = new CancellationToken(canceled: true);
}
