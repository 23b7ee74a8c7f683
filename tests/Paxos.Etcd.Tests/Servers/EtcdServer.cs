using System.Net.Sockets;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Servers;

/// <summary>A real etcd: one member on loopback, which is the reference.</summary>
internal sealed class EtcdServer : IServer
{
    // The name of this product's node in the transcripts, so that both lists of members are equal.
    public const string Name = "node1";

    private readonly EtcdMember member;

    private EtcdServer(string[] command, string folder)
    {
        member = new EtcdMember(Name, folder, command);
        member.StartIn([member], "--log-level=warn");
    }

    /// <inheritdoc/>
    public string Endpoint => member.Endpoint;

    /// <summary>Starts one and waits until it takes connections.</summary>
    /// <exception cref="InvalidOperationException">It ended, or accepts no connection in time.</exception>
    /// <param name="dataFolder">A restored data folder, which is deleted with the server; null for an empty one.</param>
    /// <param name="command">What runs in etcd's place.</param>
    public static Task<EtcdServer> StartAsync(string? dataFolder = null, string[]? command = null) =>
        StartAsync(dataFolder, command, server => server.ListensAsync());

    /// <summary>Starts etcd or a node in its place, with cheap hashes and tokens that outlast a test, and waits until it serves.</summary>
    public static Task<EtcdServer> StartForUsersAsync(bool isNode, string? dataFolder = null)
    {
        var program = isNode ? EtcdMember.NodeCommand : [EtcdPrograms.Server];
        return StartAsync(
            dataFolder,
            [.. program, "--bcrypt-cost=4", "--auth-token-ttl=86400", "--election-timeout=500"],
            async server => await server.ListensAsync() && (!isNode || await server.IsReadyAsync()));
    }

    private static async Task<EtcdServer> StartAsync(string? dataFolder, string[]? command, Func<EtcdServer, Task<bool>> hasStarted)
    {
        var server = new EtcdServer(command ?? [EtcdPrograms.Server], dataFolder ?? ServerFolder.Create());
        try
        {
            await Wait.UntilAsync(
                "etcd starts", async () => !server.member.IsRunning || await hasStarted(server), evidence: server.EvidenceAsync);
            return server.member.IsRunning ? server : throw new InvalidOperationException($"etcd did not start.{server.member.Evidence}");
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<string> EvidenceAsync() => Task.FromResult(member.Evidence);

    public Task KillAsync() => member.KillAsync();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        member.Dispose();
        Directory.Delete(member.DataFolder, recursive: true);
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
            await socket.ConnectAsync(member.Host, member.ClientPort);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
