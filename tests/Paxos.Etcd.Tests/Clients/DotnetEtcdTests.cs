using dotnet_etcd;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Etcd.Tests.Servers;

namespace Paxos.Etcd.Tests.Clients;

/// <summary>The NuGet package dotnet-etcd, as its readers use it, with our nodes.</summary>
public sealed class DotnetEtcdTests : IAsyncLifetime
{
    private IServer? server;
    private EtcdClient? client;

    private EtcdClient Client => client!;

    public async Task InitializeAsync()
    {
        server = await Subject.StartAsync();
        client = Connect();
    }

    public async Task DisposeAsync()
    {
        client?.Dispose();
        if (server is not null)
        {
            await server.DisposeAsync();
        }
    }

    [Fact]
    public async Task Keys_are_put_and_read_by_name_and_by_prefix()
    {
        await Client.PutAsync("users/1", "ana");
        await Client.PutAsync("users/2", "bia");
        await Client.PutAsync("visitors", "none");

        Assert.Equal("ana", await Client.GetValAsync("users/1"));
        Assert.Equal(["ana", "bia"], (await Client.GetRangeValAsync("users/")).Values);
        Assert.Equal(2, (await Client.DeleteRangeAsync("users/")).Deleted);
        Assert.Equal(1, (await Client.GetRangeAsync("")).Count);
    }

    [Fact]
    public async Task A_transaction_happens_when_its_comparison_holds()
    {
        var transaction = new TxnRequest();
        transaction.Compare.Add(new Compare
        {
            Key = ByteString.CopyFromUtf8("owner"),
            Target = Compare.Types.CompareTarget.Version,
            Version = 0,
        });
        transaction.Success.Add(new RequestOp
        {
            RequestPut = new PutRequest { Key = ByteString.CopyFromUtf8("owner"), Value = ByteString.CopyFromUtf8("me") },
        });

        Assert.True((await Client.TransactionAsync(transaction)).Succeeded);
        Assert.False((await Client.TransactionAsync(transaction)).Succeeded);
        Assert.Equal("me", await Client.GetValAsync("owner"));
    }

    [Fact]
    public async Task A_watch_tells_what_happens()
    {
        var reported = new TaskCompletionSource<WatchEvent>(TaskCreationOptions.RunContinuationsAsynchronously);
        var request = new WatchRequest
        {
            CreateRequest = new WatchCreateRequest { Key = ByteString.CopyFromUtf8("door"), StartRevision = 1 },
        };
        await Client.WatchAsync(request, (WatchEvent[] events) => Array.ForEach(events, happened => reported.TrySetResult(happened)));

        await Client.PutAsync("door", "open");

        Assert.Equal("open", (await reported.Task.WaitAsync(TimeLimits.Response)).Value);
    }

    [Fact]
    public async Task Keys_end_with_their_lease()
    {
        var lease = await Client.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60 });
        await Client.PutAsync(new PutRequest
        {
            Key = ByteString.CopyFromUtf8("here"),
            Value = ByteString.CopyFromUtf8("yes"),
            Lease = lease.ID,
        });

        var alive = await Client.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = lease.ID, Keys = true });
        await Client.LeaseRevokeAsync(new LeaseRevokeRequest { ID = lease.ID });

        Assert.Equal("here", Assert.Single(alive.Keys).ToStringUtf8());
        Assert.Equal(0, (await Client.GetAsync("here")).Count);
    }

    [Fact]
    public async Task A_lock_is_held_by_one_at_a_time()
    {
        using var other = Connect();
        var held = await Client.LockAsync("printer", await GrantAsync());

        var waiting = other.LockAsync("printer", await GrantAsync());
        var holders = await Client.GetRangeAsync("printer/");
        await Client.UnlockAsync(held.Key.ToStringUtf8());
        var next = await waiting.WaitAsync(TimeLimits.Response);

        Assert.Contains(holders.Kvs, holder => holder.Key == held.Key);
        Assert.NotEqual(held.Key, next.Key);
    }

    [Fact]
    public async Task A_leader_is_elected_and_followed_by_the_next()
    {
        using var other = Connect();
        var first = await Client.CampaignAsync("office", await GrantAsync(), "first");
        var waiting = other.CampaignAsync("office", await GrantAsync(), "second");

        await Client.ProclaimAsync(first.Leader, "first, again");
        var leader = await Client.LeaderAsync("office");
        await Client.ResignAsync(first.Leader);
        await waiting.WaitAsync(TimeLimits.Response);

        Assert.Equal("first, again", leader.Kv.Value.ToStringUtf8());
        Assert.Equal("second", (await Client.LeaderAsync("office")).Kv.Value.ToStringUtf8());
    }

    private async Task<long> GrantAsync() => (await Client.LeaseGrantAsync(new LeaseGrantRequest { TTL = 60 })).ID;

    private EtcdClient Connect() =>
        new($"http://{server!.Endpoint}", configureChannelOptions: options => options.Credentials = ChannelCredentials.Insecure);
}
