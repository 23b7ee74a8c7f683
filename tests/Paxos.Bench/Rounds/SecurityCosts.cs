using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Security;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Rounds;

/// <summary>One way to run the cluster, with a sample of each round.</summary>
/// <param name="Baseline">The case that differs from it in one thing.</param>
internal sealed record SecurityCase(string Name, string? Baseline, List<Sample> Samples);

/// <param name="Logins">How many ended with each status.</param>
internal sealed record SecurityResults(IReadOnlyList<SecurityCase> Cases, IReadOnlyDictionary<string, int> Logins);

/// <summary>What TLS, users and a burst of logins cost the writers. The differences are small, so the rounds are many and short.</summary>
internal sealed class SecurityCosts(int rounds, int seconds, TextWriter progress)
{
    public static readonly Run Puts = new(BenchWorkload.Put, 256);

    private const int LoginsAtOnce = 1_000;
    private const string User = "bench";
    private const string Password = "only for this run";

    private readonly List<StatusCode> logins = [];

    public async Task<SecurityResults> MeasureAsync()
    {
        var program = await PaxosCluster.FindNodeAsync();
        await using var plain = await PaxosCluster.StartCombinedAsync("plain", program);
        await using var tls = await PaxosCluster.StartCombinedAsync("TLS", program, hasTls: true);
        await using var users = await PaxosCluster.StartCombinedAsync("users", program);
        await AddUserAsync(users);
        foreach (var system in new[] { plain, tls, users })
        {
            await Load.On(system).FillAsync(CancellationToken.None);
            await SampleAsync(system);
        }

        (SecurityCase Case, Func<Task<Sample>> Measure)[] cases =
        [
            (new(tls.Name, plain.Name, []), () => SampleAsync(tls)),
            (new(plain.Name, null, []), () => SampleAsync(plain)),
            (new(users.Name, plain.Name, []), () => SampleAsync(users)),
            (new($"users and {LoginsAtOnce:#,0} logins", users.Name, []), () => SampleBesideLoginsAsync(users)),
        ];
        for (var round = 1; round <= rounds; round++)
        {
            // Each case runs next to its baseline, before it in one round and after it in the next.
            foreach (var (one, measure) in round % 2 == 1 ? cases : Enumerable.Reverse(cases))
            {
                one.Samples.Add(await measure());
                await progress.WriteLineAsync($"Round {round} of {rounds}, {Puts}, {one.Name}: {one.Samples[^1]}");
            }
        }

        return new SecurityResults([.. cases.Select(one => one.Case)], logins.CountBy(code => $"{code}").ToDictionary());
    }

    private static async Task AddUserAsync(PaxosCluster system)
    {
        var auth = new Auth.AuthClient(system.Cluster.Clients[0].Channel);
        var deadline = DateTime.UtcNow + Load.Timeout;
        var prefix = ByteString.CopyFromUtf8(BenchKeys.Folder);
        var permission = new Permission { PermType = Permission.Types.Type.Write, Key = prefix, RangeEnd = StoreKey.EndOfPrefix(prefix) };
        await auth.RoleAddAsync(new() { Name = User }, deadline: deadline);
        await auth.RoleGrantPermissionAsync(new() { Name = User, Perm = permission }, deadline: deadline);
        await auth.UserAddAsync(new() { Name = User, Password = Password }, deadline: deadline);
        await auth.UserGrantRoleAsync(new() { User = User, Role = User }, deadline: deadline);
        await system.Cluster.EnableUsersAsync();
        system.Settings = new ClientSettings(Credentials: new Credentials(User, Password));
    }

    private static async Task<StatusCode> LogInAsync(ChannelBase channel, TimeSpan timeout)
    {
        try
        {
            var request = new AuthenticateRequest { Name = User, Password = Password };
            await new Auth.AuthClient(channel).AuthenticateAsync(request, deadline: DateTime.UtcNow + timeout);
            return StatusCode.OK;
        }
        catch (RpcException failure)
        {
            return failure.StatusCode;
        }
    }

    private Task<Sample> SampleAsync(ISystem system) => Sampling.RunAsync(system, Load.On(system), Puts, seconds, CancellationToken.None);

    // The logins come when the counting begins, and give up when it ends.
    private async Task<Sample> SampleBesideLoginsAsync(PaxosCluster system)
    {
        var writing = SampleAsync(system);
        var clients = system.Cluster.Clients;
        await Task.Delay(Sampling.Warmup);
        logins.AddRange(await Task.WhenAll(Enumerable.Range(0, LoginsAtOnce)
            .Select(number => LogInAsync(clients[number % clients.Count].Channel, TimeSpan.FromSeconds(seconds)))));
        var sample = await writing;

        // Hashes that still wait must not fall into the next sample.
        await Task.WhenAll(clients.Select(client => system.Cluster.UntilAsync(
            "a login succeeds", async () => await LogInAsync(client.Channel, Load.Timeout) == StatusCode.OK)));
        return sample;
    }
}
