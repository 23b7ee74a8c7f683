using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Linearizability.Models;

/// <summary>When an answer is the one that the model gives.</summary>
internal static class StoreAnswers
{
    // What an encoded answer has beside key and value: a kind, some numbers, two lengths.
    private const int FramingBytesMax = 64;

    /// <summary>
    /// Whether an answer says what it should. The wording of a refusal is free, and a long current value may be left out of the
    /// answer to a failed comparison: what a session remembers for a repeated call is bounded.
    /// </summary>
    public static bool AreAlike(OperationResult reported, OperationResult expected)
    {
        if (reported is FailedResult refused)
        {
            return expected is FailedResult failed && failed.Error == refused.Error;
        }

        return Encode(reported).SequenceEqual(Encode(expected)) || Encode(reported).SequenceEqual(Encode(Remembered(expected)));
    }

    private static OperationResult Remembered(OperationResult result) =>
        result is CompareAndSetResult { Current: { } current } compared
            && current.Key.Length + current.Value.Length + FramingBytesMax > SessionTable.ResponseBytesMax
            ? compared with { Current = null }
            : result;

    private static byte[] Encode(OperationResult result)
    {
        var writer = new ByteWriter();
        OperationResultCodec.Encode(result, writer);
        return writer.ToArray();
    }
}
