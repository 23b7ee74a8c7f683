namespace Paxos.Administration.Security;

/// <summary>How to connect to an endpoint, and as whom. Null means the default.</summary>
public sealed record ClientSettings(ClientTls? Tls = null, Credentials? Credentials = null)
{
    public static ClientSettings None { get; } = new();

    /// <summary>These settings as command-line options, without the password. Used in the commands that messages suggest.</summary>
    public string Options { get; init; } = "";

    /// <summary>The value of <c>--endpoints</c> that led to the endpoint, if that is not its address.</summary>
    public string? Origin { get; init; }

    /// <summary>Opens a connection to a HOST:PORT that this machine cannot dial.</summary>
    public Func<string, CancellationToken, Task<Stream>>? Tunnel { get; init; }

    public TimeSpan? DialTimeout { get; init; }

    public TimeSpan? KeepAliveTime { get; init; }

    public TimeSpan? KeepAliveTimeout { get; init; }

    public int? RequestBytesMax { get; init; }

    public int? ResponseBytesMax { get; init; }

    /// <summary>Whether calls carry a user identity: a login, a token or a client certificate.</summary>
    public bool HasIdentity => Credentials is not null || Tls?.Certificate is not null;
}

/// <summary>A user's name and password, and the token that all connections to one cluster share.</summary>
public sealed class Credentials(string user, string password)
{
    private volatile string? token;

    public string User => user;

    public string Password => password;

    /// <summary>False if only a token was given.</summary>
    public bool CanLogIn => user.Length > 0;

    /// <summary>Null before a login; empty if the cluster has authentication switched off.</summary>
    public string? Token { get => token; set => token = value; }

    /// <summary>Forgets a token that was rejected, unless another call has replaced it already.</summary>
    public void Forget(string? rejected) => Interlocked.CompareExchange(ref token, null, rejected);
}
