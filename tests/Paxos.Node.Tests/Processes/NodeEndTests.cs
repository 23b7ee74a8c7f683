using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>No node exits without saying why: the line is on standard error before the process is gone.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class NodeEndTests : IDisposable
{
    private const int Ends = 20;
    private const int EndsAtOnce = 5;

    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public async Task The_reason_is_on_standard_error_each_time()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;
        foreach (var ends in Enumerable.Range(0, Ends).Chunk(EndsAtOnce))
        {
            await Task.WhenAll(ends.Select(end => EndAsync(end, port)));
        }
    }

    [RootFact]
    public async Task A_failed_disk_is_reported_with_its_own_exit_code()
    {
        using var disk = MountedDisk.Ext4(mebibytes: 64);
        var data = Path.Combine(disk.Path, "data");
        Paxos.Node.Disk.Linux.DataFolder.Open(data).Dispose();
        disk.Break();

        var run = await StartAsync(data);

        Assert.Equal(86, run.ExitCode);
        Assert.Contains("EROFS", run.Error, StringComparison.Ordinal);
        Assert.Contains("Replace the disk", run.Error, StringComparison.Ordinal);
    }

    [RootFact]
    public async Task A_full_disk_is_no_failed_one()
    {
        using var disk = MountedDisk.Tmpfs(kibibytes: 700);

        var run = await StartAsync(Path.Combine(disk.Path, "data"));

        Assert.Equal(2, run.ExitCode);
        Assert.Contains("has no space left", run.Error, StringComparison.Ordinal);
    }

    private async Task EndAsync(int end, int port)
    {
        var isJson = end % 2 == 1;

        var run = await StartAsync(scratch.Sub($"{end}"), "--web-port", $"{port}", "--log-format", isJson ? "json" : "text");

        Assert.Equal(1, run.ExitCode);
        var line = Assert.Single(run.Error.TrimEnd().Split('\n'));
        Assert.Contains($"{port}", isJson ? MessageOf(line) : line, StringComparison.Ordinal);
    }

    private static string MessageOf(string line)
    {
        using var document = JsonDocument.Parse(line);
        Assert.Equal("Critical", document.RootElement.GetProperty("LogLevel").GetString());
        return document.RootElement.GetProperty("Message").GetString()!;
    }

    private static Task<NodeRun> StartAsync(string data, params string[] settings) => NodeRun.ToEndAsync(
        NodeUnderTest.Path,
        ["--name", "acceptor1", "--role", "acceptor", "--data", data, "--acceptors", "acceptor1=127.0.0.1:1", .. settings]);
}
