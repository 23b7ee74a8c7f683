using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.CredentialManagement;
using Amazon.Runtime.Credentials;
using Amazon.Util;

namespace Paxos.Backup.Storage;

/// <summary>
/// Credentials that are fetched and renewed only by <see cref="Refresh"/>, on its caller's thread. Left to itself the S3 library does that
/// with blocking calls on the thread pool, which serves a node's requests.
/// </summary>
/// <param name="given">Null for those that every S3 program finds.</param>
internal sealed class S3Credentials(AWSCredentials? given) : AWSCredentials
{
    private static readonly string[] ContainerVariables = ["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI"];

    private volatile ImmutableCredentials? current;

    // The library's order. Its own provider for the machine's role is left out, because that one starts a timer which blocks the pool.
    static S3Credentials() => AWSConfigs.AWSCredentialsGenerators =
    [
        () => new EnvironmentVariablesAWSCredentials(),
        AssumeRoleWithWebIdentityCredentials.FromEnvironmentVariables,
        FindProfile,
        () => ContainerVariables.Any(name => Environment.GetEnvironmentVariable(name) is { Length: > 0 })
            ? new GenericContainerCredentials()
            : new InstanceRoleCredentials(),
    ];

    /// <summary>To be called before each request. It blocks while a provider is asked.</summary>
    public void Refresh()
    {
        var source = given ?? DefaultAWSCredentialsIdentityResolver.GetCredentials();
        if (source is RefreshingAWSCredentials expiring)
        {
            // This turns off renewal in the background. They are still renewed a minute before they expire.
            expiring.PreemptExpiryTime = TimeSpan.Zero;
        }

        current = source.GetCredentials();
    }

    public override ImmutableCredentials GetCredentials() => current ?? throw new InvalidOperationException("Refresh must come first.");

    private static AWSCredentials? FindProfile()
    {
        var name = DefaultAWSCredentialsIdentityResolver.GetProfileName();
        var profiles = new CredentialProfileStoreChain();
        if (profiles.TryGetProfile(name, out var profile))
        {
            return AWSCredentialsFactory.GetAWSCredentials(profile, profiles, nonCallbackOnly: true);
        }

        return name == SharedCredentialsFile.DefaultProfileName
            ? null
            : throw new ProfileNotFoundException($"AWS_PROFILE must name a profile that exists. It is '{name}'.");
    }

    private sealed class InstanceRoleCredentials : RefreshingAWSCredentials
    {
        // Their own date is not used: a machine may get another role at any time, and AWS honours expired ones during an outage.
        private static readonly TimeSpan RenewalInterval = TimeSpan.FromMinutes(2);

        protected override CredentialsRefreshState GenerateNewCredentials()
        {
            var role = EC2InstanceMetadata.IsIMDSEnabled ? EC2InstanceMetadata.IAMSecurityCredentials?.Values.FirstOrDefault() : null;
            var credentials = role is { AccessKeyId: not null }
                ? new ImmutableCredentials(role.AccessKeyId, role.SecretAccessKey, role.Token)
                : currentState?.Credentials ?? throw new AmazonClientException("No credentials were found.");
            return new CredentialsRefreshState(credentials, _timeProvider.CorrectedUtcNow + RenewalInterval + ExpirationBuffer);
        }
    }
}
