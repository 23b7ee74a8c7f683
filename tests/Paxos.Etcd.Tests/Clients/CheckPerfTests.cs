using System.Diagnostics;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Clients;

/// <summary>etcdctl's own measurement of a cluster: a minute of writes.</summary>
public sealed class CheckPerfTests
{
    // Its result depends on the machine. The test only requires that there is one, which there is not if writes fail.
    [LongFact]
    public async Task A_cluster_is_measured_to_the_end()
    {
        await using var server = await PaxosServer.StartAsync(processes: 3);
        string[] arguments = ["--endpoints", string.Join(',', server.Endpoints), "check", "perf"];
        using var check = Process.Start(new ProcessStartInfo(EtcdPrograms.Client, arguments) { RedirectStandardOutput = true })!;

        var output = await check.StandardOutput.ReadToEndAsync().WaitAsync(TimeLimits.Procedure);

        Assert.Matches("Throughput is [0-9]+ writes/s\n", output);
        Assert.Matches("Slowest request took ", output);
    }
}
