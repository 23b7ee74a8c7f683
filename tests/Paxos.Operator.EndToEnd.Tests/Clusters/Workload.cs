using Paxos.Administration.Security;
using Paxos.Processes.Load;
using Paxos.Store;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>The recorded workload on etcd's API, as an application beside the cluster.</summary>
internal sealed class Workload(ClientLoad load, IRoute route) : IAsyncDisposable
{
    // The loss of a leader takes a tenth of it.
    private static readonly TimeSpan GapMax = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns when it writes.</summary>
    /// <param name="tls">Null for plaintext.</param>
    public static Task<Workload> StartAsync(TestCluster cluster, string prefix, ClientTls? tls = null, Sharing sharing = default) =>
        StartAsync(new ServiceRoute(cluster, tls), prefix, sharing);

    /// <summary>The same with nothing but a user's Secret, on real hosts.</summary>
    /// <param name="user">A listed user with a password and the role root.</param>
    /// <param name="key">The Secret's key with the addresses.</param>
    public static async Task<Workload> StartAsUserAsync(
        TestCluster cluster, string prefix, string user, string key = "endpoints", Sharing sharing = default, bool isEtcd = false)
    {
        var route = new SecretRoute(await cluster.SecretAsync($"{cluster.Name}-user-{user}"), key) { IsEtcd = isEtcd };
        await route.LogInAsync();
        return await StartAsync(route, prefix, sharing);
    }

    /// <summary>The same in a cluster that lists no users: at the default user's address, and as root, who alone may compact.</summary>
    public static async Task<Workload> StartAsRootAsync(TestCluster cluster, string prefix)
    {
        var (secret, root) = (await cluster.SecretAsync($"{cluster.Name}-user-app"), await cluster.SecretAsync($"{cluster.Name}-root"));
        (secret["username"], secret["password"]) = (root["username"], root["password"]);
        var route = new SecretRoute(secret, "endpoints");
        await route.LogInAsync();
        return await StartAsync(route, prefix, sharing: default);
    }

    /// <summary>The longest time so far without an acknowledged write.</summary>
    public TimeSpan LongestGap => Audit.LongestGap(load, TimeSpan.Zero, load.Now);

    /// <summary>The calls that got an error or no response.</summary>
    public IEnumerable<string> Failures => load.Recorder.Failures.Select(failure => $"{failure}");

    /// <summary>The acknowledged puts that did not get a higher revision than all that were acknowledged before they began.</summary>
    public IEnumerable<WriteRecord> Regressions
    {
        get
        {
            var puts = load.Recorder.Calls.Where(call => call is { IsAnswered: true, Operation: PutOperation })
                .Select(WriteRecord.FromCall).Where(put => put.IsAcknowledged).ToList();
            return puts.Where(put => puts.Exists(earlier => earlier.AnsweredAt < put.IssuedAt && earlier.Revision >= put.Revision));
        }
    }

    public LockContenders StartContenders(int leaseSeconds) => new(load, route, leaseSeconds);

    public Task UntilWritingAsync() => load.UntilAcknowledgedAsync(10, load.Now);

    /// <summary>Returns the longest time without an acknowledged write, from the start of a change until it writes again.</summary>
    public async Task<TimeSpan> MeasureGapAsync(Func<Task> change)
    {
        var start = load.Now;
        await change();
        await UntilWritingAsync();
        return Audit.LongestGap(load, start, load.Now);
    }

    /// <summary>Ends the load. Writes must never have stopped for long, and the judge must accept the history.</summary>
    /// <returns>What it has done, for the test's output.</returns>
    public async Task<string> FinishAsync()
    {
        await load.UntilReadAsync(1, load.Now);
        var gap = LongestGap;
        await AuditAsync();
        TestRun.AssertTookAtMost(GapMax, gap, $"the longest gap between writes. Failures: {string.Join(", ", load.Recorder.Failures)}");
        return $"{Audit.Describe(load)}; writes stopped for {gap.TotalMilliseconds:0} ms at most.";
    }

    /// <summary>Reads all that it has written once more, and lets the judge compare.</summary>
    public async Task AuditAsync()
    {
        var verdict = await Audit.CheckAsync(load, route);
        Assert.True(verdict.IsLinearizable, verdict.ToString());
    }

    public async ValueTask DisposeAsync()
    {
        await load.DisposeAsync();
        (route as IDisposable)?.Dispose();
    }

    private static async Task<Workload> StartAsync(IRoute route, string prefix, Sharing sharing)
    {
        var workload = new Workload(ClientLoad.Start(prefix, [route], writers: 2, readers: 1, Pause, sharing: sharing), route);
        try
        {
            await workload.UntilWritingAsync();
            return workload;
        }
        catch
        {
            // The load would otherwise go on beside all later tests.
            await workload.DisposeAsync();
            throw;
        }
    }
}
