using static Paxos.Etcd.Tests.Commands.RunningCommand;

namespace Paxos.Etcd.Tests.Commands;

[Collection(nameof(BothStores))]
public sealed class MirrorCommandTests(BothStores stores)
{
    [Theory]
    [InlineData("etcd", "paxos", "in/", "--dest-prefix copy/", "copy/m")]
    [InlineData("paxos", "etcd", "out/", "--no-dest-prefix", "m")]
    public async Task More_keys_than_a_transaction_takes_are_copied_and_deleted(
        string from, string to, string prefix, string option, string copies)
    {
        var numbers = Enumerable.Range(100, 200).ToArray();
        foreach (var part in numbers.Chunk(100))
        {
            await using var txn = new RunningCommand(stores[from], "txn");
            await txn.TypeAsync($"\n{string.Concat(part.Select(number => $"put {prefix}m{number} {number}\n"))}\n\n");
            Assert.Equal(0, await txn.ExitAsync());
        }

        await using var watch = new RunningCommand(stores[to], $"watch {copies} --prefix --rev 1");
        await using var mirror = new RunningCommand(stores[from], $"make-mirror {stores[to]} --prefix {prefix} {option}");
        Assert.Matches("keys: 200", await mirror.Error.ReadAsync(1));
        await OutputOfAsync(stores[from], $"del {prefix} --prefix");

        Assert.Equal(string.Join(' ', numbers.Select(number => $"PUT {copies}{number} {number}")), await watch.Output.ReadAsync(600));
        Assert.Equal(string.Join(' ', numbers.Select(number => $"DELETE {copies}{number}")), await watch.Output.ReadAsync(400));
    }

    [Fact]
    public async Task Large_values_are_copied_and_a_stopped_mirror_continues_at_the_revision_that_it_names()
    {
        var source = stores["etcd"];
        var destination = stores["paxos"];
        var large = new string('v', 900_000);
        await OutputOfAsync(source, $"put big/1 {large}");
        await OutputOfAsync(source, $"put big/2 {large}");
        await using var first = new RunningCommand(source, $"make-mirror {destination} --prefix big/");
        Assert.Matches("keys: 2", await first.Error.ReadAsync(1));
        Assert.Equal(0, await first.InterruptAsync());
        var option = (await first.Error.ReadAsync()).Split("Continue with ")[1].TrimEnd('.');
        await OutputOfAsync(source, "put big/3 later");

        await using var second = new RunningCommand(source, $"make-mirror {destination} --prefix big/ {option}");

        await using var watch = new RunningCommand(destination, "watch big/ --prefix --rev 1");
        Assert.Equal($"PUT big/1 {large} PUT big/2 {large} PUT big/3 later", await watch.Output.ReadAsync(9));
    }
}
