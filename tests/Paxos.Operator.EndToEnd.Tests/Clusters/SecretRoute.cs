using System.Collections.Concurrent;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Paxos.Processes.Load;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>
/// Calls as an application that has read a user's Secret once. It keeps one connection, and after a failure opens another to the next
/// address. Like etcd's clients it repeats a call whose token was refused, and it repeats no other.
/// </summary>
/// <param name="key">The Secret's key with the addresses.</param>
internal sealed class SecretRoute(IReadOnlyDictionary<string, string> secret, string key) : IRoute, IDisposable
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);

    private readonly Uri[] addresses = [.. secret[key].Split(',').Select(address => new Uri(address))];
    private readonly ConcurrentDictionary<int, Lazy<StoreClient>> connections = new();
    private volatile string token = "";
    private int current;

    /// <summary>Whether the address may lead to an etcd.</summary>
    public bool IsEtcd { get; init; }

    public async Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken)
    {
        var number = current;
        try
        {
            return await CallAsUserAsync(ConnectionOf(number), kind, call, cancellationToken);
        }
        catch (RpcException failure) when (
            kind != CallKind.Stream && failure.StatusCode is StatusCode.Unavailable or StatusCode.DeadlineExceeded)
        {
            Interlocked.CompareExchange(ref current, number + 1, number);
            throw;
        }
    }

    public async Task LogInAsync()
    {
        var auth = new Auth.AuthClient(ConnectionOf(current).Channel);
        var request = new AuthenticateRequest { Name = secret["username"], Password = secret["password"] };
        token = (await auth.AuthenticateAsync(request, deadline: DateTime.UtcNow + StoreClient.LongTimeout)).Token;
    }

    public void Dispose() => connections.Values.ToList().ForEach(connection => connection.Value.Dispose());

    private StoreClient ConnectionOf(int number) =>
        connections.GetOrAdd(number, _ => new(() => Connect(addresses[number % addresses.Length]))).Value;

    private StoreClient Connect(Uri address) =>
        new(address.Host, address.Port, CallTimeout, ClientTls.FromPem(secret["ca.crt"], null, address.Host));

    private async Task<T> CallAsUserAsync<T>(
        StoreClient client, CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken)
    {
        try
        {
            return await client.CallAsync(kind, WithTokenAsync, cancellationToken);
        }
        catch (RpcException failure) when (LoginHandler.IsStaleToken(failure.Status.Detail))
        {
            await LogInAsync();
            return await client.CallAsync(kind, WithTokenAsync, cancellationToken);
        }

        Task<T> WithTokenAsync(CallInvoker invoker, CallOptions options) =>
            call(IsEtcd ? invoker.Intercept(new ProgressRequestFilter()) : invoker, options.WithHeaders([new("token", token)]));
    }
}
