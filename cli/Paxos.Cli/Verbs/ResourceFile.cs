using System.CommandLine;
using Paxos.Cli.Failures;
using Paxos.Operator.Api.Reading;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Validation;
using Paxos.Swarm;

namespace Paxos.Cli.Verbs;

/// <summary>Reads a PaxosCluster from a file and makes a stack of it. Errors end the command, and warnings go to standard error.</summary>
internal static class ResourceFile
{
    private const string StandardInput = "-";

    public static Option<string> Option() => new("--file", "-f")
    {
        Description = "A PaxosCluster as YAML; - reads standard input.",
        HelpName = "FILE",
        Required = true,
    };

    /// <summary>Reads and checks a file; <c>-</c> is standard input.</summary>
    public static async Task<PaxosCluster> ReadAsync(CommandContext context, string file, CancellationToken cancellationToken)
    {
        var name = NameOf(file);
        var reading = ClusterReader.ReadFile((await ReadBytesAsync(context, file, cancellationToken)).Span);
        WriteWarnings(context, name, reading.Warnings);
        return reading.Cluster ?? throw CreateFailure(name, [.. reading.Errors]);
    }

    public static StackPlan GenerateStack(CommandContext context, string file, PaxosCluster cluster)
    {
        var name = NameOf(file);
        var stack = StackGenerator.Generate(cluster);
        WriteWarnings(context, name, stack.Findings.Where(finding => finding.Severity == Severity.Warning));
        return stack.Services.Count > 0
            ? stack
            : throw CreateFailure(name, [.. stack.Findings.Where(finding => finding.Severity == Severity.Error)]);
    }

    /// <summary>Writes a new file and then replaces the old one, so that no reader sees half of it.</summary>
    public static async Task WriteAsync(string path, string text, CancellationToken cancellationToken)
    {
        var unfinished = $"{path}.unfinished";
        try
        {
            await File.WriteAllTextAsync(unfinished, text, cancellationToken);
            File.Move(unfinished, path, overwrite: true);
        }
        catch (Exception)
        {
            // An incomplete file would keep a full disk full.
            File.Delete(unfinished);
            throw;
        }
    }

    private static string NameOf(string file) => file == StandardInput ? "standard input" : file;

    private static async Task<ReadOnlyMemory<byte>> ReadBytesAsync(CommandContext context, string file, CancellationToken cancellationToken)
    {
        await using var opened = file == StandardInput ? null : File.OpenRead(file);

        // One byte more than allowed is enough to report that the file is too long.
        var buffer = new byte[ClusterReader.BytesMax + 1];
        var length = await (opened ?? context.Environment.Input)
            .ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        return buffer.AsMemory(0, length);
    }

    private static void WriteWarnings(CommandContext context, string name, IEnumerable<Finding> warnings)
    {
        foreach (var warning in warnings)
        {
            context.WriteWarning($"{name}: warning: {warning}");
        }
    }

    private static CommandFailure CreateFailure(string name, IReadOnlyList<Finding> errors) => CommandFailure.Usage(
        errors.Count == 1
            ? $"{name}: {errors[0]}"
            : $"{name} has {errors.Count} mistakes:{string.Concat(errors.Select(error => $"\n  {error}"))}");
}
