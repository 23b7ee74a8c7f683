using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Users;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Events that wait for a caller are joined into few responses, and take their memory once.</summary>
public sealed class WatchOutboxTests : IAsyncLifetime
{
    private readonly ByteBudget budget = new(64 << 20);
    private EtcdPort port = null!;

    private WatchResponses Responses => port.Services.GetRequiredService<WatchRegistry>().Responses;

    public async Task InitializeAsync() => port = await EtcdPort.StartAsync();

    public Task DisposeAsync() => port.DisposeAsync().AsTask();

    [Fact]
    public async Task Events_join_the_response_that_waits_but_overtake_no_report_of_progress()
    {
        using var outbox = new WatchOutbox(budget, CancellationToken.None);
        var (one, other) = (Watch(outbox, id: 1), Watch(outbox, id: 2));

        outbox.TryAdd(one, Events(revision: 2), Responses);
        outbox.TryAdd(other, Events(revision: 3), Responses);
        outbox.TryAdd(one, Events(revision: 4), Responses);
        outbox.TryAdd(other, Responses.Progress(WatchResponses.NoWatch, 5));
        outbox.TryAdd(one, Events(revision: 6), Responses);

        Assert.Equal(["1 at 4: 2 4", "2 at 3: 3", "-1 at 5: ", "1 at 6: 6"], await TakeAllAsync(outbox));
        outbox.TryAdd(one, Events(revision: 7), Responses);
        Assert.Equal(["1 at 7: 7"], await TakeAllAsync(outbox));
        Assert.Equal(0, budget.Used);
    }

    [Fact]
    public async Task Events_for_many_watches_and_streams_count_once_until_the_last_has_sent_or_ended()
    {
        var events = Events(revision: 2, valueBytes: 1 << 20);
        using var reading = new WatchOutbox(budget, CancellationToken.None);
        using (var ending = new WatchOutbox(budget, CancellationToken.None))
        {
            Assert.All(Enumerable.Range(0, 2_000), id => Assert.True(reading.TryAdd(Watch(reading, id), events, Responses)));
            Assert.True(ending.TryAdd(Watch(ending, id: 1), events, Responses));
            Assert.InRange(budget.Used, 1 << 20, 2 << 20);

            Assert.Equal(2_000, (await TakeAllAsync(reading)).Count);
            Assert.InRange(budget.Used, 1 << 20, 2 << 20);
        }

        Assert.Equal(0, budget.Used);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(100_000)]
    public async Task A_caller_that_does_not_read_holds_a_few_megabytes_in_responses_that_any_client_takes(int valueBytes)
    {
        using var outbox = new WatchOutbox(budget, CancellationToken.None);
        var watcher = Watch(outbox, id: 1);

        var added = Enumerable.Range(2, 1_000_000).TakeWhile(revision => outbox.TryAdd(watcher, Events(revision, valueBytes), Responses));

        Assert.InRange(added.Count(), 10, 20_000);
        Assert.InRange(budget.Used, 1, 5 << 20);
        Assert.InRange((await outbox.TakeAsync())!.Join().CalculateSize(), 1, 300_000);
    }

    private static Watcher Watch(WatchOutbox outbox, long id) =>
        new(id, new WatchOptions(Credentials.Node, WatchRange.FromRequest(EtcdPort.Bytes("k"), ByteString.Empty), 0), outbox, position: 1);

    private static SharedEvents Events(long revision, int valueBytes = 1) =>
        new([new Event { Kv = new KeyValue { ModRevision = revision, Value = ByteString.CopyFrom(new byte[valueBytes]) } }], watches: 2);

    private static async Task<List<string>> TakeAllAsync(WatchOutbox outbox)
    {
        var taken = new List<string>();
        while (!outbox.IsEmpty && await outbox.TakeAsync() is { } item)
        {
            var response = item.Join();
            var revisions = string.Join(' ', response.Events.Select(change => change.Kv.ModRevision));
            taken.Add($"{response.WatchId} at {response.Header.Revision}: {revisions}");
            outbox.OnSent(item);
        }

        return taken;
    }
}
