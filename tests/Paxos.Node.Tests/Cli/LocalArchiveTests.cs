using Paxos.Cli.Local;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Cli;

/// <summary>Which keys <c>local up</c> tries a restore with. None of the files exists, so the refusal names the one that counts.</summary>
public sealed class LocalArchiveTests
{
    [Theory]
    [InlineData("/kept keys", "")]
    [InlineData("/variable", "/variable")]
    [InlineData("/archive", "/variable", "--archive-key-file=/archive")]
    [InlineData("/begin", "", "--archive-key-file=/archive", "--begin-key-file=/begin")]
    public async Task The_keys_of_the_source_are_those_that_a_node_would_take(string keys, string variable, params string[] options)
    {
        using var folder = new ScratchFolder();
        var directory = new LocalDirectory(folder.Path, LocalLayout.Documented);
        directory.SetArchive($"archive: {folder.Path}\narchiveKeyFile: '/kept keys'\n", restoreSettings: null);

        var result = await CommandLine.RunAsync(
            ["local", "up", "--directory", folder.Path, "--node-binary=/bin/false", "--begin-from", folder.Path, .. options],
            Stream.Null,
            new() { ["PAXOS_ARCHIVE_KEY_FILE"] = variable });

        Assert.Contains($"{keys} cannot be read", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--restore-from")]
    [InlineData("--begin-from")]
    public void The_restore_source_has_both_names(string option)
    {
        var up = new System.CommandLine.Command("up");
        _ = new LocalArchive(up);

        Assert.Equal("backups", up.Parse([option, "backups"]).GetValue<string>("--restore-from"));
    }
}
