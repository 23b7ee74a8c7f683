using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Bench.Calls;

/// <summary>A store's programs.</summary>
/// <param name="Server">The command that takes etcd's flags.</param>
/// <param name="Client">The program that takes etcdctl's commands.</param>
internal sealed record StorePrograms(string Name, string[] Server, string Client)
{
    public static async Task<StorePrograms> FindAsync(string system, BenchArguments arguments)
    {
        var server = Path.GetFullPath(
            system == "etcd" ? arguments.Etcd ?? EtcdPrograms.Server : await SystemStart.FindProgramAsync(system, arguments));
        var folder = Path.GetDirectoryName(server)!;
        return system == "etcd"
            ? new(system, [server], Path.Combine(folder, "etcdctl"))
            : new(system, [server, "etcd"], new Programs(Root: "", Path.GetDirectoryName(folder)!).Control);
    }
}

/// <summary>Three members of either store, with the same flags and the data of the <see cref="CallCatalog"/>.</summary>
internal sealed class CallCluster : ILoadTarget
{
    public const int MemberCount = 3;

    private readonly EtcdMember[] members;
    private readonly TlsFolder? tls;
    private readonly Dictionary<string, string> tokens = [];

    private CallCluster(StorePrograms programs, bool isSecure)
    {
        Programs = programs;
        members = [.. Enumerable.Range(0, MemberCount).Select(number =>
            new EtcdMember($"member{number}", Path.Combine(Folder, $"member{number}"), programs.Server) { HasTls = isSecure })];
        tls = isSecure ? new TlsFolder(Path.Combine(Folder, "tls"), TimeProvider.System) : null;
        tls?.Ensure(new TlsRequest("calls", [], [members[0].Host], []));
        var trust = tls is null ? null : new ClientTls(SecretFile.Read("the CA", tls.ClientsAuthority.TrustFile));
        Endpoints = [.. members.Select(member => new Endpoint(member.Host, member.ClientPort) { Settings = new(trust) })];
        Channels = [.. Endpoints.Select(endpoint => new EndpointChannel(endpoint, TimeLimits.Process))];
        Http = new(new SocketsHttpHandler { UseProxy = false, SslOptions = trust?.CreateOptions() ?? new(), MaxResponseDrainSize = 0 });
    }

    public StorePrograms Programs { get; }

    public string Folder { get; } = SystemStart.NewFolder();

    public IReadOnlyList<Endpoint> Endpoints { get; }

    public IReadOnlyList<EndpointChannel> Channels { get; }

    public HttpClient Http { get; }

    public string Name => Programs.Name;

    public IReadOnlyList<int> ProcessIds => [.. members.Select(member => member.ProcessId)];

    public IReadOnlyList<string> LoginOptions =>
        tls is null ? [] : [$"--cacert={tls.ClientsAuthority.TrustFile}", $"--user={CallCatalog.User}:{CallCatalog.Password}"];

    /// <summary>Starts a cluster of each store, and ends them when <paramref name="measure"/> is done.</summary>
    /// <param name="isSecure">With TLS on both ports, and users.</param>
    public static async Task WithAllAsync(IEnumerable<StorePrograms> stores, bool isSecure, Func<List<CallCluster>, Task> measure)
    {
        List<CallCluster> clusters = [];
        try
        {
            foreach (var store in stores)
            {
                clusters.Add(new CallCluster(store, isSecure));
                await clusters[^1].StartAsync();
            }

            await measure(clusters);
        }
        finally
        {
            await Task.WhenAll(clusters.Select(cluster => cluster.DisposeAsync().AsTask()));
        }
    }

    /// <summary>Null in a cluster without users.</summary>
    public string? TokenFor(TimedCall call) => tokens.GetValueOrDefault(UserOf(call));

    /// <summary>The options with which etcdctl makes a call at a member.</summary>
    public string[] OptionsFor(TimedCall call, int member) => tls is null ? [$"--endpoints={Endpoints[member]}"] :
    [
        $"--endpoints=https://{Endpoints[member]}",
        $"--cacert={tls.ClientsAuthority.TrustFile}",
        $"--user={UserOf(call)}:{CallCatalog.Password}",
    ];

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        Channels.ToList().ForEach(channel => channel.Dispose());
        await Task.WhenAll(members.Select(member => member.KillAsync()));
        Array.ForEach(members, member => member.Dispose());
        Directory.Delete(Folder, recursive: true);
    }

    private static string UserOf(TimedCall call) => call.NeedsRoot ? TlsFolder.RootUser : CallCatalog.User;

    private static async Task<bool> AnswersAsync(Endpoint endpoint)
    {
        // A channel that has failed would wait longer and longer before it connects again.
        using var channel = new EndpointChannel(endpoint, TimeLimits.Process);
        return await EtcdCluster.AnswersAsync(channel, TimeSpan.FromSeconds(10));
    }

    private async Task StartAsync()
    {
        await StartMembersAsync();
        await Parallel.ForEachAsync(CallCatalog.Data, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (step, _) =>
        {
            using var caller = new GrpcCaller(Channels[0], token: null, CallShape.Unary, [step]);
            await caller.CallAsync();
        });
        await (tls is null ? Task.CompletedTask : AddUsersAsync());
    }

    private async Task StartMembersAsync()
    {
        foreach (var member in members)
        {
            // The later of two equal flags counts.
            string[] secured = tls is null ? [] :
            [
                $"--cert-file={tls.Server.CertificateFile}", $"--key-file={tls.Server.KeyFile}", "--peer-auto-tls",
                "--auth-token-ttl=86400",
                .. member.MembershipFlags(members).Append($"--listen-peer-urls={member.PeerUrl}")
                    .Select(flag => flag.Replace("http://", "https://", StringComparison.Ordinal)),
            ];

            // An election would end the run, and on a busy machine a member may not run for a second.
            member.StartIn(members, ["--log-level=error", "--election-timeout=5000", .. secured]);
        }

        foreach (var (member, endpoint) in members.Zip(Endpoints))
        {
            await Wait.UntilAsync(
                $"{Programs.Name} answers at {endpoint}", () => AnswersAsync(endpoint), evidence: () => Task.FromResult(member.Evidence));
        }
    }

    private async Task AddUsersAsync()
    {
        var auth = Channels[0].Etcd.Auth;
        var options = new CallOptions(deadline: DateTime.UtcNow + TimeLimits.Process);
        string[] users = [TlsFolder.RootUser, CallCatalog.User];
        foreach (var name in users)
        {
            await auth.RoleAddAsync(new() { Name = name }, options);
            await auth.UserAddAsync(new() { Name = name, Password = CallCatalog.Password }, options);
            await auth.UserGrantRoleAsync(new() { User = name, Role = name }, options);
        }

        foreach (var key in new[] { CallCatalog.Prefix, GoClient.Prefix }.Select(ByteString.CopyFromUtf8))
        {
            var right = new Permission { PermType = Permission.Types.Type.Readwrite, Key = key, RangeEnd = StoreKey.EndOfPrefix(key) };
            await auth.RoleGrantPermissionAsync(new() { Name = CallCatalog.User, Perm = right }, options);
        }

        await auth.AuthEnableAsync(new(), options);
        foreach (var name in users)
        {
            tokens[name] = (await auth.AuthenticateAsync(new() { Name = name, Password = CallCatalog.Password }, options)).Token;
        }
    }
}
