using Paxos.Administration.Failures;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Cli.Commands;

/// <summary>Reads a PaxosCluster from a file. Errors end the command, and warnings go to standard error.</summary>
internal static class ResourceFile
{
    private const string StandardInput = "-";

    /// <summary>Reads and checks a file; <c>-</c> is standard input.</summary>
    public static async Task<PaxosCluster> ReadAsync(CommandContext context, string file, CancellationToken cancellationToken)
    {
        var parseResult = ClusterReader.ReadFile((await ReadBytesAsync(context, file, cancellationToken)).Span);
        WriteWarnings(context, file, parseResult.Warnings);
        return parseResult.Cluster ?? throw CreateFailure(file, [.. parseResult.Errors]);
    }

    public static void WriteWarnings(CommandContext context, string file, IEnumerable<Finding> warnings)
    {
        foreach (var warning in warnings)
        {
            context.WriteWarning($"{NameOf(file)}: warning: {warning}");
        }
    }

    public static CommandFailure CreateFailure(string file, IReadOnlyList<Finding> errors) => CommandFailure.Usage(
        errors.Count == 1
            ? $"{NameOf(file)}: {errors[0]}"
            : $"{NameOf(file)} has {errors.Count} errors:{string.Concat(errors.Select(error => $"\n  {error}"))}");

    private static string NameOf(string file) => file == StandardInput ? "standard input" : file;

    private static async Task<ReadOnlyMemory<byte>> ReadBytesAsync(CommandContext context, string file, CancellationToken cancellationToken)
    {
        await using var fileStream = file == StandardInput ? null : File.OpenRead(file);

        // One byte more than allowed is enough to report that the file is too long.
        var buffer = new byte[ClusterReader.BytesMax + 1];
        var length = await (fileStream ?? context.Environment.Input)
            .ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        return buffer.AsMemory(0, length);
    }
}
