using System.Buffers;
using System.IO.Pipelines;
using Paxos.Node.Network.Connections;

namespace Paxos.Node.Tests.Network.Connections;

public sealed class GrowingWriterTests
{
    [Theory]
    [InlineData(100, 10, 1, 4 << 10)]
    [InlineData(16 << 10, 5, 5, GrowingWriter.LargeBytes)]
    public async Task Frames_fill_few_buffers_and_only_many_bytes_get_large_ones(int frameBytes, int frames, int buffers, int largestMax)
    {
        var pipe = new Pipe(new PipeOptions(pauseWriterThreshold: 0));
        var writer = new GrowingWriter(pipe.Writer);
        byte[] frame = [.. Enumerable.Range(0, frameBytes).Select(index => (byte)(index % 251))];

        for (var index = 0; index < frames; index++)
        {
            writer.Write(frame);
        }

        await writer.FlushAsync();

        var written = (await pipe.Reader.ReadAsync()).Buffer;
        var sizes = new List<int>();
        foreach (var segment in written)
        {
            sizes.Add(segment.Length);
        }

        Assert.Equal(Enumerable.Repeat(frame, frames).SelectMany(bytes => bytes), written.ToArray());
        Assert.Equal(buffers, sizes.Count);
        Assert.InRange(sizes.Max(), 1, largestMax);
    }
}
