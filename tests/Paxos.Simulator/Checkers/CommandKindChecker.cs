using Paxos.Protocol.Log;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Simulator.Checkers;

/// <summary>A learner from before users stops at every command that it would misunderstand, and at no other (rule U3).</summary>
internal static class CommandKindChecker
{
    private const int OlderKindMax = 7;

    // A batch's kind, a time of 0 and a count of 1.
    private const int HeaderBytes = 3;

    /// <summary>Checks the bytes of the chosen batches.</summary>
    /// <exception cref="ViolationException">A command has the wrong kind.</exception>
    public static void Check(ChosenBatches log)
    {
        for (var slot = Slot.First; slot <= log.Prefix; slot = slot.Next)
        {
            var batch = log.Find(slot)!;
            var offset = batch.Bytes.Length;
            foreach (var command in batch.Commands.Reverse())
            {
                offset -= Batch.Of(0, [command]).Bytes.Length - HeaderBytes;
                var kind = batch.Bytes.Span[offset];
                var operation = command is Execute execute ? OperationCodec.Decode(execute.Payload) : null;
                var isNewer = operation is CalledOperation or AccessOperation
                    || command is KeepValuesApart or RaiseClusterVersion or Execute { Version: not null };
                if (isNewer != kind > OlderKindMax)
                {
                    throw new ViolationException("command-kind", $"slot {slot} has {operation?.GetType().Name} with command kind {kind}");
                }
            }
        }
    }
}
