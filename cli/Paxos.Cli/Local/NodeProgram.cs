using System.Runtime.InteropServices;
using Paxos.Administration.Failures;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Local;

/// <summary>Locates the <c>paxos-node</c> executable for a local cluster.</summary>
internal static class NodeProgram
{
    /// <summary>The environment variable that replaces <c>--node-binary</c>.</summary>
    public const string Variable = "PAXOS_NODE_BINARY";

    /// <summary>Finds the given program, or the one beside paxosctl, or the one in the folder next to paxosctl's.</summary>
    /// <exception cref="CommandFailure">Usage: there is no such program, or it is for another processor.</exception>
    public static string Find(string? explicitPath, CommandEnvironment environment)
    {
        var program = Locate(explicitPath ?? environment.ReadVariable(Variable));
        return ReadArchitecture(program) is { } builtFor && builtFor != RuntimeInformation.ProcessArchitecture
            ? throw CommandFailure.Usage($"'{program}' is built for {PlatformName(builtFor)}, and this machine is "
                + $"{PlatformName(RuntimeInformation.ProcessArchitecture)}. Nothing was started. Install the package for this machine.")
            : program;
    }

    private static string PlatformName(Architecture architecture) => $"linux-{architecture}".ToLowerInvariant();

    // An ELF header has the CPU architecture at offset 18 (elf(5)). Returns null for other files, such as scripts.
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

    private static string Locate(string? explicitPath)
    {
        if (!string.IsNullOrEmpty(explicitPath))
        {
            return File.Exists(explicitPath)
                ? Path.GetFullPath(explicitPath)
                : throw CommandFailure.Usage($"The node's program must be an existing file. It is '{explicitPath}'.");
        }

        string[] candidates =
        [
            Path.Combine(AppContext.BaseDirectory, "paxos-node"),
            Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "..", "paxos-node", "paxos-node")),
        ];
        return candidates.FirstOrDefault(File.Exists)
            ?? throw CommandFailure.Usage(
                $"paxos-node was not found at {string.Join(" or ", candidates)}; specify it with --node-binary or {Variable}.");
    }
}
