using System.Net;
using System.Text;
using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Store;
using static Paxos.Node.Tests.ClientApi.Users.SampleUsers;

namespace Paxos.Node.Tests.ClientApi.Users;

public sealed class AuthServiceTests
{
    private const string Failed = "etcdserver: authentication failed, invalid user ID or password";

    [Fact]
    public async Task A_store_that_never_had_users_responds_to_calls_about_them()
    {
        await using var port = await StartPortAsync();
        var auth = new SampleUsers(port.Channel).Auth;

        await auth.AuthDisableAsync(new());

        Assert.False((await auth.AuthStatusAsync(new())).Enabled);
        Assert.Empty((await auth.UserListAsync(new())).Users);
        Assert.Equal("etcdserver: root user does not exist", await RefusalOfAsync(auth.AuthEnableAsync(new())));
    }

    [Fact]
    public async Task A_token_ends_with_its_password_and_with_its_user_even_if_the_name_returns()
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        await users.Auth.UserChangePasswordAsync(new() { Name = "alice", Password = "second" }, users.Root);
        Assert.Equal(InvalidToken, await RefusalOfAsync(users.PutAsync(users.Alice, "a")));
        Assert.Equal(Failed, await RefusalOfAsync(users.Auth.AuthenticateAsync(new() { Name = "alice", Password = Password })));

        var second = await users.LogInAsync("alice", "second");
        await users.PutAsync(second, "a");
        await users.Auth.UserDeleteAsync(new() { Name = "alice" }, users.Root);
        await users.Auth.UserAddAsync(new() { Name = "alice", Password = "second" }, users.Root);

        Assert.Equal(InvalidToken, await RefusalOfAsync(users.PutAsync(second, "a")));
    }

    [Fact]
    public async Task A_fixed_token_expires_by_cluster_time_and_its_stream_continues()
    {
        await using var port = await StartPortAsync("--auth-token-fixed");
        var users = await EnableAsync(port.Channel);
        await using var watch = users.Watch(users.Alice);
        await watch.CreateAsync("a");

        port.Role.ClusterTime = (long)TimeSpan.FromDays(1).TotalMilliseconds;

        Assert.Equal(InvalidToken, await RefusalOfAsync(users.PutAsync(users.Alice, "a")));
        var root = await users.LogInAsync("root");
        await users.Auth.RoleAddAsync(new() { Name = "another" }, root);
        await users.PutAsync(root, "a");
        Assert.Equal(["2 a"], await watch.EventsAsync(1));
    }

    [Fact]
    public void A_token_with_any_bit_changed_or_cut_short_or_of_another_key_is_nobodys()
    {
        var signer = new TokenSigner(new AccessState(5, 5, new byte[AccessTable.TokenKeyBytes]));
        var token = signer.Sign(new User("alice", default, Stamp: 2, []), endsAt: 7);
        var changed = Enumerable.Range(0, token.Length * 8)
            .Select(bit => $"{token[..(bit / 8)]}{(char)(token[bit / 8] ^ (1 << (bit % 8)))}{token[((bit / 8) + 1)..]}");

        Assert.Equal(new Caller(CallerKind.Token, "alice") { Stamp = 2, EndsAt = 7, KeyRevision = 5 }, signer.Verify(token));
        Assert.All(changed.Concat(token.Select((_, length) => token[..length])), other => Assert.Null(signer.Verify(other)));
        Assert.Null(new TokenSigner(signer.State with { TokenKey = "another key"u8.ToArray() }).Verify(token));
    }

    [Theory]
    [InlineData("alice")]
    [InlineData("nobody")]
    public async Task The_eleventh_try_is_refused_whatever_the_password_and_whether_the_name_exists(string name)
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        for (var attempt = 0; attempt < LoginCheck.FailuresMax; attempt++)
        {
            Assert.Equal(Failed, await RefusalOfAsync(users.Auth.AuthenticateAsync(new() { Name = name, Password = "guess" })));
        }

        var refusal = await RefusalOfAsync(users.Auth.AuthenticateAsync(new() { Name = name, Password = Password }));

        Assert.Equal("etcdserver: too many requests", refusal);
    }

    [Fact]
    public async Task A_thousand_equal_logins_share_one_comparison_and_an_unknown_name_costs_one_too()
    {
        var hashes = 0;
        var hasher = new PasswordHasher(cost: 4, isBusy: () => Interlocked.Increment(ref hashes) > 0, TimeProvider.System);
        var logins = new LoginCheck(hasher, TimeProvider.System);
        var hash = await hasher.HashAsync(Password, string.Empty);

        var answers = await Task.WhenAll(Enumerable.Range(0, 1_000).Select(_ => logins.IsCorrectAsync("a", Password, hash, null)));

        Assert.All(answers, Assert.True);
        Assert.False(await logins.IsCorrectAsync("nobody", string.Empty, default, null));
        Assert.Equal(3, hashes);
    }

    [Fact]
    public async Task Passwords_and_hashes_that_bcrypt_cannot_take_are_refused_with_the_rule()
    {
        var hasher = new PasswordHasher(cost: 4, isBusy: () => false, TimeProvider.System);
        var longest = new string('ä', PasswordHasher.PasswordBytesMax / 2);
        var hash = await hasher.HashAsync(longest, string.Empty);
        var slow = Convert.ToBase64String([.. "$2a$31"u8, .. hash[6..]]);

        Assert.True(await hasher.VerifyAsync(longest, await hasher.HashAsync(string.Empty, Convert.ToBase64String(hash))));
        Assert.False(await hasher.VerifyAsync(longest + "x", hash));
        foreach (var (password, hashed, rule) in new[] { (longest + "x", "", "It has 73"), ("", "abcd", "bcrypt"), ("", slow, "It is 31") })
        {
            var refusal = await Assert.ThrowsAsync<RpcException>(() => hasher.HashAsync(password, hashed));
            Assert.Contains(rule, refusal.Status.Detail, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("/v3/kv/put", null, HttpStatusCode.BadRequest)]
    [InlineData("/v3/kv/put", "", HttpStatusCode.OK)]
    [InlineData("/v3/kv/put", "Bearer ", HttpStatusCode.OK)]
    [InlineData("/v3/kv/put", "x", HttpStatusCode.Unauthorized)]
    [InlineData("/v3/maintenance/defragment", "", HttpStatusCode.Forbidden)]
    [InlineData("/v3beta/maintenance/snapshot", "", HttpStatusCode.Forbidden)]
    public async Task The_json_gateway_has_the_same_rules(string path, string? prefix, HttpStatusCode expected)
    {
        await using var port = await StartPortAsync();
        var users = await EnableAsync(port.Channel);
        using var http = new HttpClient();
        using var body = new StringContent("""{"key":"YQ=="}""", Encoding.UTF8);
        http.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", prefix is null ? null : prefix + users.Alice[0].Value);

        using var response = await http.PostAsync(new Uri(port.Address + path), body);

        Assert.Equal(expected, response.StatusCode);
    }
}
