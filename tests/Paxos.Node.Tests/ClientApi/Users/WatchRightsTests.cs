using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;

namespace Paxos.Node.Tests.ClientApi.Users;

public sealed class WatchRightsTests
{
    [Theory]
    [InlineData("b", "")]
    [InlineData("a", "\0")]
    [InlineData("a", "b\0")]
    [InlineData("", "b")]
    [InlineData("c", "a")]
    public async Task A_watch_beyond_the_callers_keys_is_not_created(string key, string end)
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await using var watch = users.Watch(users.Alice);

        var response = await watch.CreateAsync(key, end);

        Assert.Equal((-1, $"rpc error: code = PermissionDenied desc = {Denied}"), (response.WatchId, response.CancelReason));
    }

    [Fact]
    public async Task Changes_wait_until_the_callers_are_confirmed_and_reach_only_those_who_kept_their_right()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await using var alice = users.Watch(users.Alice);
        await using var root = users.Watch(users.Root);
        await Task.WhenAll(alice.CreateAsync("a", "b"), root.CreateAsync("a", "b"));
        await users.PutAsync(users.Root, "a1");
        Assert.Equal(["2 a1"], await alice.EventsAsync(1));

        Withhold(port, operation => operation is AuthorizeOperation { Right: Right.Read });
        await users.RevokeAsync();
        await users.PutAsync(users.Root, "a2");
        port.Role.Instead = null;

        Assert.Empty(await UntilEndedAsync(alice, Denied));
        Assert.Equal(["2 a1", "3 a2"], await root.EventsAsync(2));
    }

    [Fact]
    public async Task A_stream_without_a_user_must_be_opened_again_and_a_watch_ends_with_its_user()
    {
        await using var port = await StartPortAsync();
        await using var nobody = port.Watch();
        await nobody.CreateAsync("a");

        var users = await EnableAsync(port.Channel);
        Assert.Equal(StatusCode.Unavailable, (await Assert.ThrowsAsync<RpcException>(nobody.NextAsync)).StatusCode);
        await using var again = port.Watch();
        Assert.EndsWith(NoUser, (await again.CreateAsync("a")).CancelReason, StringComparison.Ordinal);

        await using var alice = users.Watch(users.Alice);
        await alice.CreateAsync("a");
        await users.Auth.UserDeleteAsync(new() { Name = "alice" }, users.Root);
        Assert.Empty(await UntilEndedAsync(alice, Denied));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Watches_renewals_and_locks_outlast_their_token_and_no_new_watch_does(bool isNewPassword)
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await using var watch = users.Watch(users.Alice);
        await watch.CreateAsync("a1");
        var lease = new LeaseKeepAliveRequest { ID = (await port.Lease.LeaseGrantAsync(new() { TTL = 600 }, users.Alice)).ID };
        using var renewals = port.Lease.LeaseKeepAlive(users.Alice);
        await RenewAsync();
        var locks = new Protos.Etcd.Lock.LockClient(port.Channel);
        var held = await locks.LockAsync(new() { Name = Bytes("a") }, users.Root);
        var waiting = locks.LockAsync(new() { Name = Bytes("a"), Lease = lease.ID }, users.Alice);
        var queue = new RangeRequest { Key = Bytes("a/"), RangeEnd = Bytes("a0") };
        await Wait.UntilAsync("alice is in the queue", async () => (await port.Kv.RangeAsync(queue, users.Root)).Count == 2);

        if (isNewPassword)
        {
            await users.Auth.UserChangePasswordAsync(new() { Name = "alice", Password = "another" }, users.Root);
        }
        else
        {
            await users.Auth.AuthDisableAsync(new(), users.Root);
            await users.Auth.AuthEnableAsync(new());
        }

        var root = await users.LogInAsync("root");
        await users.PutAsync(root, "a1", valueBytes: 1 << 20);
        await locks.UnlockAsync(new() { Key = held.Key }, root);

        Assert.Equal(["4 a1"], await watch.EventsAsync(1));
        await RenewAsync();
        await waiting;
        Assert.EndsWith(InvalidToken, (await watch.CreateAsync("a2")).CancelReason, StringComparison.Ordinal);

        async Task RenewAsync()
        {
            await renewals.RequestStream.WriteAsync(lease);
            Assert.True(await renewals.ResponseStream.MoveNext());
        }
    }

    [Fact]
    public async Task A_watch_ends_with_its_user_even_if_the_node_only_sees_the_next_user_of_that_name()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await using var former = users.Watch(users.Alice);
        await former.CreateAsync("a");

        Withhold(port, operation => operation is AuthorizeOperation { Right: Right.Read });
        var namesake = await users.ReplaceAliceAsync();
        port.Role.Instead = null;
        await using var current = users.Watch(namesake);
        await current.CreateAsync("a");
        await users.PutAsync(users.Root, "a");

        Assert.Equal(StatusCode.Unavailable, (await Assert.ThrowsAsync<RpcException>(former.NextAsync)).StatusCode);
        Assert.Equal(["2 a"], await current.EventsAsync(1));
    }

    [Fact]
    public async Task Renewals_and_waits_for_a_lock_do_not_pass_to_the_next_user_of_a_name()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        var lease = new LeaseKeepAliveRequest { ID = (await port.Lease.LeaseGrantAsync(new() { TTL = 600 }, users.Alice)).ID };
        using var renewals = port.Lease.LeaseKeepAlive(users.Alice);
        await renewals.RequestStream.WriteAsync(lease);
        await renewals.ResponseStream.MoveNext();
        var locks = new Protos.Etcd.Lock.LockClient(port.Channel);
        var held = await locks.LockAsync(new() { Name = Bytes("a") }, users.Root);
        var waiting = locks.LockAsync(new() { Name = Bytes("a") }, users.Alice);
        await Wait.UntilAsync("the waiter watches the lock", () => port.Role.WatchQueries > 0);

        Withhold(port, operation => operation is AuthorizeOperation { Right: Right.Read });
        await users.ReplaceAliceAsync();
        port.Role.Instead = null;
        await locks.UnlockAsync(new() { Key = held.Key }, users.Root);
        await renewals.RequestStream.WriteAsync(lease);

        Assert.Equal(InvalidToken, (await Assert.ThrowsAsync<RpcException>(() => renewals.ResponseStream.MoveNext())).Status.Detail);
        Assert.Equal(InvalidToken, await RefusalOfAsync(waiting));
    }

    // A learner that has loaded a snapshot no longer knows the earlier passwords, so the node must not need to ask again.
    [Fact]
    public async Task What_one_watch_has_learned_of_a_new_password_holds_for_the_others()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await using var watch = users.Watch(users.Alice);
        await watch.CreateAsync("a1");
        await watch.CreateAsync("a2");
        await users.Auth.UserChangePasswordAsync(new() { Name = "alice", Password = "another" }, users.Root);
        await users.PutAsync(users.Root, "a1");
        await watch.EventsAsync(1);

        Withhold(port, operation => operation is SecretsOperation { Name: "alice" });
        await users.Auth.RoleAddAsync(new() { Name = "unused" }, users.Root);
        await users.PutAsync(users.Root, "a2", valueBytes: 1 << 20);

        Assert.Equal(["3 a2"], await watch.EventsAsync(1));
    }

    [Fact]
    public async Task Forbidden_keys_between_the_watches_of_a_user_end_no_watch_and_are_not_audited()
    {
        using var log = new LogRing(new LogRingOptions(), TimeProvider.System);
        await using var port = await StartAsync(services =>
            services.AddLogging(logging => logging.AddProvider(log).AddFilter<LogRing>(null, LogLevel.Information)));
        var users = await EnableAsync(port.Channel);
        await users.Auth.RoleGrantPermissionAsync(new() { Name = "app", Perm = new() { Key = Bytes("z") } }, users.Root);
        await using var first = users.Watch(users.Alice);
        await using var last = users.Watch(users.Alice);
        await Task.WhenAll(first.CreateAsync("a"), last.CreateAsync("z"));

        await users.Auth.RoleAddAsync(new() { Name = "unused" }, users.Root);
        await users.PutAsync(users.Root, "z");
        Assert.Equal(["2 z"], await last.EventsAsync(1));
        Assert.Empty(ListRefusals());
        await users.Auth.RoleRevokePermissionAsync(new() { Role = "app", Key = Bytes("z") }, users.Root);
        await users.PutAsync(users.Root, "a");

        Assert.Empty(await UntilEndedAsync(last, Denied));
        Assert.Equal(["3 a"], await first.EventsAsync(1));
        Assert.Contains("range=\"z\"", Assert.Single(ListRefusals()), StringComparison.Ordinal);

        IEnumerable<string> ListRefusals() =>
            log.Read(0, LogLevel.Trace).Lines.Select(line => line.Message).Where(line => line.Contains(Denied, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_watch_that_catches_up_reads_in_its_callers_name()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await users.PutAsync(users.Root, "a1");
        await using var root = users.Watch(users.Root);
        await root.CreateAsync("a", "b");
        Withhold(port, operation => operation is ChangesOperation { From: 2 });
        await using var alice = users.Watch(users.Alice);
        await alice.CreateAsync("a", "b", from: 2);

        await users.RevokeAsync();
        port.Role.Instead = null;

        Assert.Empty(await UntilEndedAsync(alice, Denied));
    }

    [Fact]
    public async Task A_caller_who_does_not_read_gets_nothing_that_happened_after_the_revocation()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await using var alice = users.Watch(users.Alice);
        await alice.CreateAsync("a", "b");
        for (var count = 0; count < 8; count++)
        {
            await users.PutAsync(users.Root, "a-before", valueBytes: 1 << 20);
        }

        await users.RevokeAsync();
        await users.PutAsync(users.Root, "a-after");

        Assert.DoesNotContain("a-after", await UntilEndedAsync(alice, Denied));
    }

    [Fact]
    public async Task A_caller_who_waits_for_a_lock_is_refused_when_the_right_is_revoked()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        var locks = new Protos.Etcd.Lock.LockClient(port.Channel);
        await locks.LockAsync(new() { Name = Bytes("a") }, users.Root);
        var waiting = locks.LockAsync(new() { Name = Bytes("a") }, users.Alice);
        await Wait.UntilAsync("the waiter watches the lock", () => port.Role.WatchQueries > 0);

        await users.RevokeAsync();

        Assert.Equal(Denied, await RefusalOfAsync(waiting));
    }

    private static void Withhold(EtcdPort port, Func<Operation, bool> isWithheld) => port.Role.Instead = (request, operation) =>
        isWithheld(Caller.Unwrap(operation).Inner) ? new(request.RequestId, ClientResponseKind.Unavailable, default, "withheld") : null;

    internal static async Task<List<string>> UntilEndedAsync(WatchCaller watch, string reason)
    {
        var keys = new List<string>();
        WatchResponse response;
        while (!(response = await watch.NextAsync()).Canceled)
        {
            keys.AddRange(response.Events.Select(change => change.Kv.Key.ToStringUtf8()));
        }

        Assert.EndsWith(reason, response.CancelReason, StringComparison.Ordinal);
        return keys;
    }
}
