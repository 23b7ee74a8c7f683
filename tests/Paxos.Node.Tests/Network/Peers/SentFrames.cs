using Paxos.Consensus.Links;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.Network.Peers;

/// <summary>What a receiver parses from the bytes that a node sends.</summary>
internal static class SentFrames
{
    public static Frame Parse(this OutgoingFrame frame) => Frame.Parser.ParseFrom(frame.Write().Finish());

    public static Parcel ToParcel(Fragment fragment)
    {
        var content = new LinkFrame(clusterId: 0, epoch: 0);
        content.Add(fragment);
        return new OutgoingFrame(content, new("p1", "127.0.0.1:7001")).Parse().Parcels.Single();
    }
}
