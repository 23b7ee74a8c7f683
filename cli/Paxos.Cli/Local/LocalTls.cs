using Paxos.Administration.Reporting;
using Paxos.Administration.Tls;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Local;

/// <summary>Prepares the certificates for <c>local up --tls</c>.</summary>
internal static class LocalTls
{
    /// <summary>Issues missing certificates, renews expiring ones, and records for later commands whether TLS is on.</summary>
    public static void Prepare(LocalDirectory directory, IReadOnlyList<LocalNode> layout, bool usesTls)
    {
        if (!usesTls)
        {
            File.Delete(directory.TlsMarker);
            return;
        }

        var folder = new TlsFolder(directory.TlsRoot, TimeProvider.System);
        folder.Ensure(new(TlsFolder.DefaultCluster, [.. layout.Select(node => (node.Name, node.Roles.Split(',')))], [], []));
        folder.Renew([.. folder.Pairs.Where(folder.NeedsRenewal)], TlsFolder.DefaultLifetime);
        File.WriteAllText(directory.TlsMarker, "");
    }

    /// <summary>The hints that are printed after a start.</summary>
    /// <param name="isFound">Whether paxosctl finds the folder without options.</param>
    public static string FirstSteps(TlsFolder folder, LocalNode firstNode, bool isFound)
    {
        var options = folder.FilesOfRoot.ToOptions();
        var program = ShellCommands.Program + (isFound ? "" : options);
        return $"""
            Every port speaks TLS. Until authentication is enabled, anybody on this machine may read and write. To enable it:
              {program} user add root && {program} auth enable
            Pages: {firstNode.PageOf(usesTls: true)}, user paxos, password {folder.WebPassword}
            A browser warns of their certificate, because it does not know the CA in {ShellWord.Quote(folder.ClientsAuthority.TrustFile)}.
            Try:
              {program} put colour blue
              {program} nodes
              etcdctl --endpoints https://localhost:6001{options} get colour
            """;
    }
}
