using Paxos.Processes;
using Paxos.Processes.Gray;

namespace Paxos.Bench.Systems;

/// <summary>Starts a system by its name, with each process in a network namespace.</summary>
internal static class IsolatedStart
{
    public static async Task RunAsync(IsolatedCluster cluster, string system, BenchArguments arguments) => await (system == "etcd"
        ? cluster.StartEtcdAsync(arguments.Etcd ?? EtcdPrograms.Server)
        : cluster.StartAsync(await SystemStart.FindProgramAsync(system, arguments), isCombined: !SystemStart.IsApart(system, arguments)));
}
