using Paxos.Disk;
using Paxos.Node.Clustering;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Tests.Clustering;

public sealed class HostStampsTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-stamps-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("acceptor1@0.0", "", null)]
    [InlineData("acceptor1@0.0", "acceptor1@0.0 acceptor2-epoch4@0.4", null)]
    [InlineData("acceptor1@0.0", "acceptor1-epoch2@0.2", "acceptor1-epoch2@0.2")]
    [InlineData("acceptor1@0.0", "acceptor1@0.0 learner1-recovery7@7.0", "learner1-recovery7@7.0")]
    [InlineData("acceptor1@0.0", "acceptor1-recovery7@7.0 learner1-recovery7@7.0", "acceptor1-recovery7@7.0")]
    [InlineData("acceptor1-recovery7@7.0", "acceptor1@9.0", "acceptor1@9.0")]
    [InlineData("acceptor1@9.0", "acceptor1-recovery7-epoch3@7.3", null)]
    public void A_volume_is_refused_once_its_host_has_used_a_later_one(string own, string host, string? successor)
    {
        var options = Prepare(own, host);

        var refusal = Record.Exception(() => HostStamps.Check(options));

        Assert.Equal(successor, refusal is null ? null : $"{VolumeStamp.FindInRefusal(refusal.Message)}");
    }

    [Theory]
    [InlineData("acceptor1@0.0", "", false)]
    [InlineData("acceptor1@0.0", "acceptor1@0.0 acceptor2@0.0", false)]
    [InlineData("acceptor1@0.0", "acceptor2@0.0", true)]
    [InlineData("acceptor1-recovery7@7.0", "acceptor2@0.0", false)]
    [InlineData("acceptor1-recovery7@7.0", "acceptor1@0.0 acceptor2-recovery7@7.0", true)]
    public void An_acceptor_founds_nothing_where_its_store_has_run_without_it(string own, string host, bool onlyJoins) =>
        Assert.Equal(onlyJoins, HostStamps.KeepFromFounding(Prepare(own, host)).Protocol.JoinOnly);

    [Fact]
    public void Stamps_that_cannot_be_read_do_not_count_as_none()
    {
        var options = Prepare("acceptor1@0.0", "acceptor2@torn");
        Assert.Contains("acceptor2.stamp must have", Assert.Throws<DataFolderException>(Check).Message, StringComparison.Ordinal);

        options = options with { Stamps = options.Stamps! with { Folder = $"{folder}/none" } };

        Assert.Contains("cannot be read", Assert.Throws<DataFolderException>(Check).Message, StringComparison.Ordinal);

        void Check() => HostStamps.Check(HostStamps.KeepFromFounding(options));
    }

    private NodeOptions Prepare(string own, string host)
    {
        foreach (var stamp in host.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            File.WriteAllText($"{folder}/{stamp.Split('@', '-')[0]}.stamp", $"{stamp}\n");
        }

        var arguments = $"--name acceptor1 --role acceptor --data data --acceptors acceptor1=127.0.0.1:7000 --volume-stamp {own}";
        return NodeOptionsReader.Read([.. arguments.Split(' '), "--stamps", folder], new Dictionary<string, string>(), out _)!;
    }
}
