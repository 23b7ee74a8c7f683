using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;

namespace Paxos.Operator.EndToEnd.Tests;

public sealed class ReportTests : ExclusiveHostsTests
{
    // These hosts enforce no network policy, so a firewall keeps the control plane from the web port as one would.
    [LocalFact(isLong: true)]
    public async Task A_report_has_the_status_of_nodes_that_the_API_server_cannot_reach()
    {
        string[] rule = ["OUTPUT", "--protocol", "tcp", "--dport", "8000", "--jump", "DROP"];
        var bundle = Path.Combine(Hosts.Folder, "report.tar.gz");
        await Orders.StartAsync(Hosts, "Combined");
        await Shell.RunAsync("iptables", ["--insert", .. rule]);

        var (code, text) = await Hosts.TryPluginAsync("report", "orders", "-o", bundle);
        await Shell.RunAsync("iptables", ["--delete", .. rule]);

        Assert.True(code == 0, text);
        var (_, status) = await Shell.TryAsync("tar", "-xOf", bundle, "--wildcards", "*/pods/orders-acceptor2-0/status.json");
        var (_, manifest) = await Shell.TryAsync("tar", "-xOf", bundle, "--wildcards", "*/manifest.json");
        Assert.True(status.Contains("\"acceptor2\"", StringComparison.Ordinal), $"{text}\n{manifest}");
    }
}
