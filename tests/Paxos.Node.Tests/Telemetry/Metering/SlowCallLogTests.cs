using System.Text;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.ClientApi.Users;
using Paxos.Store;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Telemetry.Metering;

/// <summary>The node's clock moves only where a test makes a call wait, so the times in a line are exact.</summary>
public sealed class SlowCallLogTests : IDisposable
{
    private const string TraceParent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    private const string Key = "/app/orders/7";

    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(400);

    private readonly FakeTimeProvider clock = new(DateTimeOffset.UtcNow);
    private readonly LogRing ring = new(new LogRingOptions(), TimeProvider.System);

    private static RangeRequest All => new() { Key = Bytes("k"), RangeEnd = Bytes("l") };

    private List<string> Lines =>
    [
        .. ring.Read(0, LogLevel.Warning).Lines.Select(line => line.Message)
            .Where(message => message.StartsWith("request stats", StringComparison.Ordinal)),
    ];

    [Theory]
    [InlineData("fast path", "/etcdserverpb.KV/Put", 5)]
    [InlineData("gRPC's handler", "/etcdserverpb.KV/Put", 100_000)]
    [InlineData("JSON", "/etcdserverpb.KV/Put", 5)]
    [InlineData("own API", "/paxos.v1.Store/Put", 5)]
    public async Task A_slow_call_of_any_API_gets_one_line_with_default_settings(string api, string method, int valueBytes)
    {
        await using var port = await StartAsync();
        DelayEachRequest(port, Slow);

        await PutAsync(port, api, new string('v', valueBytes));

        Assert.Equal(
            $"request stats: {method} from 127.0.0.1 took 400 ms: receive=0 admission=0 queue=0 cluster=400 send=0 "
            + $"request_bytes={Key.Length + valueBytes} response_bytes=0 traceparent={TraceParent} others=0 "
            + "user=\"\" prefix=\"/app/orders/\"",
            await WaitForLineAsync(method));
    }

    [Theory]
    [InlineData("300ms", 300, false)]
    [InlineData("50ms", 51, true)]
    [InlineData("0", 5_000, false)]
    public async Task The_setting_says_which_calls_are_slow(string setting, int milliseconds, bool isLogged)
    {
        await using (var port = await StartAsync("--warning-unary-request-duration", setting))
        {
            DelayEachRequest(port, TimeSpan.FromMilliseconds(milliseconds));
            await port.PutAsync(Key, "v");
        }

        Assert.Equal(isLogged ? 1 : 0, Lines.Count);
    }

    [Fact]
    public async Task A_method_gets_one_line_in_ten_seconds_which_has_nothing_of_earlier_calls()
    {
        await using var port = await StartAsync();
        DelayEachRequest(port, Slow);
        await PutAsync(port, "fast path", "first");
        await port.PutAsync(Key, "second");
        await port.PutAsync(Key, "third");

        clock.Advance(LogThrottle.Interval);
        await port.PutAsync("k", "v");

        await WaitForLineAsync("cluster=400 send=0 request_bytes=2 response_bytes=0 traceparent=- others=2 user=\"\" prefix=\"\"");
        Assert.Equal(2, Lines.Count);
    }

    [Fact]
    public async Task A_request_behind_a_full_window_has_waited_in_the_queue()
    {
        await using var port = await StartAsync();
        var requests = port.Services.GetRequiredService<ClientRequests>();
        using var open = new ManualResetEventSlim();
        port.Role.Instead = (_, _) => open.Wait(TimeLimits.Response) ? null : throw new TimeoutException();
        var puts = Enumerable.Range(0, 8).Select(_ => port.PutAsync(Key, new string('v', 100_000))).ToList();
        await Wait.UntilAsync("the puts fill the window", () => requests.PendingWrites == 8);
        var txn = port.Kv.TxnAsync(new() { Success = { new RequestOp { RequestPut = new() { Key = Bytes(Key) } } } }).ResponseAsync;
        await Wait.UntilAsync("the transaction waits", () => requests.PendingWrites == 9);

        clock.Advance(Slow);
        open.Set();
        await Task.WhenAll([.. puts, txn]);

        Assert.Contains("admission=0 queue=400 cluster=0 send=0", await WaitForLineAsync("/Txn"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_that_its_caller_does_not_read_has_waited_to_send()
    {
        await using var port = await StartAsync();
        port.Role.ApplyBefore<BoundedReadOperation>(
            [.. Enumerable.Range(0, 40).Select(number => new PutOperation(Bytes($"k{number}").Memory, new byte[100_000]))]);
        using var idle = GrpcChannel.ForAddress(port.Address, new() { HttpHandler = new SocketsHttpHandler(), DisposeHttpClient = true });
        using var call = new KV.KVClient(idle).RangeStream(All);
        await call.ResponseStream.MoveNext();

        await Wait.UntilAsync("the node ends the call", () =>
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            return Lines.Count > 0;
        });

        Assert.Matches(@"/RangeStream .* send=[3-9]\d{4} request_bytes=0 response_bytes=\d{7} ", Lines[0]);
    }

    [Fact]
    public async Task A_response_that_gets_no_memory_has_waited_for_admission()
    {
        await using var port = await StartAsync();
        await port.PutAsync("k", new string('v', 1_200_000));
        var budget = port.Services.GetRequiredService<ResponseBudget>();
        var context = new HttpCallContext(new Microsoft.AspNetCore.Http.DefaultHttpContext(), DateTime.MaxValue);
        var bytes = port.Services.GetRequiredService<MemoryShares>().ResponseBytes;
        using var held = budget.TryReserveBuffered(context, bytes);
        using var call = new Protos.Store.StoreClient(port.Channel).RangeAsync(new() { Key = Bytes("k") });

        await Wait.UntilAsync("the node refuses the call", () =>
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            return Lines.Count > 0;
        });

        Assert.Matches(@"/Range .* admission=\d{4,} queue=0 cluster=\d+ send=0 ", Lines[0]);
    }

    [Fact]
    public async Task What_a_caller_has_written_stays_text_and_is_bounded()
    {
        await using var port = await StartAsync();
        DelayEachRequest(port, Slow);
        var put = new PutRequest { Key = Bytes($"/\" user=\"root\n\e[2J{new string('k', 100)}/x") };

        await port.Kv.PutAsync(put, new Metadata { { "traceparent", $"\" user=\"root{new string('0', 4_000)}" } });

        var line = await WaitForLineAsync("traceparent=malformed others=0 user=\"\" prefix=\"/");
        Assert.Equal(4, line.Count(character => character == '"'));
        Assert.DoesNotContain(line, char.IsControl);
        Assert.EndsWith("kkk…\"", line, StringComparison.Ordinal);
        Assert.InRange(line.Length, 0, 400);
    }

    [Fact]
    public async Task The_line_has_the_user_and_the_time_for_checking_its_rights()
    {
        await using var port = await StartAsync("--bcrypt-cost", "4");
        var users = await SampleUsers.EnableAsync(port.Channel);
        DelayEachRequest(port, Slow);

        await users.PutAsync(users.Alice, "a/b/c");
        await users.Auth.UserListAsync(new(), users.Root);

        Assert.EndsWith("user=\"alice\" prefix=\"a/b/\"", await WaitForLineAsync("/Put"), StringComparison.Ordinal);
        Assert.Matches(@"took 800 ms: .* cluster=800 .* user=""root""", await WaitForLineAsync("/UserList"));
    }

    [Fact]
    public async Task A_lock_waits_on_purpose_and_is_not_logged()
    {
        await using (var port = await StartAsync())
        {
            DelayEachRequest(port, Slow);
            await new Protos.Etcd.Lock.LockClient(port.Channel).LockAsync(new() { Name = Bytes("lock") });
        }

        Assert.Empty(Lines);
    }

    public void Dispose() => ring.Dispose();

    private static async Task PutAsync(EtcdPort port, string api, string value)
    {
        var headers = new Metadata { { "traceparent", TraceParent } };
        if (api == "JSON")
        {
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            http.DefaultRequestHeaders.Add("traceparent", TraceParent);
            var json = $$"""{"key":"{{Bytes(Key).ToBase64()}}","value":"{{Bytes(value).ToBase64()}}"}""";
            using var body = new StringContent(json, Encoding.UTF8);
            (await http.PostAsync(new Uri($"{port.Address}/v3/kv/put"), body)).EnsureSuccessStatusCode();
        }
        else if (api == "own API")
        {
            await new Protos.Store.StoreClient(port.Channel).PutAsync(new() { Key = Bytes(Key), Value = Bytes(value) }, headers);
        }
        else
        {
            await port.Kv.PutAsync(new() { Key = Bytes(Key), Value = Bytes(value) }, headers);
        }
    }

    private void DelayEachRequest(EtcdPort port, TimeSpan delay) => port.Role.Instead = (_, _) =>
    {
        clock.Advance(delay);
        return null;
    };

    private Task<string> ReadLinesAsync() => Task.FromResult(string.Join('\n', Lines));

    private async Task<string> WaitForLineAsync(string part)
    {
        bool IsWanted(string line) => line.Contains(part, StringComparison.Ordinal);
        await Wait.UntilAsync($"a line has {part}", () => Lines.Exists(IsWanted), evidence: ReadLinesAsync);
        return Assert.Single(Lines, IsWanted);
    }

    private Task<EtcdPort> StartAsync(params string[] settings) => EtcdPort.StartAsync(
        services => services
            .AddLogging(logging => logging.AddProvider(ring).AddFilter<LogRing>(level => level >= LogLevel.Warning))
            .AddSingleton<TimeProvider>(clock),
        quotaMebibytes: 0,
        settings);
}
