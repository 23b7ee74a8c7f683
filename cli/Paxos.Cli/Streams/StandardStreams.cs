using System.Text;

namespace Paxos.Cli.Streams;

/// <summary>Opens the standard streams, some of which the caller may have closed.</summary>
internal static class StandardStreams
{
    private const int CloseOnExec = 0x80000;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>Standard input; empty if it is closed.</summary>
    public static Stream Input() => IsOpen(DescriptorCalls.Input) ? new DescriptorStream(DescriptorCalls.Input) : Stream.Null;

    /// <param name="whenClosed">Called when the reader has closed standard output.</param>
    public static StreamWriter Output(Action whenClosed) =>
        new(OpenForWriting(DescriptorCalls.Output, whenClosed), Utf8, bufferSize: 1 << 16);

    /// <summary>Standard error, without a buffer.</summary>
    public static StreamWriter Error() => new(OpenForWriting(DescriptorCalls.Error), Utf8) { AutoFlush = true };

    private static Stream OpenForWriting(int descriptor, Action? whenClosed = null)
    {
        var stream = IsOpen(descriptor) ? new DescriptorStream(descriptor, whenClosed) : Stream.Null;
        return DescriptorCalls.IsTerminal(descriptor)
            ? new TerminalStream(stream, overwritesLines: descriptor == DescriptorCalls.Error)
            : stream;
    }

    // If a standard descriptor was closed at startup, the .NET runtime may have reused its number for a file. Such a file has the
    // close-on-exec flag, which an inherited descriptor never has.
    private static bool IsOpen(int descriptor)
    {
        const string FdInfoFolder = "/proc/self/fdinfo";
        if (!Directory.Exists(FdInfoFolder))
        {
            return true;
        }

        try
        {
            var flags = File.ReadLines($"{FdInfoFolder}/{descriptor}").First(line => line.StartsWith("flags:", StringComparison.Ordinal));
            return (Convert.ToInt64(flags["flags:".Length..].Trim(), 8) & CloseOnExec) == 0;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
