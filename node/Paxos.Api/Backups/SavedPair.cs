using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Api.Backups;

/// <summary>
/// Parses a snapshot's key-value pair. Unlike protobuf's parser it does not copy the value; values are most of a snapshot.
/// </summary>
internal static class SavedPair
{
    private const uint ValueTag = (KeyValue.ValueFieldNumber << 3) | (uint)WireFormat.WireType.LengthDelimited;

    /// <param name="bytes">The result's value is a slice of them.</param>
    /// <exception cref="InvalidProtocolBufferException">The bytes are not a KeyValue message.</exception>
    public static KeyValue Parse(byte[] bytes)
    {
        using var input = new CodedInputStream(bytes);
        var pair = new KeyValue();
        var fieldStart = 0;
        while (input.ReadTag() is not 0 and var tag)
        {
            var lengthOffset = (int)input.Position;
            input.SkipLastField();
            var fieldEnd = (int)input.Position;
            if (tag == ValueTag)
            {
                // Skips the varint length prefix, which ends at the first byte whose high bit is clear.
                var valueStart = lengthOffset + bytes.AsSpan(lengthOffset).IndexOfAnyInRange<byte>(0, 0x7F) + 1;
                pair.Value = UnsafeByteOperations.UnsafeWrap(bytes.AsMemory(valueStart..fieldEnd));
            }
            else
            {
                pair.MergeFrom(bytes.AsSpan(fieldStart..fieldEnd));
            }

            fieldStart = fieldEnd;
        }

        return pair;
    }
}
