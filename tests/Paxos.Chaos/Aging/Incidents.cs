using System.Diagnostics;
using Paxos.Administration.Tls;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Chaos.Aging;

/// <summary>What happens to an aging cluster. Each node has its own fate, so that a process and a data folder both get old.</summary>
internal sealed class Incidents(ProcessCluster cluster)
{
    /// <summary>Keeps its process and its disk.</summary>
    public ClusterNode Survivor => cluster.Nodes[2];

    /// <summary>How long the latest start after a kill took to open the data folder and respond.</summary>
    public TimeSpan LastStart { get; private set; }

    /// <summary>They come in turn.</summary>
    public IReadOnlyList<(string Name, Func<Task> Happen)> All =>
    [
        ("a kill of the leader", () => KillAsync(leader: Killed)),
        ("renewed certificates", RenewCertificatesAsync),
        ("a user who comes and goes", AddAndDeleteUserAsync),
        ("a kill of a follower", () => KillAsync(leader: Survivor)),
        ("a lost disk", ReplaceDiskAsync),
        ("nothing", () => Task.CompletedTask),
    ];

    private static DateTime Deadline => DateTime.UtcNow + ProcessCluster.Timeout;

    private ClusterNode Killed => cluster.Nodes[0];

    private ClusterNode Emptied => cluster.Nodes[1];

    private async Task KillAsync(ClusterNode leader)
    {
        await MoveLeaderAsync(leader);
        await Killed.KillAsync();
        var clock = Stopwatch.StartNew();
        Killed.Start();

        // Readiness is not timed, because it comes in steps: the others double their pauses between attempts to connect.
        await cluster.UntilAsync($"{Killed.Name} has opened its data", async () => await Killed.LookAsync() is not null);
        LastStart = clock.Elapsed;
        await cluster.UntilReadyAsync(Killed);
    }

    private async Task MoveLeaderAsync(ClusterNode target)
    {
        var leader = await cluster.LeaderAsync();
        using var client = cluster.Clients[cluster.Nodes.ToList().IndexOf(leader)].Another(ProcessCluster.Timeout);
        var members = await new Cluster.ClusterClient(client.Channel).MemberListAsync(new(), deadline: Deadline);
        var id = members.Members.Single(member => member.Name == target.Name).ID;
        await new Maintenance.MaintenanceClient(client.Channel).MoveLeaderAsync(new() { TargetID = id }, deadline: Deadline);
    }

    private async Task ReplaceDiskAsync()
    {
        var epoch = (await cluster.LookAsync(Survivor)).Epoch;
        await Emptied.StartBlankAsync();
        await cluster.UntilAsync(
            $"the empty disk of {Emptied.Name} votes",
            async () => await Emptied.LookAsync() is { DiskState: "Active" } facts && facts.Epoch > epoch);
        var leader = await cluster.LeaderAsync();
        await cluster.UntilAsync("the replacement is complete", async () => await leader.LookAsync() is { ChangesAcceptors: false });
    }

    private async Task RenewCertificatesAsync()
    {
        var before = await Task.WhenAll(cluster.Nodes.Select(cluster.LookAsync));
        cluster.Tls!.Files.Renew(cluster.Tls.Files.Pairs, TlsFolder.DefaultLifetime);
        foreach (var (node, old) in cluster.Nodes.Zip(before))
        {
            await cluster.UntilAsync(
                $"{node.Name} has loaded its new certificates",
                async () => await node.LookAsync() is { } now && HasChanged(old, now, "server") && HasChanged(old, now, "peer"));
        }

        static bool HasChanged(NodeFacts old, NodeFacts now, string pair) => old.FingerprintsOf(pair).Own != now.FingerprintsOf(pair).Own;
    }

    private async Task AddAndDeleteUserAsync()
    {
        const int Logins = 20;
        var name = $"user-{Guid.NewGuid():N}";
        using var client = cluster.Clients[2].Another(ProcessCluster.Timeout);
        var auth = new Auth.AuthClient(client.Channel);
        await auth.UserAddAsync(new() { Name = name, Password = name }, deadline: Deadline);
        for (var login = 0; login < Logins; login++)
        {
            await auth.AuthenticateAsync(new() { Name = name, Password = name }, deadline: Deadline);
        }

        await auth.UserDeleteAsync(new() { Name = name }, deadline: Deadline);
    }
}
