using Amazon.Runtime;
using Amazon.Util;

namespace Paxos.Backup.Storage;

/// <summary>
/// Selects the source of credentials, in the AWS SDK's order. The SDK's own chain is not used: it finds STS by reflection, which Native AOT
/// lacks, and falls back to the instance role when a source is misconfigured.
/// </summary>
internal sealed class CredentialChain(AwsSettings settings, TokenService tokens)
{
    private const string KeyNames = $"{AwsSettings.KeyId} and {AwsSettings.Secret}";

    // Static, so that cached credentials survive reopening the archive during a short outage of their servers.
    private static readonly Lazy<AWSCredentials> Container = new(() => new GenericContainerCredentials());
    private static readonly InstanceRoleCredentials InstanceRole = new();

    /// <exception cref="BackupException">The selected source is incomplete, or not supported.</exception>
    public AWSCredentials Find()
    {
        // Given is the profile from the user's credentials file. Shared is the profile from AWS's standard files.
        if (settings.Given is { } userProvided)
        {
            return Require(userProvided, []);
        }

        return FindKeys(settings.FindVariable) ?? FindWebIdentity() ?? FindIn(settings.Shared, []) ?? FindContainer() ?? InstanceRole;
    }

    private static AWSCredentials? FindKeys(Func<string, string?> find) =>
        find(AwsSettings.KeyId) is { } id && (find(AwsSettings.Secret) ?? find("AWS_SECRET_KEY")) is { } secret
            ? S3Credentials.Of(id, secret, find(AwsSettings.Token))
            : null;

    private static BackupException NotFound(AwsProfile profile) => new(
        $"There is no profile '{profile.Name}' in {profile.All.Source}. Set AWS_PROFILE, or the role's source_profile, to an existing "
        + $"profile: {string.Join(", ", profile.All.Names.DefaultIfEmpty("none"))}.");

    private AWSCredentials? FindWebIdentity()
    {
        if (settings.FindVariable("AWS_WEB_IDENTITY_TOKEN_FILE") is not { } file)
        {
            return null;
        }

        var role = settings.FindVariable("AWS_ROLE_ARN")
            ?? throw new BackupException($"AWS_WEB_IDENTITY_TOKEN_FILE is {file}, which also needs AWS_ROLE_ARN. "
                + "Set that to the role to assume.");
        return tokens.AssumeWithToken(new RoleSession(role, settings.FindVariable("AWS_ROLE_SESSION_NAME")), file);
    }

    private AWSCredentials? FindContainer() =>
        settings.FindVariable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI") is null
        && settings.FindVariable("AWS_CONTAINER_CREDENTIALS_FULL_URI") is null ? null : Container.Value;

    private AWSCredentials Require(AwsProfile profile, string[] referrers) => FindIn(profile, referrers)
        ?? throw (profile.Exists || profile.All.Names.Count == 0 ? new($"{profile} must have {KeyNames}. Correct it.") : NotFound(profile));

    // The referrers are the profiles whose source_profile led to this one. They are used to detect cycles.
    private AWSCredentials? FindIn(AwsProfile profile, string[] referrers)
    {
        if (!profile.Exists)
        {
            return profile.Name == AwsProfiles.Default ? null : throw NotFound(profile);
        }

        // A source_profile with access keys ends a chain of roles, so a profile may name itself as its source_profile.
        var keys = FindKeys(profile.Find);
        if (profile.Find("role_arn") is { } role && (keys is null || referrers.Length == 0))
        {
            return Assume(role, profile, referrers);
        }

        if (keys is null && profile.Find("credential_process") is { } command)
        {
            return new ProcessAWSCredentials(command);
        }

        RejectInteractiveLogin(profile, keys is null ? ["sso_session", "sso_start_url", "login_session"] : []);
        return keys;
    }

    private AWSCredentials Assume(string role, AwsProfile profile, string[] referrers)
    {
        if (referrers.Contains(profile.Name))
        {
            throw new BackupException($"{profile} has a circular chain of source_profile. Name a profile that has credentials.");
        }

        RejectInteractiveLogin(profile, ["mfa_serial"]);
        var session = new RoleSession(role, profile.Find("role_session_name"), ReadDuration(profile));
        if (profile.Find("web_identity_token_file") is { } file)
        {
            return tokens.AssumeWithToken(session, file);
        }

        var source = (profile.Find("source_profile"), profile.Find("credential_source")) switch
        {
            ({ } other, null) => Require(profile with { Name = other }, [.. referrers, profile.Name]),
            (null, "Environment") => FindKeys(settings.FindVariable)
                ?? throw new BackupException($"{profile} has the credential_source Environment, but the environment has no access key. "
                    + $"Set {KeyNames}."),
            (null, "EcsContainer") => Container.Value,
            (null, "Ec2InstanceMetadata") => InstanceRole,
            _ => throw new BackupException(
                $"{profile} has a role_arn, but no single valid source of credentials for assuming that role. "
                + "Give it one of web_identity_token_file, source_profile and credential_source. A credential_source must be "
                + "Environment, EcsContainer or Ec2InstanceMetadata."),
        };
        return tokens.Assume(session, source, profile.Find("external_id"));
    }

    private static int? ReadDuration(AwsProfile profile)
    {
        if (profile.Find("duration_seconds") is not { } text)
        {
            return null;
        }

        if (int.TryParse(text, out var seconds))
        {
            return seconds;
        }

        throw new BackupException($"{profile} must have a whole number in duration_seconds. It is '{text}'.");
    }

    private static void RejectInteractiveLogin(AwsProfile profile, string[] names)
    {
        if (Array.Find(names, name => profile.Find(name) is not null) is { } login)
        {
            throw new BackupException(
                $"{profile} has {login}, but interactive login is not supported. "
                + "Set the variables that 'aws configure export-credentials --format env' prints.");
        }
    }

    // The library's own provider starts a timer which blocks the thread pool.
    private sealed class InstanceRoleCredentials : RefreshingAWSCredentials
    {
        // The credentials' expiry is ignored: a machine may get another role at any time, and AWS honours expired credentials during an
        // outage.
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
