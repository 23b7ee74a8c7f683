using Paxos.Administration.Failures;
using Paxos.Cli.Local;

namespace Paxos.Node.Tests.Cli;

/// <summary>What <c>local</c> does with its folder while no node runs.</summary>
public sealed class LocalDirectoryTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-local-").FullName;
    private readonly IReadOnlyList<LocalNode> layout = LocalLayout.Documented;
    private readonly LocalDirectory directory;

    public LocalDirectoryTests()
    {
        directory = new LocalDirectory(Root, layout);
        directory.Lock().Dispose();
    }

    private string Root => Path.Combine(folder, "cluster");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("logs", "up", "--fresh", "--node-binary", "/bin/false")]
    [InlineData("photos", "up", "--node-binary", "/bin/false")]
    [InlineData("photos", "down")]
    public async Task A_folder_with_other_files_is_left_as_it_is(string content, params string[] arguments)
    {
        var mine = Path.Combine(folder, "mine");
        File.WriteAllText($"{Directory.CreateDirectory($"{mine}/{content}")}/file", "");

        var result = await CommandLine.RunAsync(["local", .. arguments, "--directory", mine]);

        Assert.Equal(1, result.ExitCode);
        Assert.Contains($"'{mine}/{content}' was not written by paxosctl", result.Error, StringComparison.Ordinal);
        Assert.Equal(2, Directory.GetFileSystemEntries(mine, "*", SearchOption.AllDirectories).Length);
    }

    [Fact]
    public void Copied_data_folders_are_taken_with_whatever_is_beside_them()
    {
        var copy = new LocalDirectory(folder, layout);
        Directory.CreateDirectory(Path.Combine(folder, "acceptor1"));

        Assert.Null(Record.Exception(copy.CheckIsOurs));
    }

    [Fact]
    public void A_folder_in_a_suggested_command_is_quoted_for_the_shell() =>
        Assert.EndsWith(@" --directory '/Ana'\''s data'", new LocalHints("/Ana's data").Down, StringComparison.Ordinal);

    [Fact]
    public void Deleting_data_leaves_what_is_not_the_nodes()
    {
        directory.WriteClusterFile();
        Directory.CreateDirectory(directory.DataOf(layout[0]));
        File.WriteAllText(Path.Combine(Root, "mine.txt"), "mine");

        directory.DeleteData();

        Assert.False(Directory.Exists(directory.DataOf(layout[0])));
        Assert.True(File.Exists(Path.Combine(Root, "mine.txt")));
    }

    [Fact]
    public void Data_without_our_cluster_file_is_not_deleted()
    {
        Directory.CreateDirectory(directory.DataOf(layout[0]));

        var failure = Assert.Throws<CommandFailure>(directory.DeleteData);

        Assert.Contains("has no cluster.yaml that paxosctl wrote", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_with_a_foreign_cluster_file_is_left_alone()
    {
        File.WriteAllText(directory.ClusterFile, "nodes: []\n");

        var failure = Assert.Throws<CommandFailure>(directory.Lock);

        Assert.Contains("was not written by paxosctl", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Two_commands_do_not_work_in_one_folder_at_once()
    {
        using var first = directory.Lock();

        var failure = Assert.Throws<CommandFailure>(directory.Lock);

        Assert.Contains("Another 'paxosctl local' is running", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_knows_which_layout_was_started_last()
    {
        new LocalDirectory(Root, LocalLayout.Combined).WriteClusterFile();

        var result = await CommandLine.RunAsync("local", "status", "--directory", Root);

        Assert.Equal(4, result.Lines.Length);
        Assert.Matches("^node3 +proposer,acceptor,learner,client +- +stopped +no +http://localhost:8003/view-logs$", result.Lines[3]);
    }

    [Fact]
    public async Task A_program_that_does_not_exist_is_named()
    {
        var result = await CommandLine.RunAsync("local", "up", "--node-binary", Path.Combine(folder, "nothing"));

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("The node's program must be an existing file.", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stopping_where_nothing_runs_says_so()
    {
        var result = await CommandLine.RunAsync("local", "down", "--directory", Path.Combine(folder, "nothing"));

        Assert.Equal(0, result.ExitCode);
        Assert.Equal("No node is running.\n", result.Output);
        Assert.False(Directory.Exists(Path.Combine(folder, "nothing")));
    }

    [Fact]
    public async Task Status_shows_nodes_that_do_not_run()
    {
        var result = await CommandLine.RunAsync("local", "status", "--directory", Root);

        Assert.Equal(0, result.ExitCode);
        Assert.Equal(11, result.Lines.Length);
        Assert.Matches("^acceptor2 +acceptor +- +stopped +no +http://localhost:8005/view-logs$", result.Lines[5]);
    }
}
