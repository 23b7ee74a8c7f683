using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Network.Connections;

/// <summary>Counts the bytes of a connection in both directions.</summary>
internal sealed class CountingPipe(IDuplexPipe transport, Counter received, Counter sent) : IDuplexPipe
{
    public PipeReader Input { get; } = new Reader(transport.Input, received);

    public PipeWriter Output { get; } = new Writer(new GrowingWriter(transport.Output), sent);

    private sealed class Reader(PipeReader reader, Counter counter) : PipeReader
    {
        private ReadOnlySequence<byte> buffer;

        [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
        public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default)
        {
            var result = await reader.ReadAsync(cancellationToken);
            buffer = result.Buffer;
            return result;
        }

        public override bool TryRead(out ReadResult result)
        {
            var hasRead = reader.TryRead(out result);
            buffer = result.Buffer;
            return hasRead;
        }

        public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

        public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
        {
            counter.Add(buffer.IsEmpty ? 0 : buffer.Slice(0, consumed).Length);
            buffer = default;
            reader.AdvanceTo(consumed, examined);
        }

        public override void CancelPendingRead() => reader.CancelPendingRead();

        public override void Complete(Exception? exception = null) => reader.Complete(exception);
    }

    private sealed class Writer(PipeWriter writer, Counter counter) : PipeWriter
    {
        public override bool CanGetUnflushedBytes => writer.CanGetUnflushedBytes;

        public override long UnflushedBytes => writer.UnflushedBytes;

        public override void Advance(int bytes)
        {
            counter.Add(bytes);
            writer.Advance(bytes);
        }

        public override Memory<byte> GetMemory(int sizeHint = 0) => writer.GetMemory(sizeHint);

        public override Span<byte> GetSpan(int sizeHint = 0) => writer.GetSpan(sizeHint);

        public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
            writer.FlushAsync(cancellationToken);

        public override void CancelPendingFlush() => writer.CancelPendingFlush();

        public override void Complete(Exception? exception = null) => writer.Complete(exception);
    }
}
