using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Api.Backups;

/// <summary>Parses a snapshot's key-value pair without copying the value, as protobuf would. Values are most of a snapshot.</summary>
public static class SavedPair
{
    private const uint ValueTag = (KeyValue.ValueFieldNumber << 3) | (uint)WireFormat.WireType.LengthDelimited;

    /// <param name="bytes">The result's value is a slice of them.</param>
    /// <exception cref="InvalidProtocolBufferException">The bytes are not a KeyValue message.</exception>
    public static KeyValue Parse(byte[] bytes)
    {
        using var input = new CodedInputStream(bytes);
        var pair = new KeyValue();
        var field = 0;
        while (input.ReadTag() is not 0 and var tag)
        {
            var length = (int)input.Position;
            input.SkipLastField();
            var end = (int)input.Position;
            if (tag == ValueTag)
            {
                // The last byte of the length is the first one without its high bit.
                var start = length + bytes.AsSpan(length).IndexOfAnyInRange<byte>(0, 0x7F) + 1;
                pair.Value = UnsafeByteOperations.UnsafeWrap(bytes.AsMemory(start..end));
            }
            else
            {
                pair.MergeFrom(bytes.AsSpan(field..end));
            }

            field = end;
        }

        return pair;
    }
}
