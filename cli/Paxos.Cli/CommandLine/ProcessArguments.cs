namespace Paxos.Cli.CommandLine;

/// <summary>
/// The command line as raw bytes from the kernel. .NET replaces bytes that are not UTF-8, so that two keys could become one, and hides the
/// name that the program was called by.
/// </summary>
/// <param name="Arguments">The arguments without the program, encoded by <see cref="ByteText"/>.</param>
internal sealed record ProcessArguments(string ProgramPath, IReadOnlyList<string> Arguments)
{
    private const string CommandLine = "/proc/self/cmdline";

    /// <param name="arguments">The arguments as .NET has them.</param>
    public static ProcessArguments FromCommandLine(string[] arguments) => File.Exists(CommandLine)
        ? FromCommandLine(File.ReadAllBytes(CommandLine), arguments.Length)
        : new ProcessArguments(Environment.ProcessPath ?? "", arguments);

    /// <summary>
    /// Parses <c>/proc/self/cmdline</c>, in which a zero byte ends each argument and the runtime's host may precede the program.
    /// </summary>
    /// <param name="count">The number of arguments without the program.</param>
    public static ProcessArguments FromCommandLine(ReadOnlySpan<byte> commandLine, int count)
    {
        var words = new List<string>();
        foreach (var word in (commandLine is [.. var trimmed, 0] ? trimmed : commandLine).Split((byte)0))
        {
            words.Add(ByteText.Decode(commandLine[word]));
        }

        return new ProcessArguments(words[0], words[^count..]);
    }
}
