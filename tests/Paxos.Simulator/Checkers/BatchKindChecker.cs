using Paxos.Protocol.Log;

namespace Paxos.Simulator.Checkers;

/// <summary>No batch has a kind that is newer than the cluster version (rule U3).</summary>
internal static class BatchKindChecker
{
    /// <exception cref="ViolationException">A batch has the wrong kind.</exception>
    public static void Check(ChosenBatches log)
    {
        for (var slot = Slot.First; slot <= log.Prefix; slot = slot.Next)
        {
            var batch = log.Find(slot)!;
            if ((BatchKind)batch.Bytes.Span[0] > BatchKind.Commands)
            {
                throw new ViolationException("batch-kind", $"slot {slot} has a new kind of batch before the cluster version has risen");
            }

            if (batch.Commands.Any(command => command is RaiseClusterVersion or Execute { Version: not null }))
            {
                return;
            }
        }
    }
}
