using static Paxos.Etcd.Tests.Commands.RunningCommand;

namespace Paxos.Etcd.Tests.Commands;

[Collection(nameof(BothStores))]
public sealed class LockCommandTests(BothStores stores)
{
    [Theory]
    [MemberData(nameof(BothStores.Names), MemberType = typeof(BothStores))]
    public async Task A_lock_passes_on_when_its_holder_is_interrupted_and_not_when_a_waiter_is(string store)
    {
        await using var holder = new RunningCommand(stores[store], "lock queue --ttl 600");
        var key = await holder.Output.ReadAsync(1);
        await using var second = new RunningCommand(stores[store], "lock queue --ttl 600");
        Assert.Matches(key, await second.Error.ReadAsync(1));
        await using var third = new RunningCommand(stores[store], "lock queue --ttl 600");
        Assert.DoesNotMatch(key, await third.Error.ReadAsync(1));

        Assert.Equal((1, ""), (await second.InterruptAsync(), await second.Output.ReadAsync()));
        Assert.Matches(key, await third.Error.ReadAsync(1));
        Assert.Equal(0, await holder.InterruptAsync());

        Assert.Equal(await third.Output.ReadAsync(1), await OutputOfAsync(stores[store], "get queue/ --prefix"));
    }

    [Theory]
    [MemberData(nameof(BothStores.Names), MemberType = typeof(BothStores))]
    public async Task A_lost_lease_ends_the_command_with_its_children(string store)
    {
        using var pipe = new CommandPipe();
        await using var holder = new RunningCommand(
            stores[store], $"lock lost --ttl 600 {pipe.Run("sleep 600 & echo $ETCD_LOCK_KEY/$ETCD_LOCK_REV; wait")}");
        var variables = await pipe.ReadLineAsync();
        Assert.Matches(@"^lost/[0-9a-f]+/\d+$", variables);

        await OutputOfAsync(stores[store], $"lease revoke {variables!.Split('/')[1]}");

        Assert.Equal(1, await holder.ExitAsync());
        Assert.Matches("session expired", await holder.Error.ReadAsync());
        Assert.Null(await pipe.ReadLineAsync());
    }

    [LongFact]
    public async Task A_command_that_ignores_signals_keeps_the_lock_and_is_killed_when_it_is_lost()
    {
        using var pipe = new CommandPipe();
        await using var holder = new RunningCommand(stores["paxos"], $"lock deaf --ttl 600 {pipe.Run("trap '' TERM; echo; sleep 600")}");
        await pipe.ReadLineAsync();

        var exit = holder.InterruptAsync();
        Assert.Matches("Sent SIGTERM", await holder.Error.ReadAsync(1));
        Assert.Equal("1", await OutputOfAsync(stores["paxos"], "del deaf/ --prefix"));

        Assert.Equal(1, await exit);
        Assert.Null(await pipe.ReadLineAsync());
    }

    [LongFact]
    public async Task A_holder_that_reaches_no_node_gives_up()
    {
        var server = await Servers.PaxosServer.StartAsync();
        await using var holder = new RunningCommand(server.Endpoint, "lock alone");
        await using (server)
        {
            await holder.Output.ReadAsync(1);
        }

        Assert.Equal(1, await holder.ExitAsync());
        Assert.Matches("session expired", await holder.Error.ReadAsync());
    }

    [Theory]
    [InlineData("exit 42", 42)]
    [InlineData("kill -PIPE $$", 141)]
    [InlineData("cat", 0)]
    public async Task The_lock_is_released_and_the_exit_code_is_the_commands(string script, int exitCode)
    {
        await using var holder = new RunningCommand(stores["paxos"], $"lock code --ttl 600 -- sh -c \"{script}\"");

        Assert.Equal(exitCode, await holder.ExitAsync());
        Assert.Empty(await OutputOfAsync(stores["paxos"], "get code/ --prefix"));
    }

    [Theory]
    [MemberData(nameof(BothStores.Names), MemberType = typeof(BothStores))]
    public async Task An_observer_sees_each_leader_and_no_candidate(string store)
    {
        await using var observer = new RunningCommand(stores[store], "elect -l office");
        await using var first = new RunningCommand(stores[store], "elect office one");
        var key = await first.Output.ReadAsync(1);
        Assert.Equal($"{key} one", await observer.Output.ReadAsync(2));
        await using var second = new RunningCommand(stores[store], "elect office two");
        await second.Error.ReadAsync(1);

        await OutputOfAsync(stores[store], $"put {key} proclaimed --ignore-lease");
        Assert.Equal(0, await first.InterruptAsync());

        Assert.Equal($"{key} proclaimed {await second.Output.ReadAsync(1)} two", await observer.Output.ReadAsync(4));
        Assert.Equal(0, await observer.InterruptAsync());
    }
}
