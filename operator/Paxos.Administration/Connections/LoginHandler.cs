using Grpc.Core;
using Paxos.Administration.Security;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Administration.Connections;

/// <summary>Adds the user's auth token to each call of a channel. Logs in first if there is no token yet.</summary>
public sealed class LoginHandler(
    HttpMessageHandler inner, Credentials credentials, Func<AuthenticateRequest, Task<AuthenticateResponse>> authenticate)
    : DelegatingHandler(inner)
{
    private const string LoginPath = "/etcdserverpb.Auth/Authenticate";

    // A call that fails with one of these errors was not executed. The last error occurs if authentication was enabled after the login.
    private static readonly string[] StaleTokenErrors = ["invalid auth token", "revision of auth store is old", "user name is empty"];

    private readonly System.Threading.Lock gate = new();
    private Task<string>? login;

    /// <summary>Whether a server's error text asks for a new login.</summary>
    public static bool IsStaleToken(string error) => StaleTokenErrors.Any(text => error.Contains(text, StringComparison.Ordinal));

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (request.RequestUri!.AbsolutePath == LoginPath)
        {
            return base.SendAsync(request, cancellationToken);
        }

        if (credentials.Token is { } token)
        {
            return SendWithTokenAsync(request, token, cancellationToken);
        }

        return LogInAndSendAsync(request, cancellationToken);
    }

    private Task<HttpResponseMessage> SendWithTokenAsync(HttpRequestMessage request, string token, CancellationToken cancellationToken)
    {
        if (token.Length > 0)
        {
            request.Headers.TryAddWithoutValidation("token", token);
        }

        return base.SendAsync(request, cancellationToken);
    }

    private async Task<HttpResponseMessage> LogInAndSendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Task<string> sharedLogin;
        lock (gate)
        {
            // Concurrent calls share one login. A wrong password is tried once, because nodes limit failed logins.
            sharedLogin = login is { IsCompleted: false }
                or { Exception.InnerException: RpcException { StatusCode: StatusCode.InvalidArgument } } ? login : login = LogInAsync();
        }

        return await SendWithTokenAsync(request, await sharedLogin.WaitAsync(cancellationToken), cancellationToken);
    }

    private async Task<string> LogInAsync()
    {
        try
        {
            return credentials.Token = (await authenticate(new() { Name = credentials.User, Password = credentials.Password })).Token;
        }
        catch (RpcException exception) when (exception.Status.Detail.Contains("authentication is not enabled", StringComparison.Ordinal))
        {
            return credentials.Token = "";
        }
        catch (RpcException exception) when (
            exception.StatusCode == StatusCode.InvalidArgument && credentials.Password != credentials.Password.Trim())
        {
            var hint = "the password begins or ends with white space, which counts as part of it";
            throw new RpcException(new Status(exception.StatusCode, $"{exception.Status.Detail}; {hint}"));
        }
    }
}
