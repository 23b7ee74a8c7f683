namespace Paxos.Etcd.Tests.Replicas;

/// <summary>A replica gives nobody what its source would refuse.</summary>
[Trait("Rule", "U4")]
public sealed class ReplicaAccessTests : ReplicaOfEtcd
{
    private const string NoUser = "user name is empty";
    private const string Read = "get colour --consistency s";

    [Fact]
    public async Task The_sources_users_apply_during_the_copy()
    {
        await Source.RunAsync($"put large {new string('x', 20_000)}", "compaction 3");
        await Source.EnableUsersAsync();
        Replica.SetSource(Source);
        Replica.SetSourceLogin("root", "top");
        Replica.Variables["PAXOS_MAX_REQUEST_BYTES"] = "10000";

        await Replica.StartAsync();

        await Replica.AssertRefusesAsync("logs", $"{NoUser}|source's users");
        await Replica.UntilSucceedsAsync("logs --user root:top");
        await Replica.AssertRefusesAsync("alarm disarm", NoUser);
        await Replica.AssertRefusesAsync("replica status", NoUser);
        await Replica.AssertRefusesAsync($"{Read} --user root:top", "copying");
    }

    [Fact]
    public async Task A_standby_is_locked_when_its_source_demands_a_login_and_follows_once_it_has_one()
    {
        await Replica.ReplicateAsync(Source);

        await Source.EnableUsersAsync();

        await Replica.UntilRefusesAsync(Read, NoUser);
        await Source.KillAsync();
        await Replica.RestartAsync();
        await Replica.AssertRefusesAsync(Read, NoUser);
        await Source.StartAsync();
        await Source.RunAsync("put colour red");
        Replica.SetSourceLogin("root", "top");
        Replica.Login = Source.Login;
        await Replica.RestartAsync();
        await Replica.UntilStateAsync("Streaming");
        await Replica.AssertEqualsAsync(Source);
    }

    [Fact]
    public async Task A_locked_standby_without_a_root_says_why_and_can_be_given_one()
    {
        await Replica.ReplicateAsync(Source);
        await Replica.KillAsync();
        await Source.EnableUsersAsync();
        await Replica.StartAsync();
        await Replica.UntilRefusesAsync(Read, NoUser);
        Assert.Equal("GiveLogin", $"{(await Replica.UntilStateAsync("SourceDenied"))["advice"]![0]}");
        await Source.KillAsync();
        await Replica.AssertRefusesAsync("replica status", "initial-root-password-file");

        Replica.SetInitialRoot("rescue");
        await Replica.RestartAsync();

        await Replica.UntilSucceedsAsync("replica promote --force --failover --yes --user root:rescue");
        Assert.Equal("green", await Replica.GetAsync("colour --user root:rescue"));
    }

    [Theory]
    [InlineData("wrong", "reinit")]
    [InlineData("top", "resync")]
    public async Task A_stopped_replica_whose_source_gets_users_refuses_everything_but_a_repair(string password, string repair)
    {
        await StopAndCloseAsync(password);

        await Replica.AssertRefusesAsync($"snapshot save {Replica.Folder}/stolen.db", "source's users");
        Replica.SetSourceLogin("root", "top");
        Replica.Login = Source.Login;
        await Replica.UntilSucceedsAsync($"replica {repair} --yes");
        await Replica.UntilStateAsync("Streaming");
        await Replica.AssertEqualsAsync(Source);
    }

    [Theory]
    [InlineData("wrong")]
    [InlineData("top")]
    public async Task A_stopped_replica_stays_closed_when_its_source_is_lost_and_is_promoted_by_a_root_of_its_own(string password)
    {
        await StopAndCloseAsync(password);

        await Source.KillAsync();

        await Replica.UntilRefusesAsync(Read, "initial-root-password-file");
        await Replica.RestartAsync();
        await Replica.AssertRefusesAsync(Read, "serves nobody|cannot check|does not know yet");
        await Replica.UntilRefusesAsync("replica promote --force --failover --yes --timeout 3s", "initial-root-password-file");
        Replica.SetInitialRoot("rescue");
        await Replica.RestartAsync();
        await Replica.UntilSucceedsAsync("replica promote --force --failover --yes --user root:rescue");
        Assert.Equal("green", await Replica.GetAsync("colour --user root:rescue"));
        await Replica.AssertRefusesAsync(Read, NoUser);
    }

    private async Task StopAndCloseAsync(string password)
    {
        Replica.SetSourceLogin("root", password);
        await Replica.ReplicateAsync(Source);
        await Replica.KillAsync();
        await Source.RunAsync("put a 1", "put a 2", "put a 3", "compaction 5");
        await Replica.StartAsync();
        await Replica.UntilStateAsync("SourceCompacted");
        await Source.EnableUsersAsync();
        await Replica.UntilRefusesAsync(Read, "source's users");
    }
}
