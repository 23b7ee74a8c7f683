using Paxos.Protocol.Encoding;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Work;

namespace Paxos.Protocol.Store.Views;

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
