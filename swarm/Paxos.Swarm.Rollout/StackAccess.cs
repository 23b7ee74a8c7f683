using Paxos.Administration.Failures;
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

    /// <summary>The TLS folder from the option, else the one in the services' labels if it exists, else the default.</summary>
    public TlsFolder FindFolder(IReadOnlyList<StackService> services)
    {
        if (options.Folder is "")
        {
            throw CommandFailure.Usage("--tls-folder must name a folder. It is empty.");
        }

        var path = options.Folder ?? ListLabelled(services).FirstOrDefault(Directory.Exists)
            ?? Path.Combine(Path.GetDirectoryName(file) ?? "", $"{stack}.tls");
        return folder ??= new TlsFolder(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)), TimeProvider.System);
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

    private static IEnumerable<string> ListLabelled(IReadOnlyList<StackService> services) =>
        services.Select(service => CertificateLabels.Of(service)?.Folder).OfType<string>();
}
