using System.Diagnostics;
using System.Net.Sockets;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Servers;

/// <summary>A real etcd: one member on loopback, which is the reference.</summary>
internal sealed class EtcdServer : IServer
{
    // The name of this product's node in the transcripts, so that both lists of members are equal.
    public const string Name = "node1";

    private const int LogLines = 12;

    private readonly string folder;
    private readonly Process process;
    private readonly Queue<string> log = new();

    private EtcdServer(string[] command, string folder, int clientPort, int peerPort)
    {
        this.folder = folder;
        Endpoint = $"127.0.0.1:{clientPort}";
        var peer = $"http://127.0.0.1:{peerPort}";
        process = NodeRun.Start(new ProcessStartInfo(
            command[0],
            [
                .. command[1..], "--name", Name, "--data-dir", folder, "--log-level", "warn",
                "--listen-client-urls", $"http://{Endpoint}", "--advertise-client-urls", $"http://{Endpoint}",
                "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", $"{Name}={peer}",
            ])
        {
            RedirectStandardError = true,
        });
        process.ErrorDataReceived += (_, line) => Keep(line.Data);
        process.BeginErrorReadLine();
    }

    /// <inheritdoc/>
    public string Endpoint { get; }

    /// <summary>Starts one and waits until it takes connections.</summary>
    /// <exception cref="InvalidOperationException">It ended, or accepts no connection in time.</exception>
    /// <param name="dataFolder">A restored data folder, which is deleted with the server; null for an empty one.</param>
    /// <param name="command">What runs in etcd's place.</param>
    public static Task<EtcdServer> StartAsync(string? dataFolder = null, string[]? command = null) =>
        StartAsync(dataFolder, command, server => server.ListensAsync());

    /// <summary>Starts etcd or a node in its place, with cheap hashes and tokens that outlast a test, and waits until it serves.</summary>
    public static Task<EtcdServer> StartForUsersAsync(bool isNode, string? dataFolder = null)
    {
        string[] program = isNode ? [NodeUnderTest.Path, "etcd"] : [EtcdPrograms.Server];
        return StartAsync(
            dataFolder,
            [.. program, "--bcrypt-cost=4", "--auth-token-ttl=86400", "--election-timeout=500"],
            async server => await server.ListensAsync() && (!isNode || await server.IsReadyAsync()));
    }

    private static async Task<EtcdServer> StartAsync(string? dataFolder, string[]? command, Func<EtcdServer, Task<bool>> hasStarted)
    {
        var server = new EtcdServer(
            command ?? [EtcdPrograms.Server], dataFolder ?? ServerFolder.Create(), FreePorts.Take(), FreePorts.Take());
        try
        {
            await Wait.UntilAsync(
                "etcd starts", async () => server.process.HasExited || await hasStarted(server), evidence: server.EvidenceAsync);
            return server.process.HasExited
                ? throw new InvalidOperationException($"etcd did not start. {await server.EvidenceAsync()}")
                : server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<string> EvidenceAsync()
    {
        lock (log)
        {
            return Task.FromResult($"etcd at {Endpoint}:\n{string.Join('\n', log)}");
        }
    }

    public Task KillAsync()
    {
        process.Kill();
        return process.WaitForExitAsync();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        process.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private async Task<bool> IsReadyAsync()
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var response = await client.GetAsync(new Uri($"http://{Endpoint}/readyz"));
        return response.IsSuccessStatusCode;
    }

    private async Task<bool> ListensAsync()
    {
        using var socket = new TcpClient();
        try
        {
            // It listens only once it has a leader.
            await socket.ConnectAsync("127.0.0.1", int.Parse(Endpoint.Split(':')[1], System.Globalization.CultureInfo.InvariantCulture));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private void Keep(string? line)
    {
        lock (log)
        {
            if (line is not null)
            {
                log.Enqueue(line);
            }

            if (log.Count > LogLines)
            {
                log.Dequeue();
            }
        }
    }
}
