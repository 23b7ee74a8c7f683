using System.Runtime.InteropServices;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Local;

/// <summary>Locates the <c>paxos-node</c> executable for a local cluster.</summary>
internal static class NodeProgram
{
    /// <summary>The environment variable that replaces <c>--node-binary</c>.</summary>
    public const string Variable = "PAXOS_NODE_BINARY";

    /// <summary>Finds the given program, or the one beside paxosctl, or the one in the folder next to paxosctl's.</summary>
    /// <exception cref="CommandFailure">Usage: there is no such program, or it is for another processor.</exception>
    public static string Find(string? given, CommandEnvironment environment)
    {
        var program = Locate(given ?? environment.ReadVariable(Variable));
        return ReadArchitecture(program) is { } built && built != RuntimeInformation.ProcessArchitecture
            ? throw CommandFailure.Usage($"'{program}' is built for {PlatformName(built)}, and this machine is "
                + $"{PlatformName(RuntimeInformation.ProcessArchitecture)}. Nothing was started. Install the package for this machine.")
            : program;
    }

    private static string PlatformName(Architecture architecture) => $"linux-{architecture}".ToLowerInvariant();

    // An ELF header names the processor at offset 18 (elf(5)). A script names none.
    private static Architecture? ReadArchitecture(string program)
    {
        using var file = new BinaryReader(File.OpenRead(program));
        return file.ReadBytes(20) switch
        {
            [0x7F, (byte)'E', (byte)'L', (byte)'F', .., 62, 0] => Architecture.X64,
            [0x7F, (byte)'E', (byte)'L', (byte)'F', .., 183, 0] => Architecture.Arm64,
            _ => null,
        };
    }

    private static string Locate(string? named)
    {
        if (!string.IsNullOrEmpty(named))
        {
            return File.Exists(named)
                ? Path.GetFullPath(named)
                : throw CommandFailure.Usage($"The node's program must be an existing file. It is '{named}'.");
        }

        string[] places =
        [
            Path.Combine(AppContext.BaseDirectory, "paxos-node"),
            Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "..", "paxos-node", "paxos-node")),
        ];
        return places.FirstOrDefault(File.Exists)
            ?? throw CommandFailure.Usage(
                $"paxos-node was not found at {string.Join(" or ", places)}; specify it with --node-binary or {Variable}.");
    }
}
