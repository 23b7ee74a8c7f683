using System.Diagnostics;
using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Bench.Distance;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Systems;

/// <summary>Members of a real etcd, three unless told otherwise, with its own defaults.</summary>
internal sealed class EtcdCluster : IMemberSystem
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    private readonly string folder = SystemStart.NewFolder();
    private readonly EtcdMember[] all;
    private readonly string[] flags;
    private readonly DelayingProxy[] proxies;

    private EtcdCluster(string[] programs, string[] flags, Place? place = null)
    {
        this.flags = flags;
        all = [.. programs.Select((program, index) => CreateMember($"member{index}", program, isDistant: place is not null))];
        proxies = place is null ? [] : [.. all.Select(member => OpenProxy(member.PeerPort, place.RoundTrip))];
        Members = [.. all.Select(member => new Member(this, member))];
    }

    /// <inheritdoc/>
    public string Name => "etcd";

    /// <inheritdoc/>
    public IReadOnlyList<Endpoint> Endpoints => [.. all.Select(member => At(member.ClientPort))];

    /// <inheritdoc/>
    public IReadOnlyList<int> ProcessIds => [.. all.Select(member => member.ProcessId)];

    /// <inheritdoc/>
    public IReadOnlyList<IMember> Members { get; }

    /// <summary>Such as <c>etcd 3.4.23</c>.</summary>
    public static async Task<string> ReadNameAsync(string? program)
    {
        var start = new ProcessStartInfo(program ?? EtcdPrograms.Server, "--version") { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        return $"etcd {(await process.StandardOutput.ReadLineAsync())?.Split(' ')[^1]}";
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
        foreach (var member in cluster.all)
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
    public async Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile)
    {
        var leader = await FindLeaderAsync();
        var killing = leader.KillAsync();
        await meanwhile([.. all.Where(member => member != leader).Select(member => At(member.ClientPort))]);
        await killing;
        Start(leader, state: "existing");
        await UntilAllAnswerAsync();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(all.Select(member => member.KillAsync()));
        Array.ForEach(all, member => member.Dispose());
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
        await Task.WhenAll(all.Select(async member =>
        {
            string[] identity = [$"--name={member.Name}", $"--data-dir={member.DataFolder}", .. member.MembershipFlags(all)];
            await Command.RunAsync(folder, EtcdPrograms.Client, ["snapshot", "restore", snapshot, .. identity]);
            Start(member, state: "new");
        }));
        await UntilAllAnswerAsync();
        return clock.Elapsed;
    }

    private static Endpoint At(int port) => new("127.0.0.1", port);

    private static DelayingProxy OpenProxy(int port, TimeSpan roundTrip) =>
        new(new IPEndPoint(IPAddress.Parse(SlowLinks.Host), port), new IPEndPoint(IPAddress.Loopback, port), _ => () => roundTrip);

    private EtcdMember CreateMember(string name, string program, bool isDistant) =>
        new(name, Path.Combine(folder, name), isDistant ? SlowSyncs.Launcher : program)
        {
            ProxyHost = isDistant ? SlowLinks.Host : null,
            Variables = isDistant ? [.. SlowSyncs.Variables(program, Place.SyncDelay)] : [],
        };

    private void Start(EtcdMember member, string state) =>
        member.StartIn(all, ["--log-level=error", $"--initial-cluster-state={state}", .. flags]);

    private async Task<EtcdMember> FindLeaderAsync()
    {
        foreach (var member in all)
        {
            using var channel = new EndpointChannel(At(member.ClientPort), TimeLimits.Process);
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
        foreach (var member in all)
        {
            await Wait.UntilAsync(
                $"etcd answers at {member.Endpoint}",
                () => AnswersAsync(member.ClientPort),
                interval: LookInterval,
                evidence: () => Task.FromResult(member.Evidence));
        }
    }

    // A channel that has failed would wait longer and longer before it connects again.
    public static async Task<bool> AnswersAsync(int port)
    {
        using var channel = new EndpointChannel(At(port), TimeLimits.Process);
        return await AnswersAsync(channel, TimeSpan.FromSeconds(1));
    }

    public static async Task<bool> AnswersAsync(EndpointChannel channel, TimeSpan timeout)
    {
        try
        {
            var question = new RangeRequest { Key = ByteString.CopyFromUtf8("anything") };
            await channel.Etcd.Keys.RangeAsync(question, deadline: DateTime.UtcNow + timeout);
            return true;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private sealed class Member(EtcdCluster cluster, EtcdMember member) : IMember
    {
        public string Name => member.Name;

        public bool Votes => true;

        public bool Stores => true;

        public int? ProcessId => member.IsRunning ? member.ProcessId : null;

        public void Start() => cluster.Start(member, state: "existing");

        public Task KillAsync() => member.KillAsync();

        public Task<bool> IsReadyAsync() => AnswersAsync(member.ClientPort);
    }
}
