using Paxos.Primitives.Encoding;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>One of the protocol's own encodings.</summary>
internal sealed class CodecTarget<TValue>(
    IReadOnlyList<byte[]> samples, Func<ReadOnlyMemory<byte>, TValue> decode, Func<TValue, byte[]> encode) : ParserTarget
    where TValue : class
{
    public override IReadOnlyList<byte[]> Samples => samples;

    protected override bool Read(byte[] input)
    {
        if (Parse<TValue, EncodingException>(() => decode(input)) is not { } value)
        {
            return false;
        }

        // A number may come with more bytes than it needs, so only what the encoder wrote must come back byte for byte.
        var written = encode(value);
        Assert.Equal(written, encode(decode(written)));
        if (samples.Contains(input))
        {
            Assert.Equal(input, written);
        }

        return true;
    }
}
