using System.Net;
using System.Net.Sockets;
using Paxos.Api.Network;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>
/// Joins standard input and output to a TCP connection, so that <c>docker exec</c> reaches a port that is not published. TLS and logins
/// pass through it unchanged.
/// </summary>
internal static class StdioTunnel
{
    public const string Option = "--dial-stdio";

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Runs until either side closes.</summary>
    /// <returns>The process's exit code.</returns>
    public static async Task<int> RunAsync(string address)
    {
        if (!NamedEndpoint.TryParse($"target={address}", out var target))
        {
            return NodeApplication.Refuse([$"{Option} needs one HOST:PORT, such as client1:6001. It has \"{address}\"."]);
        }

        try
        {
            using var limit = new CancellationTokenSource(ConnectTimeout);
            await using var connection = await SocketDialler.ConnectAsync(new DnsEndPoint(target.Host, target.Port), limit.Token);
            var sending = CopyAsync(Console.OpenStandardInput(), connection);
            await await Task.WhenAny(sending, CopyAsync(connection, Console.OpenStandardOutput()));
            return NodeExitCode.Done;
        }
        catch (Exception failure) when (failure is SocketException or IOException or OperationCanceledException)
        {
            await Console.Error.WriteLineAsync($"paxos-node: {address}: {failure.Message}");
            return NodeExitCode.Failed;
        }
    }

    // The standard streams block, and the pool may have a single thread.
    private static Task CopyAsync(Stream from, Stream to) =>
        Task.Factory.StartNew(() => from.CopyTo(to), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
