using System.Text.Json;
using Google.Protobuf;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>The type of the entries that are streamed into a repeated field of a response.</summary>
/// <param name="Marker">The encoded entry that holds <see cref="ResponseLayout.Marker"/>, and stands for those of a scan.</param>
/// <param name="WriteJson">Converts an encoded entry.</param>
internal sealed record EntryFormat(ByteString Marker, Action<Utf8JsonWriter, ReadOnlyMemory<byte>> WriteJson)
{
    /// <summary>For a field of the type <c>repeated bytes</c>.</summary>
    public static EntryFormat Bytes { get; } =
        new(ByteString.CopyFrom(ResponseLayout.Marker.Key.Span), (writer, entry) => writer.WriteBase64StringValue(entry.Span));

    /// <summary>For a field of messages.</summary>
    public static EntryFormat Of(IMessage marker) =>
        new(marker.ToByteString(), (writer, entry) => writer.WriteMessage(marker.Descriptor.Parser.ParseFrom(entry.Span)));
}
