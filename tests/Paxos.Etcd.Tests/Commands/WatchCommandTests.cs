using System.Text;
using static Paxos.Etcd.Tests.Commands.RunningCommand;

namespace Paxos.Etcd.Tests.Commands;

[Collection(nameof(BothStores))]
public sealed class WatchCommandTests(BothStores stores)
{
    [Theory]
    [InlineData("paxos", "utf-8", "")]
    [InlineData("paxos", "utf-16", "\uFEFF")]
    [InlineData("etcd", "utf-8", "\uFEFF")]
    public async Task Lines_of_input_add_watches_and_ask_for_progress(string store, string encodingName, string byteOrderMark)
    {
        var encoding = Encoding.GetEncoding(encodingName);
        await using var watch = new RunningCommand(stores[store], "watch -i");
        await watch.TypeAsync($"{byteOrderMark}watch 'é 1'\r\nwatch --prefix typed/\nwatch\nwatch \"\nget a\n", encoding);
        Assert.Matches("^Invalid command watch .*A quote must be closed.*Invalid command get a", await watch.Error.ReadAsync(3));

        await OutputOfAsync(stores[store], "put \"é 1\" a");
        Assert.Equal("PUT é 1 a", await watch.Output.ReadAsync(3));
        await OutputOfAsync(stores[store], "put typed/2 b");
        Assert.Equal("PUT typed/2 b", await watch.Output.ReadAsync(3));
        await watch.TypeAsync("progress\n", encoding);
        Assert.Matches(@"^progress notify: \d+$", await watch.Output.ReadAsync(1));

        watch.CloseInput();
        Assert.Equal(3, await watch.ExitAsync());
    }

    [Theory]
    [InlineData("run1", "watch run1 --rev 1")]
    [InlineData("run2", "watch --rev 1 run2 run3")]
    [InlineData("run5", "ETCDCTL_WATCH_KEY=run4 ETCDCTL_WATCH_RANGE_END=run6 watch --rev 1")]
    [InlineData("-run", "watch --rev 1 -- -run")]
    public async Task A_command_gets_the_change_and_its_failure_ends_the_watch(string key, string line)
    {
        const string Script = "echo $ETCD_WATCH_REVISION $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_KEY $ETCD_WATCH_VALUE; exit 7";
        using var pipe = new CommandPipe();
        await OutputOfAsync(stores["paxos"], $"put -- {key} value");

        await using var watch = new RunningCommand(stores["paxos"], $"{line} {pipe.Run(Script)}");

        Assert.Matches($"^\\d+ \"PUT\" \"{key}\" \"value\"$", await pipe.ReadLineAsync());
        Assert.Equal((1, $"PUT {key} value"), (await watch.ExitAsync(), await watch.Output.ReadAsync()));
        Assert.Matches("exit status 7", await watch.Error.ReadAsync());
    }
}
