using System.Net;
using Paxos.Consensus.Reports;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.ClientApi.Http;
using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>The pages for load balancers, probes and collectors on the client port.</summary>
public sealed class ClientPortPagesTests
{
    [Theory]
    [InlineData("/health", """{"health":"true","reason":""}""")]
    [InlineData("/health?serializable=true", """{"health":"true","reason":""}""")]
    [InlineData("/version", """{"etcdserver":"3.7.1","etcdcluster":"3.7.0","storage":"3.6.0"}""")]
    [InlineData("/livez", "ok\n")]
    [InlineData("/readyz", "ok\n")]
    [InlineData("/livez?verbose", "[+]serializable_read ok\nok\n")]
    [InlineData("/readyz?verbose&exclude=data_corruption", "[+]serializable_read ok\n[+]linearizable_read ok\n[+]non_learner ok\nok\n")]
    [InlineData("/readyz/linearizable_read", "ok\n")]
    public async Task A_healthy_node_responds_as_etcd(string path, string answer)
    {
        await using var port = await StartAsync(StatusSamples.Ready);
        using var http = JsonGatewayTests.Client(port);

        Assert.Equal(answer, await http.GetStringAsync(path));
    }

    [Theory]
    [InlineData("/health", HttpStatusCode.ServiceUnavailable, """{"health":"false","reason":"ALARM NOSPACE"}""")]
    [InlineData("/health?exclude=NOSPACE", HttpStatusCode.OK, """{"health":"true","reason":""}""")]
    [InlineData("/livez", HttpStatusCode.OK, "ok\n")]
    [InlineData("/readyz", HttpStatusCode.OK, "ok\n")]
    public async Task A_full_store_is_unhealthy_and_alive(string path, HttpStatusCode status, string answer)
    {
        await using var port = await StartAsync(StatusSamples.Ready);
        using var http = JsonGatewayTests.Client(port);
        var full = new AlarmRequest { Action = AlarmRequest.Types.AlarmAction.Activate, Alarm = AlarmType.Nospace };
        await port.PutAsync("just before", "");
        await port.Maintenance.AlarmAsync(full);

        using var got = await http.GetAsync(path);

        Assert.Equal(status, got.StatusCode);
        Assert.Equal(answer, await got.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("Blank", "None", "Serves", "/livez /health /health?serializable=true /readyz/writable")]
    [InlineData("NoSpace", "None", "Serves", "/livez /health /health?serializable=true /readyz/writable")]
    [InlineData("DiskStalled", "None", "ReadsOnly", "/livez /health /health?serializable=true /readyz")]
    [InlineData("NotServing", "Writes", "ReadsOnly", "/livez /health?serializable=true")]
    [InlineData("NotServing", "Writes", "ReadsOnly", "/livez /health?serializable=true /readyz", true)]
    [InlineData("NoLeader", "LinearizableReads", "DoesNotServe", "/livez /health?serializable=true")]
    [InlineData("CatchingUp", "All", "DoesNotServe", "/livez")]
    public async Task The_assessment_decides_which_probes_pass(
        string condition, string failure, string state, string expected, bool isLast = false)
    {
        await using var port = await StartAsync(
            new(Enum.Parse<NodeCondition>(condition), "secret", new(Enum.Parse<ClusterHealthState>(state), 0, "secret"))
            {
                Failure = Enum.Parse<CallFailure>(failure),
                CommitsFail = state != "Serves",
                HasBetterClient = !isLast,
            });
        using var http = JsonGatewayTests.Client(port);
        await port.PutAsync("not blank", "");

        foreach (var path in "/livez /health /health?serializable=true /readyz /readyz/writable".Split(' '))
        {
            using var response = await http.GetAsync(path);
            Assert.Equal((path, expected.Split(' ').Contains(path)), (path, response.IsSuccessStatusCode));
            Assert.DoesNotContain("secret", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task An_unknown_check_returns_the_known_ones()
    {
        await using var port = await StartAsync(StatusSamples.Ready);
        using var http = JsonGatewayTests.Client(port);

        using var answer = await http.GetAsync("/livez/leader");

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Equal("There is no check 'leader'. There are serializable_read.\n", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Metrics_are_those_of_the_web_port()
    {
        await using var port = await StartAsync(StatusSamples.Ready);
        using var http = JsonGatewayTests.Client(port);

        Assert.Contains("paxos_node_", await http.GetStringAsync("/metrics"), StringComparison.Ordinal);
    }

    private static async Task<EtcdPort> StartAsync(Assessment assessment)
    {
        var port = await EtcdPort.StartAsync();
        port.Reports.Current = port.Reports.Current with { Assessment = assessment, ReportedAt = DateTimeOffset.UtcNow };
        return port;
    }
}
