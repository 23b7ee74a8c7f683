using Paxos.Administration.Failures;
using Paxos.Cli.Local;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Cli;

public sealed class LocalReplicaTests
{
    [Fact]
    public void Options_and_variables_reach_the_cluster_file_with_absolute_paths()
    {
        using var folder = new ScratchFolder();
        var password = Path.Combine(folder.Path, "password");
        File.WriteAllText(password, "secret");
        var directory = new LocalDirectory(folder.Path, LocalLayout.Combined);

        directory.SetReplica(Read($"--replica-password-file {Path.GetRelativePath(".", password)}", "http://a:1,http://b:2")!);
        directory.WriteClusterFile();

        Assert.Matches(
            $"replicaOf:\n.*http://a:1.*\n.*http://b:2.*\nreplicaPasswordFile: .?{password}", File.ReadAllText(directory.ClusterFile));
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("--replica-of none", "")]
    public void Saved_settings_stay_until_they_are_removed(string line, string? settings) => Assert.Equal(settings, Read(line));

    [Theory]
    [InlineData("--replica-of etcd:2379", "One is 'etcd:2379'")]
    [InlineData("--replica-user copier", "--replica-user needs --replica-of")]
    [InlineData("--replica-of http://a:1 --replica-user copier", "needs --replica-password-file")]
    [InlineData("--replica-of http://a:1 --replica-ca-file /missing.pem", "/missing.pem")]
    public void Mistakes_are_refused(string line, string words) =>
        Assert.Contains(words, Assert.ThrowsAny<CommandFailure>(() => Read(line)).Message, StringComparison.Ordinal);

    private static string? Read(string line, string? source = null)
    {
        var up = new System.CommandLine.Command("up");
        var replica = new LocalReplica(up);
        return replica.Read(up.Parse(line), name => name == "PAXOS_REPLICA_OF" ? source : null);
    }
}
