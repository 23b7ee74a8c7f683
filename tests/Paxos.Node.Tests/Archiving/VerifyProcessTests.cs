using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary><c>backup verify</c> against a running cluster whose archive is intact, but lacks the newest writes.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class VerifyProcessTests : IDisposable
{
    private readonly ScratchFolder archive = new();

    public void Dispose() => archive.Dispose();

    [Fact]
    public async Task It_fails_while_uploads_fail_and_for_a_lost_last_segment()
    {
        await using var cluster = await ArchivingCluster.StartAsync(1, archive.Path);
        await cluster.Clients[0].PutAsync("a", "1");
        await cluster.ControlAsync("backup", "now", "--wait");
        await cluster.ControlAsync("backup", "verify");

        // Each upload begins in the archive's one hidden folder, which a file now replaces.
        var temporary = Assert.Single(Directory.GetDirectories(archive.Path, ".*"));
        await cluster.UntilArchivedAsync();
        Directory.Delete(temporary);
        await File.WriteAllTextAsync(temporary, "");
        await cluster.Clients[0].PutAsync("a", "2");
        await cluster.UntilAsync("the verification fails", async () => (await VerifyAsync()).ExitCode == 1);
        Assert.Contains("cannot be written", (await VerifyAsync()).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await VerifyAsync("--archive", archive.Path)).ExitCode);

        File.Delete(temporary);
        await cluster.UntilArchivedAsync();
        await cluster.ControlAsync("backup", "verify");

        var log = Assert.Single(Directory.GetDirectories(archive.Path, "log", SearchOption.AllDirectories));
        File.Delete(Directory.GetFiles(log).Max(StringComparer.Ordinal)!);
        Assert.Contains("has uploaded up to slot", (await VerifyAsync()).Output, StringComparison.Ordinal);

        Task<CommandLine.Outcome> VerifyAsync(params string[] options) =>
            CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, "backup", "verify", .. options]);
    }
}
