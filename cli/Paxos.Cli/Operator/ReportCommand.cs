using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Kubernetes;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Operator;

/// <summary><c>operator report NAME</c> writes a support archive.</summary>
internal static class ReportCommand
{
    public const string Extension = ".tar.gz";

    /// <summary>The default request timeout. It is long, because the API server may be slow to return a pod's log.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    public static Command Create(CommandBinder binder)
    {
        var arguments = new ClusterArguments();
        var file = new Option<string?>("--output-file", "-o")
        {
            Description = $"The archive, whose name ends in {Extension}. [default: paxos-report-NAMESPACE-NAME-TIME{Extension}]",
            HelpName = $"FILE{Extension}",
        };
        var command = arguments.CreateCommand(
            "report",
            "Collects a support archive with the resource, its objects, events, node status and logs. Omits Secrets and redacts "
                + "credentials.",
            file);
        return binder.Bind(command, (parsed, context, cancellationToken) => RunAsync(
            context,
            arguments.Target(parsed, context.Environment),
            arguments.Name(parsed),
            parsed.GetValue(file),
            cancellationToken));
    }

    private static async Task RunAsync(
        CommandContext context, ApiTarget target, string name, string? file, CancellationToken cancellationToken)
    {
        var now = context.Environment.Time.GetUtcNow();
        var path = file ?? $"paxos-report-{target.Namespace}-{name}-{now:yyyyMMdd'T'HHmmss'Z'}{Extension}";
        if (!path.EndsWith(Extension, StringComparison.Ordinal) || Path.GetFileName(path) == Extension)
        {
            throw CommandFailure.Usage($"--output-file must be a name that ends in {Extension}. It is '{path}'.");
        }

        using var api = new ClusterApi(target, context.TimeoutOr(Timeout));
        var findings = await ClusterFindings.ReadAsync(api, name, context.Environment.Time, cancellationToken);
        var progress = new ProgressLine(context.Environment);
        await using var archive = new ReportArchive(path, now);
        var manifestFields = await new ReportCollector(api, archive, progress, name).CollectAsync(findings, cancellationToken);
        await archive.FinishAsync(manifestFields, cancellationToken);
        progress.End();
        PrintSummary(context, path, archive);
    }

    private static void PrintSummary(CommandContext context, string path, ReportArchive archive) => context.Printer.Print(
        new JsonObject { ["file"] = path, ["files"] = archive.Files, ["couldNotBeRead"] = archive.Missing },
        output =>
        {
            output.WriteLine($"Wrote {path} with {archive.Files} files. Its manifest.json lists what was redacted and what could not be "
                + $"read ({archive.Missing}). Review the archive before you share it.");
        });
}
