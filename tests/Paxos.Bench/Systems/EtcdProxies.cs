using System.Collections.Concurrent;
using System.Diagnostics;
using Paxos.Cli.CommandLine;

namespace Paxos.Bench.Systems;

/// <summary>An etcd whose callers connect to its gRPC proxies. It owns the members.</summary>
internal sealed class EtcdProxies : ISystem
{
    private readonly EtcdCluster members;
    private readonly Process[] proxies;
    private readonly ConcurrentDictionary<Endpoint, string> lastLogLines = [];

    private EtcdProxies(EtcdCluster members, int count, Func<string> nextProgram)
    {
        this.members = members;
        Endpoints = [.. Enumerable.Range(0, count).Select(_ => new Endpoint("127.0.0.1", FreePorts.Take()))];
        proxies = [.. Endpoints.Select((own, index) => Start(nextProgram(), own, members.Endpoints[index % members.Endpoints.Count]))];
    }

    public string Name => members.Name;

    public IReadOnlyList<Endpoint> Endpoints { get; }

    public IReadOnlyList<int> ProcessIds => [.. members.ProcessIds, .. proxies.Select(proxy => proxy.Id)];

    /// <summary>Starts three members and the proxies, and returns when each answers.</summary>
    /// <exception cref="NotSupportedException">A proxy exits, or does not answer.</exception>
    public static async Task<EtcdProxies> StartAsync(int count, Func<string> nextProgram)
    {
        var system = new EtcdProxies(await EtcdCluster.StartAsync(nextProgram), count, nextProgram);
        foreach (var (proxy, endpoint) in system.proxies.Zip(system.Endpoints))
        {
            if (await FindFaultAsync(proxy, endpoint) is { } fault)
            {
                var program = proxy.StartInfo.FileName;

                // The log is read to its end only when the proxy has exited.
                await system.DisposeAsync();
                throw new NotSupportedException(
                    $"'{program} grpc-proxy start' {fault}. Give --etcd a server that has this command, or leave etcd out of --systems.\n"
                    + $"Its last log line: {system.lastLogLines.GetValueOrDefault(endpoint, "none")}");
            }
        }

        return system;
    }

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

    private static async Task<string?> FindFaultAsync(Process proxy, Endpoint endpoint)
    {
        try
        {
            await Wait.UntilAsync("the proxy answers", async () => proxy.HasExited || await EtcdCluster.AnswersAsync(endpoint.Port));
            return proxy.HasExited ? $"exited with code {proxy.ExitCode}" : null;
        }
        catch (TimeoutException)
        {
            return $"did not answer on port {endpoint.Port} within {TimeLimits.Process.TotalSeconds} s";
        }
    }

    private Process Start(string program, Endpoint own, Endpoint member)
    {
        // A proxy exits unless it reaches itself at the address that it advertises.
        string[] arguments =
        [
            "grpc-proxy", "start", $"--listen-addr={own.Host}:{own.Port}", $"--advertise-client-url={own.Host}:{own.Port}",
            $"--endpoints={member.Host}:{member.Port}",
        ];
        var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardError = true })!;

        // A proxy has no option for a quiet log.
        process.ErrorDataReceived += (_, line) =>
        {
            if (!string.IsNullOrWhiteSpace(line.Data))
            {
                lastLogLines[own] = line.Data;
            }
        };
        process.BeginErrorReadLine();
        return process;
    }
}
