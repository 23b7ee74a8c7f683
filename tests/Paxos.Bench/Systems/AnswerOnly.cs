using System.Diagnostics;
using System.Globalization;
using System.Net;
using Paxos.Cli.CommandLine;

namespace Paxos.Bench.Systems;

/// <summary>One process that answers puts and gets and does nothing else: what the edge alone allows, by the same client.</summary>
internal sealed class AnswerOnly : ISystem
{
    /// <summary>What the tables call it.</summary>
    public const string SystemName = "answers";

    private readonly int port;
    private readonly Process process;

    private AnswerOnly(int port)
    {
        this.port = port;
        process = Process.Start(new ProcessStartInfo(
            Environment.ProcessPath!, [AnsweringServer.Option, port.ToString(CultureInfo.InvariantCulture)])
        {
            RedirectStandardOutput = true,
        })!;
    }

    /// <inheritdoc/>
    public string Name => SystemName;

    /// <inheritdoc/>
    public IReadOnlyList<Endpoint> Endpoints => [new Endpoint("127.0.0.1", port)];

    /// <inheritdoc/>
    public IReadOnlyList<int> ProcessIds => [process.Id];

    /// <summary>Starts it, and returns when it answers.</summary>
    public static async Task<AnswerOnly> StartAsync()
    {
        var server = new AnswerOnly(FreePorts.Take());
        await server.process.StandardOutput.ReadLineAsync();
        return server;
    }

    /// <inheritdoc/>
    public Task<double> AllocatedBytesAsync() => Metrics.SumAsync(Metrics.AllocatedBytes, [port], HttpVersion.Version20);

    /// <inheritdoc/>
    public Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile) =>
        throw new InvalidOperationException("A server that only answers has no leader.");

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }
}
