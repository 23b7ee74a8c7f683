using System.Diagnostics;
using Paxos.Cli.CommandLine;

namespace Paxos.Bench.Systems;

/// <summary>An etcd whose callers connect to its gRPC proxies. It owns the members.</summary>
internal sealed class EtcdProxies : ISystem
{
    private readonly EtcdCluster members;
    private readonly Process[] proxies;

    public EtcdProxies(EtcdCluster members, int count, Func<string> nextProgram)
    {
        this.members = members;
        Endpoints = [.. Enumerable.Range(0, count).Select(_ => new Endpoint("127.0.0.1", FreePorts.Take()))];
        proxies = [.. Endpoints.Select((own, index) => Start(nextProgram(), own, members.Endpoints[index % members.Endpoints.Count]))];
    }

    public string Name => members.Name;

    public IReadOnlyList<Endpoint> Endpoints { get; }

    public IReadOnlyList<int> ProcessIds => [.. members.ProcessIds, .. proxies.Select(proxy => proxy.Id)];

    public Task<double> AllocatedBytesAsync() => Task.FromResult(double.NaN);

    public Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile) => members.WithoutLeaderAsync(_ => meanwhile(Endpoints));

    public async ValueTask DisposeAsync()
    {
        foreach (var proxy in proxies)
        {
            proxy.Kill();
            await proxy.WaitForExitAsync();
            proxy.Dispose();
        }

        await members.DisposeAsync();
    }

    private static Process Start(string program, Endpoint own, Endpoint member)
    {
        // A proxy exits unless it reaches itself at the address that it advertises.
        string[] arguments =
        [
            "grpc-proxy", "start", $"--listen-addr={own.Host}:{own.Port}", $"--advertise-client-url={own.Host}:{own.Port}",
            $"--endpoints={member.Host}:{member.Port}",
        ];
        var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardError = true })!;

        // A proxy has no option for a quiet log.
        process.BeginErrorReadLine();
        return process;
    }
}
