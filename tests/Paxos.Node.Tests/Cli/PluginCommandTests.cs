namespace Paxos.Node.Tests.Cli;

public sealed class PluginCommandTests : IDisposable
{
    private readonly string home = Directory.CreateTempSubdirectory("paxos plugin").FullName;

    public PluginCommandTests() => File.WriteAllText($"{home}/paxosctl", "");

    private string Bin => $"{home}/.local/bin";

    private string?[] Targets => [.. new DirectoryInfo(Bin).EnumerateFileSystemInfos().Select(entry => entry.LinkTarget)];

    public void Dispose() => Directory.Delete(home, recursive: true);

    [Fact]
    public async Task Install_replaces_links_to_an_older_paxosctl_and_uninstall_removes_them()
    {
        Directory.CreateDirectory(Bin);
        File.CreateSymbolicLink($"{Bin}/kubectl-paxos", "/deleted/paxosctl");

        Assert.Equal((0, ""), await RunAsync("install", path: $"{Bin}/:{home}"));
        Assert.Equal(Enumerable.Repeat($"{home}/paxosctl", 2), Targets);
        Assert.Equal((0, ""), await RunAsync("uninstall", path: home));
        Assert.Empty(Targets);
    }

    [Fact]
    public async Task A_folder_that_is_not_on_the_path_gets_a_warning()
    {
        var (exitCode, error) = await RunAsync("install", path: home);

        Assert.Equal(0, exitCode);
        Assert.Contains($"'{Bin}' is not on the PATH", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("install", "kubectl-paxos")]
    [InlineData("install", "kubectl_complete-paxos")]
    [InlineData("uninstall", "kubectl-paxos")]
    public async Task Another_program_of_the_same_name_is_left_alone(string command, string name)
    {
        Directory.CreateDirectory(Bin);
        File.WriteAllText($"{Bin}/{name}", "mine");

        var (exitCode, error) = await RunAsync(command, path: home);

        Assert.Equal(1, exitCode);
        Assert.Contains($"'{Bin}/{name}' is not a link to paxosctl", error, StringComparison.Ordinal);
        Assert.Null(Assert.Single(Targets));
    }

    private async Task<(int ExitCode, string Error)> RunAsync(string command, string path)
    {
        var result = await CommandLine.RunAsync(["plugin", command], Stream.Null, new() { ["HOME"] = home, ["PATH"] = path });
        return (result.ExitCode, result.Error);
    }
}
