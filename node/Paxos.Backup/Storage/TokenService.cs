using Amazon.Runtime;
using Amazon.SecurityToken;
using Amazon.SecurityToken.Model;

namespace Paxos.Backup.Storage;

/// <summary>A role to assume. Null fields use their defaults.</summary>
internal sealed record RoleSession(string Role, string? Name, int? DurationSeconds = null);

/// <summary>Gets a role's temporary credentials from AWS's Security Token Service, with the same HTTP transport and CAs as S3.</summary>
internal sealed class TokenService(AwsSettings settings, string? region, S3Transport transport, CancellationToken cancellationToken)
{
    private const string SessionName = "paxos-archive";

    /// <param name="tokenFile">Read at each renewal, because Kubernetes replaces the token.</param>
    public AWSCredentials AssumeWithToken(RoleSession session, string tokenFile) => new RoleCredentials(() =>
    {
        var request = new AssumeRoleWithWebIdentityRequest
        {
            RoleArn = session.Role,
            RoleSessionName = session.Name ?? SessionName,
            DurationSeconds = session.DurationSeconds,
            WebIdentityToken = SecretText.Read(tokenFile).Trim(),
        };
        return Call(session, new AnonymousAWSCredentials(), async (client, timeout) =>
            (await client.AssumeRoleWithWebIdentityAsync(request, timeout)).Credentials);
    });

    /// <param name="source">The credentials that assume the role.</param>
    public AWSCredentials Assume(RoleSession session, AWSCredentials source, string? externalId) => new RoleCredentials(() =>
    {
        var request = new AssumeRoleRequest
        {
            RoleArn = session.Role,
            RoleSessionName = session.Name ?? SessionName,
            DurationSeconds = session.DurationSeconds,
            ExternalId = externalId,
        };
        var caller = S3Credentials.Fetch(source);
        return Call(session, S3Credentials.Of(caller.AccessKey, caller.SecretKey, caller.Token), async (client, timeout) =>
            (await client.AssumeRoleAsync(request, timeout)).Credentials);
    });

    private Credentials Call(
        RoleSession session, AWSCredentials caller, Func<AmazonSecurityTokenServiceClient, CancellationToken, Task<Credentials>> call)
    {
        var endpoint = settings.FindEndpoint("sts");
        var config = new AmazonSecurityTokenServiceConfig();
        transport.Configure(config, endpoint, region);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(S3Store.CallTimeout);
        try
        {
            using var client = new AmazonSecurityTokenServiceClient(caller, config);
            return call(client, timeout.Token).GetAwaiter().GetResult() is { AccessKeyId: not null, Expiration: not null } credentials
                ? credentials
                : throw new InvalidDataException("the response has no credentials");
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var reason = S3Failures.ExplainRole(failure, endpoint ?? "AWS STS");
            throw new BackupException($"The role {session.Role} cannot be assumed: {reason}", failure);
        }
    }

    private sealed class RoleCredentials(Func<Credentials> assume) : RefreshingAWSCredentials
    {
        protected override CredentialsRefreshState GenerateNewCredentials()
        {
            var role = assume();
            return new(new(role.AccessKeyId, role.SecretAccessKey, role.SessionToken), role.Expiration!.Value.ToUniversalTime());
        }
    }
}
