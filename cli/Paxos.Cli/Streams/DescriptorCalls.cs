using System.Runtime.InteropServices;

namespace Paxos.Cli.Streams;

/// <summary>The C library's calls on the standard descriptors.</summary>
internal static class DescriptorCalls
{
    public const int Input = 0;
    public const int Output = 1;
    public const int Error = 2;

    /// <summary>EINTR: a signal interrupted the call.</summary>
    public const int Interrupted = 4;

    /// <summary>EAGAIN: there is no data or no buffer space yet.</summary>
    public const int TryAgain = 11;

    /// <summary>EPIPE: the reader has closed the pipe.</summary>
    public const int BrokenPipe = 32;
    private const short Readable = 1;
    private const short Writable = 4;
    private const nuint WindowSizeRequest = 0x5413;

    /// <summary>Reads at least one byte; returns 0 at the end of the input.</summary>
    [DllImport("libc", EntryPoint = "read", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    public static extern nint Read(int descriptor, ref byte buffer, nint count);

    /// <summary>Writes as many bytes as fit.</summary>
    [DllImport("libc", EntryPoint = "write", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    public static extern nint Write(int descriptor, ref byte buffer, nint count);

    public static bool IsTerminal(int descriptor) => IsATty(descriptor) == 1;

    /// <summary>Waits until the descriptor can be read or written.</summary>
    public static void WaitFor(int descriptor)
    {
        var pollRequest = new PollRequest { Descriptor = descriptor, Events = descriptor == Input ? Readable : Writable };
        _ = Poll(ref pollRequest, 1, -1);
    }

    /// <summary>The width of a terminal; null if it is unknown.</summary>
    public static int? Columns(int descriptor)
    {
        var size = default(WindowSize);
        return Ioctl(descriptor, WindowSizeRequest, ref size) == 0 && size.Columns > 0 ? size.Columns : null;
    }

    /// <inheritdoc cref="CommandEnvironment.HideInput"/>
    public static Action? HideInput()
    {
        // Linux's struct termios has 15 words. The fourth is c_lflag, with the bit ECHO (termios(3)).
        const int LocalModes = 3, Echo = 8, ApplyNow = 0;
        var original = new int[32];
        if (GetTerminalSettings(Input, ref original[0]) != 0)
        {
            return null;
        }

        int[] withoutEcho = [.. original];
        withoutEcho[LocalModes] &= ~Echo;
        _ = SetTerminalSettings(Input, ApplyNow, ref withoutEcho[0]);
        return () => _ = SetTerminalSettings(Input, ApplyNow, ref original[0]);
    }

    [DllImport("libc", EntryPoint = "tcgetattr")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetTerminalSettings(int descriptor, ref int settings);

    [DllImport("libc", EntryPoint = "tcsetattr")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetTerminalSettings(int descriptor, int when, ref int settings);

    [DllImport("libc", EntryPoint = "isatty")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int IsATty(int descriptor);

    [DllImport("libc", EntryPoint = "poll")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Poll(ref PollRequest requests, nuint count, int timeout);

    [DllImport("libc", EntryPoint = "ioctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Ioctl(int descriptor, nuint request, ref WindowSize size);

    [StructLayout(LayoutKind.Sequential)]
    private struct PollRequest
    {
        public int Descriptor;
        public short Events;
        public short ReturnedEvents;
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct WindowSize
    {
        public ushort Rows;
        public ushort Columns;
        public ushort PixelsAcross;
        public ushort PixelsDown;
    }
}
