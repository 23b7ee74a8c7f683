using System.Diagnostics;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Processes;

/// <summary>As on a full share: every write succeeds, and the sync fails.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class FailedSyncTests
{
    [Fact]
    public async Task Every_command_that_writes_a_file_fails_with_its_sync_and_leaves_nothing_that_looks_whole()
    {
        using ScratchFolder archive = new(), files = new();
        await using var cluster = await ArchivingCluster.StartAsync(1, archive.Path);
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");
        await cluster.ControlAsync("snapshot", "save", files.Sub("good.db"));
        var id = (await cluster.LookAsync(cluster.Nodes[0])).ClusterId;
        string[] commands =
        [
            $"--endpoints {cluster.Clients[0].Endpoint} snapshot save {files.Sub("saved.db")}",
            $"backup export {files.Sub("exported.db")} --archive {archive.Path}",
            $"backup abandon --archive {archive.Path} --cluster-id {id} --force",
            $"tls create {files.Sub("tls")}",
        ];

        foreach (var command in commands)
        {
            var (exitCode, error) = await RunWithFailingSyncsAsync(command);

            Assert.True(exitCode != 0 && error.Contains("cannot be synced", StringComparison.Ordinal), $"{command}: {exitCode}, {error}");
        }

        var left = Directory.GetFiles(files.Path, "*", SearchOption.AllDirectories).Select(Path.GetFileName);
        Assert.Equal(["good.db"], left.Except([".lock", ".gitignore"]));
        Assert.DoesNotContain("is abandoned", (await cluster.ControlAsync("backup", "list")).Output, StringComparison.Ordinal);
    }

    private static async Task<(int ExitCode, string Error)> RunWithFailingSyncsAsync(string command)
    {
        string[] strace = ["-f", "-qq", "-o", "/dev/null", "--seccomp-bpf", "-e", "trace=fsync", "-e", "inject=fsync:error=EIO"];
        var run = await ProgramRun.ToEndAsync(new ProcessStartInfo("strace", [.. strace, ProgramTests.Paxosctl, .. command.Split(' ')]));
        return (run.ExitCode, run.Error);
    }
}
