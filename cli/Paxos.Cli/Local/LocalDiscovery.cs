using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Security;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Local;

/// <summary>Looks for a local cluster in the default folder, and beside the script of a checkout that is called from elsewhere.</summary>
internal sealed class LocalDiscovery(CommandEnvironment environment) : ILocalDiscovery
{
    public bool IsRunning => NodeProcessFinder.IsAnyRunning();

    public ConnectionFiles? FindFiles(IReadOnlyList<Endpoint> endpoints)
    {
        if (!endpoints.All(endpoint => endpoint.IsLoopback && LocalLayout.Combined.Any(node => node.ClientPort == endpoint.Port)))
        {
            return null;
        }

        var besideProgram = Path.Combine(Path.GetDirectoryName(environment.ProgramPath) ?? "", DefaultDirectory.InWorkingFolder);
        foreach (var root in new[] { DefaultDirectory.Choose(environment.ReadVariable), besideProgram })
        {
            // While that cluster is stopped, its ports may be another's.
            if (new LocalDirectory(root, []) is var directory && File.Exists(directory.TlsMarker)
                && LocalLayout.FindIn(root).Any(node => new NodeProcesses("", directory).Find(node) is not null))
            {
                return directory.Tls?.FilesOfRoot;
            }
        }

        return null;
    }
}
