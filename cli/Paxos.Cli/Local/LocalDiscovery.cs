using System.Net.NetworkInformation;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Local;

/// <summary>
/// Finds a running local cluster and its TLS files. It looks in the default folder, and next to the paxosctl script of a source checkout,
/// which may be invoked from another directory.
/// </summary>
internal sealed class LocalDiscovery(CommandEnvironment environment) : ILocalDiscovery
{
    public bool IsRunning => NodeProcessFinder.IsAnyRunning();

    public bool IsListening(int port)
    {
        try
        {
            return IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(listener => listener.Port == port);
        }
        catch (NetworkInformationException)
        {
            // A sandbox may hide /proc/net.
            return false;
        }
    }

    public ConnectionFiles? FindFiles(IReadOnlyList<Endpoint> endpoints)
    {
        if (!endpoints.All(endpoint => endpoint.IsLoopback && LocalLayout.Combined.Any(node => node.ClientPort == endpoint.Port)))
        {
            return null;
        }

        var besideProgram = Path.Combine(Path.GetDirectoryName(environment.ProgramPath) ?? "", DefaultDirectory.InWorkingFolder);
        foreach (var root in new[] { DefaultDirectory.Choose(environment.ReadVariable), besideProgram })
        {
            // Use these certificates only while that cluster runs; otherwise its ports may belong to another server.
            if (new LocalDirectory(root, []) is var directory && File.Exists(directory.TlsMarker)
                && LocalLayout.FindIn(root).Any(node => new NodeProcesses("", directory).Find(node) is not null))
            {
                // The CA, and the root user's certificate and key.
                return directory.Tls?.FilesOfRoot;
            }
        }

        return null;
    }
}
