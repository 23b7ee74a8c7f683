using Paxos.Administration.Reporting;
using Paxos.Deployment;

namespace Paxos.Administration.Security;

/// <summary>The default CA, certificate and key files and the default user, for options that the command line omits.</summary>
public sealed record ConnectionFiles(string? Authority = null, string? Certificate = null, string? Key = null)
{
    public string? User { get; init; }

    public string? PasswordFile { get; init; }

    /// <summary>Formats these values as etcdctl options, each with a leading space. The password is referenced by its file.</summary>
    public string ToOptions() => Option("cacert", Authority) + Option("cert", Certificate) + Option("key", Key) + Option("user", User)
        + (PasswordFile is null ? "" : $" --password=\"$(cat {ShellWord.Quote(PasswordFile)})\"");

    private static string Option(string name, string? value) => value is null ? "" : $" --{name} {ShellWord.Quote(value)}";
}

/// <summary>A connection saved by <c>kubectl paxos connect</c>: a folder with a file for each value, named as in the Secrets.</summary>
/// <param name="root">The folder of all saved connections.</param>
public sealed class SavedConnection(string root, string name)
{
    public const string EndpointsKey = "endpoints";

    /// <summary>The name of the file with the <c>kubectl port-forward</c> command, if the endpoints need one.</summary>
    public const string ForwardKey = "port-forward";

    private const string DefaultNameFile = ".default";

    private static readonly string[] FileNames =
    [
        EndpointsKey, ForwardKey, ClusterSecrets.AuthorityKey, ClusterSecrets.CertificateKey, ClusterSecrets.PrivateKeyKey,
        ClusterSecrets.UserNameKey, ClusterSecrets.PasswordKey,
    ];

    public string Name => name;

    public string Folder => Path.Combine(root, name);

    public string? Endpoints => ReadLine(FindFile(EndpointsKey));

    public string? ForwardCommand => ReadLine(FindFile(ForwardKey));

    public ConnectionFiles Files =>
        new(FindFile(ClusterSecrets.AuthorityKey), FindFile(ClusterSecrets.CertificateKey), FindFile(ClusterSecrets.PrivateKeyKey))
        {
            User = ReadLine(FindFile(ClusterSecrets.UserNameKey)),
            PasswordFile = FindFile(ClusterSecrets.PasswordKey),
        };

    /// <summary>The folder of all saved connections; null if the user has no home folder.</summary>
    public static string? FindRoot(Func<string, string?> readVariable) => (readVariable("XDG_CONFIG_HOME"), readVariable("HOME")) switch
    {
        (['/', ..] config, _) => Path.Combine(config, "paxos"),
        (_, ['/', ..] home) => Path.Combine(home, ".config", "paxos"),
        _ => null,
    };

    public static SavedConnection? FindDefault(string? root) =>
        root is not null && ReadLine(Path.Combine(root, DefaultNameFile)) is { } name
        && new SavedConnection(root, name) is { Endpoints: not null } saved ? saved : null;

    /// <summary>Replaces what the folder holds, and makes this connection the default.</summary>
    public void Save(IReadOnlyDictionary<string, string> values)
    {
        SecretFile.WriteAll(
            [.. values.Select(pair => (Path.Combine(Folder, pair.Key), pair.Value)), (Path.Combine(root, DefaultNameFile), name)]);
        DeleteFiles(FileNames.Except(values.Keys));
    }

    /// <summary>Deletes the files that <see cref="Save"/> wrote, and no others.</summary>
    public void Delete()
    {
        if (FindDefault(root)?.Name == name)
        {
            File.Delete(Path.Combine(root, DefaultNameFile));
        }

        DeleteFiles(FileNames);
        if (!Directory.EnumerateFileSystemEntries(Folder).Any())
        {
            Directory.Delete(Folder);
        }
    }

    private static string? ReadLine(string? path) => File.Exists(path) ? SecretFile.Read("The file", path).Text.Trim() : null;

    private string? FindFile(string key) => Path.Combine(Folder, key) is var path && File.Exists(path) ? path : null;

    private void DeleteFiles(IEnumerable<string> keys)
    {
        foreach (var key in keys)
        {
            File.Delete(Path.Combine(Folder, key));
        }
    }
}
