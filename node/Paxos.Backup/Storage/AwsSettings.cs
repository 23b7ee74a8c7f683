namespace Paxos.Backup.Storage;

/// <summary>S3 settings from AWS environment variables and profiles. A variable overrides a profile, as in AWS's own tools.</summary>
internal sealed class AwsSettings
{
    internal const string KeyId = "AWS_ACCESS_KEY_ID";
    internal const string Secret = "AWS_SECRET_ACCESS_KEY";
    internal const string Token = "AWS_SESSION_TOKEN";

    private readonly Func<string, string?> readVariable;

    /// <param name="readVariable">The environment.</param>
    /// <param name="credentials">A file of variables or profiles, or a folder with a file for each variable, as a mounted Secret.</param>
    /// <param name="caFile">A file of CAs to trust in addition to the default ones.</param>
    /// <exception cref="BackupException">A file cannot be read.</exception>
    public AwsSettings(Func<string, string?> readVariable, string? credentials = null, string? caFile = null)
    {
        this.readVariable = readVariable;
        CaFile = caFile;
        Shared = new AwsProfile(ReadShared(), FindVariable("AWS_PROFILE") ?? FindVariable("AWS_DEFAULT_PROFILE") ?? AwsProfiles.Default);
        if (credentials is not null)
        {
            var provided = ReadUserProvided(credentials);
            Given = new AwsProfile(provided, provided.Names is [var only] ? only : Shared.Name);
        }
    }

    /// <summary>The profile from the user-provided credentials file or folder; null if none was provided.</summary>
    internal AwsProfile? Given { get; }

    /// <summary>The profile in the files that all of AWS's tools share. It need not exist.</summary>
    internal AwsProfile Shared { get; }

    internal string? CaFile { get; }

    internal string? CaBundle => FindVariable("AWS_CA_BUNDLE") ?? FindSetting("ca_bundle");

    internal string? Region => FindVariable("AWS_REGION") ?? FindVariable("AWS_DEFAULT_REGION")
        ?? Given?.Find("AWS_REGION") ?? Given?.Find("AWS_DEFAULT_REGION") ?? FindSetting("region");

    internal string? Addressing => FindSetting("s3.addressing_style");

    internal string? FindVariable(string name) => readVariable(name) is { Length: > 0 } value ? value : null;

    /// <param name="service"><c>s3</c> or <c>sts</c>.</param>
    /// <returns>Null for the default AWS endpoint.</returns>
    /// <exception cref="BackupException">The configured endpoint is not a valid URL.</exception>
    internal string? FindEndpoint(string service)
    {
        var envName = $"AWS_ENDPOINT_URL_{service.ToUpperInvariant()}";
        var url = FindVariable(envName) ?? FindVariable("AWS_ENDPOINT_URL") ?? Given?.FindEndpoint(service) ?? Shared.FindEndpoint(service);
        return url is null || ArchiveLocation.IsEndpoint(url) ? url : throw new BackupException(
            $"{envName}, AWS_ENDPOINT_URL or a profile's endpoint_url must be http://HOST:PORT or https://HOST:PORT, without a user. It is "
            + $"'{url}'.");
    }

    private static AwsProfiles ReadUserProvided(string path)
    {
        var profiles = new AwsProfiles(path);
        if (!Directory.Exists(path))
        {
            profiles.Add(SecretText.Read(path));
            return profiles;
        }

        foreach (var name in new[] { KeyId, Secret, Token }.Where(name => File.Exists(Path.Combine(path, name))))
        {
            // The value is the first line that is not a comment. If there is no such line, it is the first line: a secret may start with
            // '#'.
            var lines = SecretText.Read(Path.Combine(path, name)).Trim().Split('\n', StringSplitOptions.TrimEntries);
            profiles.Set(AwsProfiles.Default, name, lines.FirstOrDefault(line => line is [not '#', ..], lines[0]));
        }

        return profiles;
    }

    private AwsProfiles ReadShared()
    {
        string[] paths =
            [FindVariable("AWS_CONFIG_FILE") ?? "~/.aws/config", FindVariable("AWS_SHARED_CREDENTIALS_FILE") ?? "~/.aws/credentials"];
        var home = FindVariable("HOME") ?? Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        var profiles = new AwsProfiles(string.Join(" or ", paths));
        foreach (var path in paths.Select(path => path is ['~', '/', ..] ? home + path[1..] : path).Where(File.Exists))
        {
            profiles.Add(SecretText.Read(path));
        }

        return profiles;
    }

    private string? FindSetting(string name) => Given?.Find(name) ?? Shared.Find(name);
}

/// <summary>One profile, together with the others that it may refer to.</summary>
internal sealed record AwsProfile(AwsProfiles All, string Name)
{
    public bool Exists => All.Names.Contains(Name);

    public string? Find(string setting) => All.Find(Name, setting);

    public string? FindEndpoint(string service) =>
        All.Find($"services {Find("services")}", $"{service}.endpoint_url") ?? Find("endpoint_url");

    /// <summary>Names the profile at the start of a message.</summary>
    public override string ToString() => All.Names is [] or [AwsProfiles.Default] ? All.Source : $"The profile '{Name}' of {All.Source}";
}
