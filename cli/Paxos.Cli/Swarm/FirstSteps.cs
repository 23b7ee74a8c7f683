using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;
using Paxos.Administration.Tls;
using Paxos.Cli.Commands;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Swarm;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Cli.Swarm;

/// <summary>Tells the owner of a stack that has just been deployed where its credentials are, and which commands to try.</summary>
/// <param name="cluster">With its defaults filled in.</param>
internal sealed class FirstSteps(CommandContext context, PaxosCluster cluster, StackAccess access, SwarmHosts hosts)
{
    private string Name => cluster.Metadata.Name;

    public string Describe(IReadOnlyList<StackService> services) => string.Join('\n', [
        .. cluster.Spec.Tls.IsEnabled ? DescribeLogins(services, access.OpenFolder()) : [],
        DescribeCalls([.. services.Where(service => service.Ports.ContainsKey(NodeImage.ClientPort))]),
        $"  {ShellCommands.Program} swarm status --stack {Name}",
        $"  docker stack rm {Name}            # the data stays in volumes",
    ]);

    private static string Quote(string path) => ShellWord.Quote(new[] { path, Path.GetRelativePath(".", path) }.MinBy(one => one.Length)!);

    private IEnumerable<string> DescribeLogins(IReadOnlyList<StackService> services, TlsFolder folder)
    {
        // A replica has its source's users.
        if (cluster.Spec.ReplicaOf is null && StackUsers.ListPasswordFiles(cluster.Spec.Auth, folder.Root)
            .FirstOrDefault(it => it.User == AuthSpec.DefaultUser) is (not null, var file))
        {
            yield return $"Applications log in as {AuthSpec.DefaultUser} with the password in {Quote(file)}, "
                + $"and trust {Quote(folder.ClientsAuthority.TrustFile)}.";
        }

        if (services.Any(service => service.Ports.ContainsKey(NodeImage.WebPort) && !service.HasPublicPages))
        {
            yield return $"The web UI asks for the user paxos and the password in {Quote(folder.WebPasswordFile)}.";
        }
    }

    private string DescribeCalls(IReadOnlyList<StackService> clients)
    {
        if (clients.Count == 0)
        {
            return $"Try:\n  {ShellCommands.Program} --endpoints {Endpoint.StackScheme}{Name} nodes";
        }

        var client = clients.FirstOrDefault(service => service.Task.Host == hosts.LocalId) ?? clients[0];
        var port = client.Ports[NodeImage.ClientPort];
        var known = new KnownStacks(context.Environment.ReadVariable).ListFolders([new("localhost", port)]);
        return client.Tls == TlsStage.Off || (client.Task.Host == hosts.LocalId && known.Contains(access.OpenFolder().Root))
            ? ShellCommands.FirstSteps(port)
            : $"Try:\n  {ShellCommands.Program} --endpoints {new Endpoint(hosts.AddressOf(client.Task.Host), port)} "
                + $"--tls-folder {Quote(access.OpenFolder().Root)} put colour blue";
    }
}
