using System.IO.Pipelines;
using Grpc.Core;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.FlowControl.Admission;

/// <summary>Limits how long a partly received request may hold its memory reservation.</summary>
internal sealed class ReceiveDeadline(CallReservation reservation, RequestBudget budget, TimeProvider timeProvider)
{
    /// <summary>Enough for the largest request at 0.5 Mbit/s.</summary>
    public static readonly TimeSpan ArrivalTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>While memory is contended, a message must grow by <see cref="BytesPerCheckMin"/> in this time.</summary>
    public static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private const int BytesPerCheckMin = 256 << 10;

    private readonly long startedAt = timeProvider.GetTimestamp();
    private (TimeSpan At, long Bytes) lastCheck;

    /// <summary>Reads from the body, and checks the caller's progress periodically while the read is pending.</summary>
    /// <param name="arrived">The bytes of the message so far.</param>
    /// <exception cref="RpcException">The caller is too slow.</exception>
    public async ValueTask<ReadResult> ReadAsync(PipeReader body, long arrived, CancellationToken cancellationToken)
    {
        var pendingRead = body.ReadAsync(cancellationToken).AsTask();
        while (true)
        {
            var elapsed = timeProvider.GetElapsedTime(startedAt);
            if (elapsed - lastCheck.At >= CheckInterval)
            {
                if (FindTooSlowReason(elapsed, arrived) is { } reason)
                {
                    // The web server must not find a read in flight when the call ends.
                    body.CancelPendingRead();
                    var buffer = (await pendingRead).Buffer;
                    body.AdvanceTo(buffer.End);
                    throw RequestBudget.Refusal($"{reason}; send it faster, or retry later");
                }

                lastCheck = (elapsed, arrived);
            }

            await ((Task)pendingRead).WaitAsync(lastCheck.At + CheckInterval - elapsed, timeProvider, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (pendingRead.IsCompleted)
            {
                return await pendingRead;
            }
        }
    }

    private string? FindTooSlowReason(TimeSpan elapsed, long arrived)
    {
        if (elapsed >= ArrivalTimeMax)
        {
            return $"the request has not arrived within {ArrivalTimeMax.TotalSeconds} s";
        }

        // SmallBytes + LargeBytes is the call's total reservation.
        if (arrived - lastCheck.Bytes < BytesPerCheckMin
            && reservation.SmallBytes + reservation.LargeBytes > RequestMemory.AlwaysAdmittedBytes
            && budget.IsContended)
        {
            return $"the request arrives at less than {BytesPerCheckMin >> 10} KiB/s while other requests wait for memory";
        }

        return null;
    }
}
