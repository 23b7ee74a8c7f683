using Paxos.Cli.Commands;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Swarm;

namespace Paxos.Cli.Swarm;

/// <summary>
/// Helpers of the <c>paxosctl swarm</c> commands: converts a PaxosCluster file into the desired Docker Swarm services (the stack), and
/// saves a generated Compose file.
/// </summary>
internal static class StackFile
{
    /// <summary>Generates the stack. Unsupported fields fail the command, and warnings go to standard error.</summary>
    public static StackPlan Generate(CommandContext context, string file, PaxosCluster cluster)
    {
        var stack = StackGenerator.Generate(cluster);
        ResourceFile.WriteWarnings(context, file, stack.Findings.Where(finding => finding.Severity == Severity.Warning));
        return stack.Services.Count > 0
            ? stack
            : throw ResourceFile.CreateFailure(file, [.. stack.Findings.Where(finding => finding.Severity == Severity.Error)]);
    }

    /// <summary>Writes a new file and then replaces the old one, so that no reader sees half of it.</summary>
    public static async Task WriteAsync(string path, string text, CancellationToken cancellationToken)
    {
        var temporaryPath = $"{path}.unfinished";
        try
        {
            await File.WriteAllTextAsync(temporaryPath, text, cancellationToken);
            File.Move(temporaryPath, path, overwrite: true);
        }
        catch (Exception)
        {
            // Delete the partial file to free its space, in case the disk is full.
            File.Delete(temporaryPath);
            throw;
        }
    }
}
