using Paxos.Primitives.Encoding;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Store.Views;

/// <summary>Answers a client node's question what its writes would cost.</summary>
internal static class WriteScale
{
    public static WeightsResult Weigh(this CurrentSizes sizes, WeighOperation question) =>
        new([.. question.Writes.Select(write => Weigh(sizes, write))], sizes.Totals);

    private static long Weigh(CurrentSizes sizes, ReadOnlyMemory<byte> write)
    {
        try
        {
            return WriteWork.Estimate(Caller.Unwrap(OperationCodec.Decode(write)).Inner, sizes);
        }
        catch (EncodingException)
        {
            // The store refuses it without any work.
            return 0;
        }
    }
}
