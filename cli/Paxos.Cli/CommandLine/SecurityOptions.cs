using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Cli.Streams;

namespace Paxos.Cli.CommandLine;

/// <summary>etcdctl's options for TLS and users, and the folder that stands for three of them, for one cluster.</summary>
internal sealed class SecurityOptions
{
    private readonly string prefix;
    private readonly Option<string?> authority, certificate, key, user, password, token;
    private readonly Option<bool> skipVerification, plaintext;

    private SecurityOptions(string prefix, string server, Option<string?> key)
    {
        this.prefix = prefix;
        this.key = key;
        authority = new($"{prefix}cacert") { Description = $"Uses TLS, and verifies {server} with these CAs.", HelpName = "FILE" };
        certificate = new($"{prefix}cert") { Description = $"The client certificate to present to {server}.", HelpName = "FILE" };
        key.Description = $"The private key of {prefix}cert.";
        key.HelpName = "FILE";
        user = new($"{prefix}user") { Description = $"Logs in to {server}; asks for a missing password.", HelpName = "NAME[:PASSWORD]" };
        password = new($"{prefix}password") { Description = $"The password of {prefix}user.", HelpName = "PASSWORD" };
        token = new($"{prefix}auth-jwt-token")
        {
            Description = $"An auth token for {server}, instead of user and password.",
            HelpName = "TOKEN",
        };
        skipVerification = new($"{prefix}insecure-skip-tls-verify") { Description = $"Uses TLS without verifying {server}." };
        Folder = new($"{prefix}tls-folder")
        {
            Description = $"Calls {server} as root, with the files that 'tls create' or 'swarm deploy' wrote there.",
            HelpName = "FOLDER",
        };
        plaintext = new($"{prefix}insecure-transport") { Hidden = true, DefaultValueFactory = _ => true };
    }

    public Option<string?> Folder { get; }

    public IReadOnlyList<Option> All => [Folder, authority, certificate, key, user, password, token, skipVerification, plaintext];

    /// <summary>
    /// The private key has a second option name, because for <c>write</c>, <c>read</c> and <c>cas</c> --key is a store key.
    /// </summary>
    public static SecurityOptions Global() => new("--", "the cluster", new("--key-file", "--key"));

    /// <summary>Adds the options for a second cluster to a command. That cluster never gets the first one's credentials.</summary>
    public static SecurityOptions AddForDestination(Command command)
    {
        var options = new SecurityOptions("--dest-", "the destination", new("--dest-key"));
        foreach (var option in options.All)
        {
            command.Add(option);
        }

        return options;
    }

    /// <summary>Whether the options say which server to trust.</summary>
    public bool NameTrust(OptionValues values) =>
        (values.Text(Folder) ?? values.Text(authority)) is not null || values.IsSet(skipVerification) || !values.IsSet(plaintext);

    /// <summary>Reads the files, and asks for a password that is missing.</summary>
    /// <exception cref="CommandFailure">Usage: an option requires another that is missing, or a file is invalid.</exception>
    public async Task<ClientSettings> ReadAsync(
        OptionValues values, ConnectionFiles? defaults, CommandEnvironment environment, CancellationToken cancellationToken)
    {
        Require(values, certificate, key);
        Require(values, key, certificate);
        Require(values, password, user);
        defaults = values.Text(Folder) is { } root ? OpenFolder(values.SourceOf(Folder), root, environment.Time) : defaults;

        // An explicit identity is never mixed with parts of the default one.
        var identity = (values.Text(certificate) ?? values.Text(user) ?? values.Text(token)) is null ? defaults : null;
        var trustedCas = Read(authority, defaults?.Authority);
        var clientCert = Read(certificate, identity?.Certificate);
        var skipsVerify = values.IsSet(skipVerification);
        if ((trustedCas is not null || skipsVerify) && values.CallsOnlyEndpoints)
        {
            TlsMaterial.RequireOpenSsl();
            environment.SkipSystemCas();
        }

        var tls = (trustedCas ?? clientCert) is null && !skipsVerify && values.IsSet(plaintext)
            ? null
            : new ClientTls(trustedCas, clientCert, Read(key, identity?.Key)) { SkipsVerification = skipsVerify, OptionPrefix = prefix };
        var credentials = identity is { User: { } name, PasswordFile: { } file }
            ? new(name, SecretFile.Read("The password", file).Text.TrimEnd('\n'))
            : await ReadCredentialsAsync(values, environment, cancellationToken);
        var files = new ConnectionFiles(
            values.Text(authority) ?? defaults?.Authority,
            values.Text(certificate) ?? identity?.Certificate,
            values.Text(key) ?? identity?.Key)
        {
            User = credentials is { CanLogIn: true } ? credentials.User : null,
            PasswordFile = identity?.PasswordFile,
        };
        return new(tls, credentials) { Options = files.ToOptions() + (skipsVerify ? $" {skipVerification.Name}" : "") };

        SecretFile? Read(Option<string?> option, string? fallback) =>
            (values.Text(option) ?? fallback) is { } path ? SecretFile.Read(values.SourceOf(option), path) : null;
    }

    private static ConnectionFiles OpenFolder(string source, string root, TimeProvider time) =>
        new TlsFolder(root, time) is var folder && File.Exists(folder.ClientsAuthority.TrustFile) ? folder.FilesOfRoot
        : throw CommandFailure.Usage($"{source} must name a readable folder of 'paxosctl tls create' or 'swarm deploy', such as "
            + $"orders.tls. '{root}' has no {Path.GetFileName(folder.ClientsAuthority.TrustFile)}.");

    private static void Require(OptionValues values, Option<string?> given, Option<string?> needed)
    {
        if (values.Text(given) is not null && values.Text(needed) is null)
        {
            var hint = needed.Aliases.Count == 0 ? "" : $" For write, read and cas it is called {needed.Name}.";
            throw CommandFailure.Usage($"{values.SourceOf(given)} needs {values.SourceOf(needed)} {needed.HelpName} as well.{hint}");
        }
    }

    private async Task<Credentials?> ReadCredentialsAsync(
        OptionValues values, CommandEnvironment environment, CancellationToken cancellationToken)
    {
        // As in etcdctl, a token wins over a user.
        if (values.Text(token) is { } given)
        {
            return given.All(letter => letter is >= ' ' and <= '~')
                ? new("", "") { Token = given }
                : throw CommandFailure.Usage(
                    $"{values.SourceOf(token)} must be one line of ASCII, like the token that authentication returns.");
        }

        if (values.Text(user) is not { } text)
        {
            return null;
        }

        // With --password, the user name may contain colons. But --user NAME:PASSWORD takes precedence over a password from an environment
        // variable.
        var prefersInline = text.Contains(':') && values.SourceOf(user) == user.Name && values.SourceOf(password) != password.Name;
        return (values.Text(password) is { } givenPassword && !prefersInline ? [text, givenPassword] : text.Split(':', 2)) switch
        {
            ["", ..] => throw CommandFailure.Usage($"{values.SourceOf(user)} must be NAME or NAME:PASSWORD. Its name is empty."),
            [var name, var secret] => new(name, secret),
            _ => new(text, await PasswordPrompt.ReadAsync(
                environment, prefix == "--" ? "Password: " : "Destination Password: ", $"with {password.Name}", cancellationToken)),
        };
    }
}
