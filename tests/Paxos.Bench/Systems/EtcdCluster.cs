using System.Diagnostics;
using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Bench.Distance;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Systems;

/// <summary>Members of a real etcd, three unless told otherwise, with its own defaults.</summary>
internal sealed class EtcdCluster : IMemberSystem
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    private readonly string folder = SystemStart.NewFolder();
    private readonly int[] clientPorts;
    private readonly int[] peerPorts;
    private readonly Process[] processes;
    private readonly string[] programs;
    private readonly string[] flags;
    private readonly Place? place;
    private readonly DelayingProxy[] proxies;

    private EtcdCluster(string[] programs, string[] flags, Place? place = null)
    {
        this.place = place;
        this.programs = programs;
        this.flags = flags;
        clientPorts = [.. programs.Select(_ => FreePorts.Take())];
        peerPorts = [.. programs.Select(_ => FreePorts.Take())];
        proxies = place is null ? [] : [.. peerPorts.Select(port => OpenProxy(port, place.RoundTrip))];
        processes = new Process[programs.Length];
        Members = [.. Enumerable.Range(0, programs.Length).Select(index => new Member(this, index))];
    }

    /// <inheritdoc/>
    public string Name => "etcd";

    /// <inheritdoc/>
    public IReadOnlyList<Endpoint> Endpoints => [.. clientPorts.Select(At)];

    /// <inheritdoc/>
    public IReadOnlyList<int> ProcessIds => [.. processes.Select(process => process.Id)];

    /// <inheritdoc/>
    public IReadOnlyList<IMember> Members { get; }

    private string PeerHost => place is null ? "127.0.0.1" : SlowLinks.Host;

    public static async Task<string?> ReadVersionAsync(string? program)
    {
        var start = new ProcessStartInfo(program ?? EtcdPrograms.Server, "--version") { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        return await process.StandardOutput.ReadLineAsync();
    }

    /// <summary>Starts them, and returns when each answers.</summary>
    public static Task<EtcdCluster> StartAsync(string? program, Place? place = null) =>
        StartAsync(new EtcdCluster([.. Enumerable.Repeat(program ?? EtcdPrograms.Server, 3)], [], place));

    /// <summary>The same, with a program for each member and further flags.</summary>
    public static Task<EtcdCluster> StartAsync(Func<string> nextProgram, params string[] flags) =>
        StartAsync(members: 3, nextProgram, flags);

    /// <summary>The same, with any number of members.</summary>
    public static Task<EtcdCluster> StartAsync(int members, Func<string> nextProgram, params string[] flags) =>
        StartAsync(new EtcdCluster([.. Enumerable.Range(0, members).Select(_ => nextProgram())], flags));

    private static async Task<EtcdCluster> StartAsync(EtcdCluster cluster)
    {
        for (var member = 0; member < cluster.Members.Count; member++)
        {
            cluster.Start(member, state: "new");
        }

        try
        {
            await cluster.UntilAllAnswerAsync();
            return cluster;
        }
        catch (TimeoutException)
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<double> AllocatedBytesAsync() => Metrics.SumAsync("go_memstats_alloc_bytes_total", clientPorts);

    /// <inheritdoc/>
    public async Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile)
    {
        var leader = await FindLeaderAsync();
        processes[leader].Kill();
        await meanwhile([.. clientPorts.Where((_, member) => member != leader).Select(At)]);
        await processes[leader].WaitForExitAsync();
        Start(leader, state: "existing");
        await UntilAllAnswerAsync();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var process in processes.Where(process => !process.HasExited))
        {
            process.Kill();
            await process.WaitForExitAsync();
        }

        Parallel.ForEach(proxies, proxy => proxy.Dispose());
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>Ends the members, restores all three from a snapshot at once, and waits until they answer.</summary>
    /// <returns>How long that took after their end.</returns>
    public async Task<TimeSpan> RestoreAsync(string snapshot)
    {
        await Task.WhenAll(Members.Select(member => member.KillAsync()));
        Array.ForEach(Directory.GetDirectories(folder), data => Directory.Delete(data, recursive: true));
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(Enumerable.Range(0, programs.Length).Select(async member =>
        {
            await Command.RunAsync(folder, EtcdPrograms.Client, ["snapshot", "restore", snapshot, .. IdentityOf(member)]);
            Start(member, state: "new");
        }));
        await UntilAllAnswerAsync();
        return clock.Elapsed;
    }

    private string[] IdentityOf(int member) =>
    [
        "--name", $"member{member}", "--data-dir", Path.Combine(folder, $"member{member}"),
        "--initial-advertise-peer-urls", $"http://{PeerHost}:{peerPorts[member]}",
        "--initial-cluster", string.Join(',', peerPorts.Select((port, other) => $"member{other}=http://{PeerHost}:{port}")),
    ];

    private static Endpoint At(int port) => new("127.0.0.1", port);

    private static DelayingProxy OpenProxy(int port, TimeSpan roundTrip) =>
        new(new IPEndPoint(IPAddress.Parse(SlowLinks.Host), port), new IPEndPoint(IPAddress.Loopback, port), _ => () => roundTrip);

    private void Start(int member, string state)
    {
        var (client, peer) = ($"http://127.0.0.1:{clientPorts[member]}", $"http://127.0.0.1:{peerPorts[member]}");
        var start = new ProcessStartInfo(
            programs[member],
            [
                .. IdentityOf(member), "--log-level", "error", "--listen-client-urls", client, "--advertise-client-urls", client,
                "--listen-peer-urls", peer, "--initial-cluster-state", state, .. flags,
            ]);
        if (place is not null)
        {
            start.FileName = SlowSyncs.Launcher;
            foreach (var (name, value) in SlowSyncs.Variables(programs[member], Place.SyncDelay))
            {
                start.Environment[name] = value;
            }
        }

        processes[member] = Process.Start(start)!;
    }

    private async Task<int> FindLeaderAsync()
    {
        for (var member = 0; member < programs.Length; member++)
        {
            using var channel = new EndpointChannel(At(clientPorts[member]), TimeLimits.Process);
            var status = await channel.Etcd.Maintenance.StatusAsync(new StatusRequest());
            if (status.Header.MemberId == status.Leader)
            {
                return member;
            }
        }

        throw new InvalidOperationException("No member of etcd says that it leads.");
    }

    private async Task UntilAllAnswerAsync()
    {
        foreach (var port in clientPorts)
        {
            await Wait.UntilAsync($"etcd answers on port {port}", () => AnswersAsync(port), interval: LookInterval);
        }
    }

    // A channel that has failed would wait longer and longer before it connects again.
    public static async Task<bool> AnswersAsync(int port)
    {
        using var channel = new EndpointChannel(At(port), TimeLimits.Process);
        try
        {
            var question = new RangeRequest { Key = ByteString.CopyFromUtf8("anything") };
            await channel.Etcd.Keys.RangeAsync(question, deadline: DateTime.UtcNow + TimeSpan.FromSeconds(1));
            return true;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private sealed class Member(EtcdCluster cluster, int index) : IMember
    {
        public string Name => $"member{index}";

        public bool Votes => true;

        public bool Stores => true;

        public int? ProcessId => cluster.processes[index] is { HasExited: false } process ? process.Id : null;

        public void Start() => cluster.Start(index, state: "existing");

        public Task KillAsync()
        {
            cluster.processes[index].Kill();
            return cluster.processes[index].WaitForExitAsync();
        }

        public Task<bool> IsReadyAsync() => AnswersAsync(cluster.clientPorts[index]);
    }
}
