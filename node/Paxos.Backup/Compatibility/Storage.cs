using Amazon.Runtime;

namespace Paxos.Backup.Storage;

public sealed partial class S3Store
{
    [Obsolete("Use the constructor with AwsSettings.")]
    public S3Store(
        ArchiveLocation location, AWSCredentials? credentials, Func<string, string?> readVariable, CancellationToken cancellationToken)
        : this(location, new AwsSettings(readVariable), cancellationToken)
    {
        if (credentials is not null)
        {
            this.credentials = new S3Credentials(() => credentials);
        }
    }
}

public static partial class SecretText
{
    [Obsolete("Use AwsSettings, which also knows roles and web identity.")]
    public static AWSCredentials? ReadCredentials(string? path, Func<string, string?> readVariable)
    {
        var settings = new AwsSettings(readVariable, path);
        return settings.Given is { } profile
            ? CredentialChain.FindKeys(profile.Find)
                ?? throw new BackupException($"{profile} must have {CredentialChain.KeyNames}. Correct it.")
            : CredentialChain.FindKeys(settings.FindVariable);
    }
}
