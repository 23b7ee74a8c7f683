using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http.Features;

namespace Paxos.Node.ClientApi.Admission;

/// <summary>The requests of a stream, such as a watch. A message that has arrived in part takes its room from the budget.</summary>
internal sealed class CountedBody(PipeReader body, RequestRoom room, RequestBudget budget, TimeProvider timeProvider)
    : PipeReader, IRequestBodyPipeFeature
{
    private ReadOnlySequence<byte> buffer;
    private long partialBytes;
    private ArrivalClock? clock;

    public PipeReader Reader => this;

    public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
    {
        if (partialBytes > RequestBudget.OwnBytes)
        {
            budget.Resize(room, partialBytes);
            clock ??= new ArrivalClock(room, budget, timeProvider);
        }

        var read = await (clock?.ReadAsync(body, partialBytes, cancellationToken) ?? body.ReadAsync(cancellationToken));
        buffer = read.Buffer;
        return read;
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
        (partialBytes, buffer) = (buffer.IsEmpty ? 0 : buffer.Slice(consumed, examined).Length, default);
        body.AdvanceTo(consumed, examined);
        if (clock is not null && partialBytes < room.SmallBytes)
        {
            clock = null;
            budget.Resize(room, 0);
        }
    }

    public override void CancelPendingRead() => body.CancelPendingRead();

    public override void Complete(Exception? exception = null) => body.Complete(exception);
}
