using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// An open gRPC stream that sends frames (batches of messages) to a peer. The thread that queued a message also writes the frame, because
/// waking another thread would cost more. While one frame is being written, further messages accumulate for the next.
/// </summary>
internal sealed class FrameStream(PeerCall call, FrameQueue queue)
{
    private readonly TaskCompletionSource writeFailure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int isWriting;
    private volatile bool isOpen;
    private volatile bool isEnding;

    /// <summary>Whether nothing waits and nothing is being written.</summary>
    public bool IsIdle => queue.IsEmpty && Volatile.Read(ref isWriting) == 0;

    /// <summary>Takes the queue over, and writes what waits in it.</summary>
    public void Open()
    {
        call.OnReceipt = OnReceipt;
        queue.Attach(this);
        isOpen = true;
        Flush();
    }

    /// <summary>Gives the queue up, after the call has ended.</summary>
    public void Close()
    {
        isOpen = false;
        queue.Attach(stream: null);
    }

    /// <summary>Writes what may leave, unless another thread is writing already.</summary>
    public void Flush()
    {
        if (queue.HasFrame && TryBecomeWriter())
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
    public async Task UntilEndedAsync() => await await Task.WhenAny(call.Ended, writeFailure.Task);

    private void OnReceipt(Receipt receipt)
    {
        queue.OnReceipt(this, receipt);
        Flush();
    }

    private bool TryBecomeWriter() => isOpen && Interlocked.Exchange(ref isWriting, 1) == 0;

    private async Task WriteAsync()
    {
        try
        {
            do
            {
                while (!isEnding && queue.TakeFrame(this) is { } frame)
                {
                    await call.Frames.WriteAsync(frame);
                }

                if (isEnding)
                {
                    await call.Frames.CompleteAsync();
                    return;
                }

                // A message that was queued after the last TakeFrame is written by the first thread that finds isWriting unset.
                Interlocked.Exchange(ref isWriting, 0);
            }
            while ((isEnding || queue.HasFrame) && TryBecomeWriter());
        }
#pragma warning disable CA1031 // UntilEndedAsync throws it to the link, which distinguishes broken connections from bugs.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            writeFailure.TrySetException(failure);
        }
    }
}
