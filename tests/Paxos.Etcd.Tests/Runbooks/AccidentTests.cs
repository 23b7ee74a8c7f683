using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using dotnet_etcd;
using Grpc.Core;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;
using static Paxos.Etcd.Tests.Servers.MemberSet;

namespace Paxos.Etcd.Tests.Runbooks;

/// <summary>Ordinary accidents of members in etcd's place.</summary>
public sealed class AccidentTests : IDisposable
{
    private readonly MemberSet members = new();

    public void Dispose() => members.Dispose();

    [Fact]
    public async Task A_first_member_that_has_lost_its_folder_does_not_serve_and_joins_as_it_says()
    {
        await members.ServeAsync(All, members.InitialCluster(All));
        await members.EtcdctlAsync(0, "put", "colour", "green");
        await members.EmptyAsync(0);

        // The second start finds the folder of the first.
        for (var start = 0; start < 2; start++)
        {
            await members.KillAsync(0);
            members.Start(0, members.InitialCluster(0));
            await members.UntilLogAsync(0, "has formed a cluster of its own");
            Assert.Equal(503, (await members.ReadAsync(0, "/readyz")).Status);
            Assert.NotEqual(0, (await members.TryEtcdctlAsync(0, "--command-timeout=1s", "put", "colour", "lost")).ExitCode);
        }

        var advice = Regex.Matches(members.LogOf(0), "start with ([^;]+);")[^1].Groups[1].Value.Split(' ');
        await members.EmptyAsync(0);
        await members.ServeAsync([0], advice);
        Assert.Equal("green", await members.GetAsync(0, "colour"));
    }

    [Fact]
    public async Task Etcd_refuses_the_folder_and_no_advice_destroys_data_if_it_has_run_there()
    {
        await members.ServeAsync([0]);
        await members.EtcdctlAsync(0, "put", "colour", "green");
        await members.KillAsync(0);

        var etcd = await NodeRun.ToEndAsync(
            EtcdPrograms.Server,
            $"--data-dir={members.DataOf(0)}",
            $"--listen-peer-urls={members.PeerUrl(0)}",
            $"--listen-client-urls=http://{members.Endpoint(0)}",
            $"--advertise-client-urls=http://{members.Endpoint(0)}");

        Assert.Contains("not a directory", etcd.Output, StringComparison.Ordinal);
        File.Delete($"{members.DataOf(0)}/member/snap");
        Directory.CreateDirectory($"{members.DataOf(0)}/member/wal");
        Assert.Contains("move member/snap and member/wal away", await members.RefusalOfAsync(0), StringComparison.Ordinal);
        Directory.Delete($"{members.DataOf(0)}/member/wal");
        await members.ServeAsync([0]);
        Assert.Equal("green", await members.GetAsync(0, "colour"));
    }

    [LongFact]
    public async Task A_dead_member_keeps_its_urls_when_the_others_restart()
    {
        await members.ServeAsync(All, members.InitialCluster(All));
        var before = await members.EtcdctlAsync(0, "member", "list");
        var file = $"{members.DataOf(0)}/member/member-urls.json";
        bool IsSaved() => File.Exists(file) && File.ReadAllText(file).Contains(members.Endpoint(2), StringComparison.Ordinal);
        await Wait.UntilAsync("the members are saved", () => IsSaved() && File.Exists($"{members.DataOf(1)}/member/members.txt"));

        await members.KillAsync(All);
        await members.ServeAsync([0, 1]);

        Assert.Equal(before, await members.EtcdctlAsync(0, "member", "list"));
        Assert.NotEqual(0, (await members.TryEtcdctlAsync(0, "--command-timeout=1s", "endpoint", "health", "--cluster")).ExitCode);
        var again = await members.TryEtcdctlAsync(0, "member", "add", "other", $"--peer-urls={members.PeerUrl(2)}");
        Assert.Contains("Peer URLs already exists", again.Error, StringComparison.Ordinal);
    }

    [LongFact]
    public async Task A_cold_start_does_not_wait_for_the_election_timeout()
    {
        // No test waits that long for a member.
        string[] flags = [members.InitialCluster(All), "--election-timeout=60000", "--heartbeat-interval=250"];
        await members.ServeAsync(All, flags);
        await members.EtcdctlAsync(0, "put", "colour", "green");

        await members.KillAsync(All);
        await members.ServeAsync(All, flags);

        Assert.Equal("green", await members.GetAsync(1, "colour"));
    }

    [Fact]
    public async Task Renewals_of_dotnet_etcd_end_as_failures_when_their_node_stops()
    {
        var node = members.Start(0);
        await members.UntilServingAsync(0);
        using var client = new EtcdClient(
            $"http://{members.Endpoint(0)}", configureChannelOptions: options => options.Credentials = ChannelCredentials.Insecure);
        var renewals = new List<Task>();

        // Spread over one interval of renewal, they meet every phase of the stop.
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(80));
        while (renewals.Count < 40 && await pace.WaitForNextTickAsync())
        {
            var lease = await client.LeaseGrantAsync(new() { TTL = 10 });
            renewals.Add(client.LeaseKeepAlive(lease.ID, CancellationToken.None));
        }

        using var signal = Process.Start("kill", [$"{node.ProcessId}"]);
        await Task.WhenAll(renewals).WaitAsync(ProcessCluster.Timeout).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.All(renewals, renewal => Assert.Equal(TaskStatus.Faulted, renewal.Status));
    }

    [Fact]
    public async Task No_path_of_a_client_port_shows_users_or_their_keys_to_anybody_but_root()
    {
        await members.ServeAsync([0]);
        foreach (var command in new[] { "user add root:top", "user grant-role root root", "user add billing:secret", "auth enable" })
        {
            await members.EtcdctlAsync(0, command.Split(' '));
        }

        await members.TryEtcdctlAsync(0, "--user=billing:secret", "put", "/customers/4711", "x");
        var paths = (await members.ReadAsync(0, "/nowhere")).Text.Split('\n').Where(line => line.StartsWith('/')).Append("/debug/vars");

        foreach (var login in new[] { null, Basic("billing:secret"), Basic("root:wrong"), "Basic ?", "paxos1.forged" })
        {
            Assert.Equal(401, (await members.ReadAsync(0, "/logs/stream", login)).Status);
            foreach (var path in paths)
            {
                Assert.DoesNotMatch("billing|/customers", (await members.ReadAsync(0, path, login)).Text);
            }
        }

        Assert.Contains("/customers/4711", (await members.ReadAsync(0, "/logs", Basic("root:top"))).Text, StringComparison.Ordinal);

        static string Basic(string login) => $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(login))}";
    }
}
