using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>The values of <c>--tls-folder</c> and <c>--user</c>.</summary>
public sealed record AccessOptions(string? Folder, Credentials? Credentials = null);

/// <summary>Finds the folder with a stack's certificates, and connects with them. A plaintext stack needs none.</summary>
/// <param name="file">The resource file. The TLS folder defaults to STACK.tls beside it, or in the working folder for "-".</param>
public sealed class StackAccess(string stack, AccessOptions options, string file = "-")
{
    private TlsFolder? folder;

    public string Resource => file;

    /// <summary>The TLS folder from the option, else the one beside the resource, else the one in the services' labels.</summary>
    /// <exception cref="CommandFailure">The last two both exist, and differ.</exception>
    public TlsFolder FindFolder(IReadOnlyList<StackService> services)
    {
        if (options.Folder is "")
        {
            throw CommandFailure.Usage("--tls-folder must name a folder. It is empty.");
        }

        return folder ??= options.Folder is { } given ? Open(given) : Choose(ListLabelled(services).FirstOrDefault(Directory.Exists));
    }

    /// <exception cref="CommandFailure">Services have certificates, and there is no folder: new CAs would cut them off.</exception>
    public TlsFolder OpenFolder(params IReadOnlyList<StackService> services) =>
        FindFolder(services) is var found && (found.Exists || services.All(service => service.Tls == TlsStage.Off))
            ? found
            : throw TlsRules.DescribeMissingFolder(stack, found.Root, file, ListLabelled(services).FirstOrDefault());

    /// <summary>Null for a node without TLS. Verifies the name localhost, because a certificate may lack a host's new address.</summary>
    public ClientTls? TlsFor(StackService service) =>
        service.Tls == TlsStage.Off ? null : OpenFolder(service).ConnectAs(TlsFolder.RootUser, serverName: "localhost");

    /// <summary>
    /// Returns root's certificate or, for a plaintext stack with manually enabled authentication, the user from the option.
    /// </summary>
    public ClientSettings SettingsFor(StackService client) => TlsFor(client) is { } tls
        ? new(tls)
        : new(Credentials: options.Credentials);

    private static TlsFolder Open(string path) => new(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)), TimeProvider.System);

    private static IEnumerable<string> ListLabelled(IReadOnlyList<StackService> services) =>
        services.Select(service => CertificateLabels.Of(service)?.Folder).OfType<string>();

    // In a second checkout, either folder may have an edit that was not deployed yet.
    private TlsFolder Choose(string? labelled)
    {
        var beside = Open(Path.Combine(Path.GetDirectoryName(file) ?? "", $"{stack}.tls"));
        var last = labelled is null ? beside : Open(labelled);
        if (file == "-" || !beside.Exists || last.Root == beside.Root)
        {
            return last;
        }

        return FolderDigest.Of(beside) == FolderDigest.Of(last) ? beside : throw CommandFailure.Rejected(
            $"'{beside.Root}' has other certificates or passwords than '{PrintableText.FromText(last.Root)}', from which the stack "
            + $"'{stack}' was deployed last. Nothing was changed. Name the folder to deploy with --tls-folder.");
    }
}
