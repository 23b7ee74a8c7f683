using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Stands in for AWS's Security Token Service. It grants every role, with the role's name as the access key.</summary>
internal sealed class FakeTokenService : IAsyncDisposable
{
    /// <summary>An ARN without the role's name.</summary>
    public const string Role = "arn:aws:iam::123456789012:role/";

    public FakeTokenService() => Server = new FaultyGateway(GrantAsync);

    public FaultyGateway Server { get; }

    public ConcurrentQueue<(IFormCollection Form, string Authorization)> Requests { get; } = [];

    /// <summary>SeaweedFS accepts only tokens that it has issued, or none.</summary>
    public string SessionToken { get; init; } = "session";

    public TimeSpan Lifetime { get; set; } = TimeSpan.FromHours(1);

    public static string Answer(string action, string key, string token, TimeSpan lifetime) => $"""
        <{action}Response><{action}Result><Credentials>
          <AccessKeyId>{key}</AccessKeyId><SecretAccessKey>{S3Server.Secret}</SecretAccessKey>
          <SessionToken>{token}</SessionToken><Expiration>{DateTime.UtcNow + lifetime:O}</Expiration>
        </Credentials></{action}Result></{action}Response>
        """;

    /// <summary>An environment with this service, the files config and credentials of a folder, and nothing of this machine.</summary>
    public Dictionary<string, string> VariablesIn(string folder) => new()
    {
        ["AWS_ACCESS_KEY_ID"] = "",
        ["AWS_PROFILE"] = "",
        ["AWS_WEB_IDENTITY_TOKEN_FILE"] = "",
        ["AWS_CONFIG_FILE"] = $"{folder}/config",
        ["AWS_SHARED_CREDENTIALS_FILE"] = $"{folder}/credentials",
        ["AWS_ENDPOINT_URL_STS"] = Server.Endpoint,
        ["AWS_EC2_METADATA_DISABLED"] = "true",
    };

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    private async Task GrantAsync(HttpContext context)
    {
        var form = await context.Request.ReadFormAsync();
        Requests.Enqueue((form, $"{context.Request.Headers.Authorization}"));
        await context.Response.WriteAsync(Answer($"{form["Action"]}", $"{form["RoleArn"]}"[Role.Length..], SessionToken, Lifetime));
    }
}
