using System.IO.Pipes;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Tests.Telemetry.Logging;

public sealed class StandardErrorTests
{
    [Fact]
    public async Task A_text_longer_than_a_pipe_arrives_completely()
    {
        using var reader = new AnonymousPipeServerStream(PipeDirection.In);
        using var text = new StreamReader(reader);
        var read = text.ReadToEndAsync();
        var written = new string('ü', 200_000);

        StandardError.Write(DescriptorOf(reader), written);
        reader.DisposeLocalCopyOfClientHandle();

        Assert.Equal(written, await read);
    }

    [Fact]
    public void A_reader_that_takes_nothing_does_not_block_the_exit()
    {
        using var reader = new AnonymousPipeServerStream(PipeDirection.In);

        // The call returns; a blocking write to a full pipe would wait for ever.
        StandardError.Write(DescriptorOf(reader), new string('x', 1_000_000));

        Assert.Equal('x', reader.ReadByte());
    }

    private static int DescriptorOf(AnonymousPipeServerStream reader) => (int)reader.ClientSafePipeHandle.DangerousGetHandle();
}
