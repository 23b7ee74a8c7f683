using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Serving.Sessions;

/// <summary>
/// Decides how much of a command's result is built, what its session records, and what its client node gets (rule S8 in protocol.md).
/// </summary>
/// <remarks>
/// The record is replicated state: the whole result while the session has room, and otherwise a note that it is forgotten. The rest is
/// local. A result that is large or forgotten goes to the client node as an outline. Every learner keeps that beside the record, because
/// the client node may ask again, or turn to another learner.
/// </remarks>
internal sealed class ResultRecorder(KeyValueStore store, SessionTable sessions)
{
    // Copying so many bytes takes about as long as a visit.
    private const int BytesPerVisit = 256;

    // The text is part of snapshots, and must not change.
    private static readonly ReadOnlyMemory<byte> Forgotten = OperationResultCodec.Encode(new FailedResult(
        StoreError.ResultForgotten, "It was done. The answer was too long to be kept for a second question."));

    // Reused for all results, because most need a few bytes, whereas a new writer allocates several hundred.
    private readonly ByteWriter writer = new() { Gathers = true };

    /// <summary>The longest encoded result that the session or its client node can use.</summary>
    public long FindUsefulBytes(SessionId session, Operation operation, Awaiter awaiter) =>
        awaiter == Awaiter.Nobody || (awaiter == Awaiter.ReadsOutlines && OutlineResult.Suits(operation))
            ? sessions.FreeBytesOf(session)
            : long.MaxValue;

    /// <summary>Records the result of a command, and returns the bytes for its client node.</summary>
    /// <param name="operation">Null if it is malformed.</param>
    /// <param name="result">An outline if the store has abandoned it.</param>
    public ReadOnlyMemory<byte> Record(CommandKey key, Operation? operation, OperationResult result, IResultReceiver receiver)
    {
        var isAbandoned = result is OutlineResult;
        var whole = isAbandoned ? Forgotten : Encode(result);
        var isRecorded = sessions.Record(key.Session, key.Sequence, whole, Forgotten) && !isAbandoned;
        if (isRecorded && whole.Length <= receiver.WholeBytesMax)
        {
            return whole;
        }

        if (operation is null || !OutlineResult.Suits(operation) || !(isAbandoned || OutlineResult.HasKeys(result)))
        {
            if (!isRecorded)
            {
                sessions.KeepSubstitute(key.Session, key.Sequence, whole);
            }

            return whole;
        }

        var outline = Encode(isAbandoned ? result : OutlineResult.Of(result));
        sessions.KeepSubstitute(key.Session, key.Sequence, outline);
        store.OnOutlined?.Invoke();
        return receiver.AwaiterOf(key.Session) == Awaiter.NeedsWholeResults ? whole : outline;
    }

    private byte[] Encode(OperationResult result)
    {
        var bytes = OperationResultCodec.Encode(result, writer).ToArray();
        writer.Clear();

        // The step then ends after a few large results, and they leave before more are built.
        store.Budget.Meter.Visits += bytes.Length / BytesPerVisit;
        return bytes;
    }
}
