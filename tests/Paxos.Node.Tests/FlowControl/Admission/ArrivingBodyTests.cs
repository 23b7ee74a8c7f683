using System.Buffers;
using System.IO.Pipelines;
using Paxos.Node.FlowControl.Admission;

namespace Paxos.Node.Tests.FlowControl.Admission;

public sealed class ArrivingBodyTests : IDisposable
{
    private static readonly byte[] Message = [0, 0, 0, 0, 3, 1, 2, 3];

    private readonly Pipe pipe = new(new PipeOptions(readerScheduler: PipeScheduler.Inline, useSynchronizationContext: false));
    private readonly RequestBudget budget = new(8 << 20, TimeProvider.System);
    private readonly CancellationTokenSource tick = new();

    public static TheoryData<int> Cuts { get; } = [.. Enumerable.Range(0, Message.Length + 1)];

    public void Dispose() => tick.Dispose();

    [Theory]
    [MemberData(nameof(Cuts))]
    public async Task Small_message_in_any_two_packets_gets_its_reservation_and_stays_intact_for_the_handler(int cut)
    {
        var receiving = ReceiveAsync();
        await pipe.Writer.WriteAsync(Message.AsMemory(..cut));
        await pipe.Writer.WriteAsync(Message.AsMemory(cut..));
        Assert.False(receiving.IsCompleted);

        await pipe.Writer.CompleteAsync();

        Assert.True(await receiving);
        Assert.Equal(Message.Length, budget.HeldBytes);
        Assert.Equal(Message, (await pipe.Reader.ReadAsync()).Buffer.ToArray());
    }

    [Theory]
    [InlineData(0, 0x7F)]
    [InlineData(1, 0)]
    public async Task Large_or_compressed_message_is_left_to_the_clock_at_its_prefix(byte isCompressed, byte highByte)
    {
        var receiving = ReceiveAsync();

        await pipe.Writer.WriteAsync(new byte[] { isCompressed, highByte, 0, 0, 3 });

        Assert.False(await receiving);
        Assert.Equal(0, budget.HeldBytes);
        Assert.True(pipe.Reader.TryRead(out _));
    }

    [Theory]
    [MemberData(nameof(Cuts))]
    public async Task Tick_ends_the_wait_for_a_caller_that_stalls(int cut)
    {
        var receiving = ReceiveAsync();
        await pipe.Writer.WriteAsync(Message.AsMemory(..cut));

        await tick.CancelAsync();

        Assert.False(await receiving);
    }

    [Fact]
    public async Task Tick_that_finds_no_read_does_not_cancel_the_next_one()
    {
        await tick.CancelAsync();
        await pipe.Writer.WriteAsync(Message);

        Assert.False(await ReceiveAsync());

        var read = await pipe.Reader.ReadAsync();
        Assert.False(read.IsCanceled);
        Assert.Equal(Message, read.Buffer.ToArray());
    }

    [Theory]
    [InlineData(typeof(IOException))]
    [InlineData(typeof(OperationCanceledException))]
    public async Task Tick_that_finds_an_aborted_request_leaves_the_error_to_its_read(Type errorType)
    {
        var error = (Exception)Activator.CreateInstance(errorType)!;
        var receiving = ReceiveAsync(new AbortedReader(pipe.Reader, error));

        await tick.CancelAsync();
        await pipe.Writer.CompleteAsync(error);

        Assert.Same(error, await Record.ExceptionAsync(() => receiving));
    }

    private Task<bool> ReceiveAsync(PipeReader? body = null) => new ArrivingBody(body ?? pipe.Reader)
        .TryReceiveSmallAsync(new CallReservation(budget, new(), default), budget, tick.Token).AsTask();

    // Kestrel's reader in the moment after a request was aborted, and before the pending read has ended.
    private sealed class AbortedReader(PipeReader reader, Exception error) : PipeReader
    {
        public override ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
            reader.ReadAsync(cancellationToken);

        public override bool TryRead(out ReadResult result) => throw error;

        public override void AdvanceTo(SequencePosition consumed) => throw error;

        public override void AdvanceTo(SequencePosition consumed, SequencePosition examined) => throw error;

        public override void CancelPendingRead() => throw error;

        public override void Complete(Exception? exception = null) => throw error;
    }
}
