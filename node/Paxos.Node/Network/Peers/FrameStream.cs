using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// An open gRPC stream that sends frames (batches of messages) to a peer. The thread that queued a message also writes the frame, because
/// waking another thread would cost more. While one frame is being written, further messages accumulate for the next.
/// </summary>
internal sealed class FrameStream(AsyncClientStreamingCall<Frame, FramesEnd> call, FrameQueue queue)
{
    private readonly TaskCompletionSource writeFailure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int isWriting;
    private volatile bool isEnding;

    /// <summary>Whether the receiver supports the optional message optimizations in <see cref="EventLoop.LinkFeatures"/>.</summary>
    public bool HasFeatures { get; init; }

    /// <summary>Whether nothing waits and nothing is being written.</summary>
    public bool IsIdle => queue.IsEmpty && Volatile.Read(ref isWriting) == 0;

    /// <summary>Writes what is queued, unless another thread is writing already.</summary>
    public void Flush()
    {
        if (!queue.IsEmpty && TryBecomeWriter())
        {
            _ = WriteAsync();
        }
    }

    /// <summary>Ends the stream after the frame that is being written. What is queued stays for the next stream.</summary>
    public void End()
    {
        isEnding = true;
        if (TryBecomeWriter())
        {
            _ = WriteAsync();
        }
    }

    /// <summary>Completes when the other process closes the stream; throws when the stream breaks.</summary>
    public async Task UntilEndedAsync() => await await Task.WhenAny(call.ResponseAsync, writeFailure.Task);

    private bool TryBecomeWriter() => Interlocked.Exchange(ref isWriting, 1) == 0;

    private async Task WriteAsync()
    {
        try
        {
            do
            {
                while (!isEnding && queue.TakeFrame() is { } frame)
                {
                    await call.RequestStream.WriteAsync(frame);
                }

                if (isEnding)
                {
                    await call.RequestStream.CompleteAsync();
                    return;
                }

                // A message that was queued after the last TakeFrame is written by the first thread that finds isWriting unset.
                Interlocked.Exchange(ref isWriting, 0);
            }
            while ((isEnding || !queue.IsEmpty) && TryBecomeWriter());
        }
#pragma warning disable CA1031 // UntilEndedAsync throws it to the link, which distinguishes broken connections from bugs.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            writeFailure.TrySetException(failure);
        }
    }
}
