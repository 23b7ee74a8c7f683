using Paxos.Processes.Isolation;

namespace Paxos.Operator.Tests.Strangers;

internal sealed record SiteHost(HostSetup Setup, string Address, IsolatedHost Host);

/// <summary>The hosts of one deployment, and a stranger's. Its network has no route out, and enforces no policy.</summary>
internal sealed class Site : IAsyncDisposable
{
    public const string StrangersAddress = "10.0.9.9";

    private readonly Stack<IsolatedHost> made = [];
    private readonly List<SiteHost> hosts = [];

    /// <summary>For the files that a deployment's tools make on this machine.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("paxos-site-").FullName;

    public IReadOnlyList<SiteHost> Hosts => hosts;

    /// <summary>It also has the bridge.</summary>
    public IsolatedHost Strangers { get; private set; } = null!;

    public string Logs =>
        string.Concat(hosts.Select(one => $"\n{one.Setup.Name}:\n{one.Host.Log[^Math.Min(one.Host.Log.Length, 1500)..]}"));

    /// <summary>Makes a host that has no network yet.</summary>
    public async Task<IsolatedHost> MakeHostAsync()
    {
        made.Push(await IsolatedHost.MakeAsync(Directory.CreateDirectory(Path.Combine(Folder, "root")).FullName));
        return made.Peek();
    }

    public async Task StartAsync(IEnumerable<HostSetup> setups)
    {
        Strangers = await MakeHostAsync();
        await ConfigureAsync(Strangers, "link add site up type bridge", $"address add {StrangersAddress}/16 dev site");
        foreach (var setup in setups)
        {
            var (host, address) = (await MakeHostAsync(), setup.Address ?? $"10.0.1.{hosts.Count + 1}");
            await ConfigureAsync(Strangers, $"link add host{hosts.Count} up master site type veth peer name eth0 netns {host.Id}");
            await ConfigureAsync(host, $"address add {address}/16 dev eth0", "link set eth0 up");
            hosts.Add(new(setup.WithoutBackups(), address, host));
        }

        var names = hosts.Select(one => $"{one.Address} {one.Setup.Name} {string.Join(' ', one.Setup.Aliases)}\n");
        foreach (var host in made)
        {
            host.Write("/etc/hosts", $"127.0.0.1 localhost\n{string.Concat(names)}");
        }

        foreach (var (setup, _, host) in hosts)
        {
            setup.Files.ToList().ForEach(file => host.Write(file.Key, file.Value));
            host.Start(setup.Command, setup.Variables);
        }

        await UntilAsync("every host listens", () => Task.FromResult(hosts.All(one => one.Host.Listeners().Count > 0)));
    }

    /// <summary>Waits, but not for a program that has failed.</summary>
    public Task UntilAsync(string what, Func<Task<bool>> holds, Func<string>? evidence = null) => Wait.UntilAsync(
        what,
        () => hosts.Find(one => one.Host.HasFailed) is { } failed
            ? throw new InvalidOperationException($"'{string.Join(' ', failed.Setup.Command)}' has failed: {failed.Host.Log}")
            : holds(),
        interval: TimeSpan.FromMilliseconds(100),
        evidence: () => Task.FromResult(evidence?.Invoke() + Logs));

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(made.Select(host => host.DisposeAsync().AsTask()));
        Directory.Delete(Folder, recursive: true);
    }

    private static Task ConfigureAsync(IsolatedHost host, params string[] lines) =>
        Shell.RunAsync("nsenter", [$"--net=/proc/{host.Id}/ns/net", "sh", "-c", """printf '%s\n' "$@" | ip -batch -""", "ip", .. lines]);
}
