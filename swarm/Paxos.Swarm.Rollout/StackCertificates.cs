using System.Net;
using System.Security.Cryptography;
using System.Text;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Security;
using Paxos.Cli.Tls;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Issues the TLS certificates of a cluster on Docker Swarm, and gives them to its services as Swarm secrets. Those cannot be read back, so
/// the CAs, certificates and keys are kept in a folder on the machine that runs paxosctl (<c>--tls-folder</c>).
/// </summary>
internal sealed class StackCertificates(CommandContext context, PaxosCluster cluster, TlsFolder folder)
{
    /// <summary>The server certificate covers at least this many client nodes, because adding a name later restarts every node.</summary>
    private const int ClientNamesMin = 9;

    private string Name => cluster.Metadata.Name;

    private TimeSpan Lifetime => cluster.Spec.Tls.ValidityDays is { } days ? TimeSpan.FromDays(days) : TlsFolder.DefaultLifetime;

    /// <summary>Removes the stack's secrets that none of its nodes has any more.</summary>
    public static async Task RemoveUnusedAsync(CommandContext context, DockerCli docker, string stack, CancellationToken cancellationToken)
    {
        var all = await docker.ReadLinesAsync(
            cancellationToken, "secret", "ls", "--format", "{{.Name}}", "--filter", $"label={ClusterLabels.Cluster}={stack}",
            "--filter", $"label={DockerServiceSpec.StackLabel}={stack}");
        var used = (await StackState.ReadExistingAsync(docker, stack, cancellationToken)).SelectMany(service => service.Secrets);
        try
        {
            if (all.Except(used).ToArray() is [_, ..] unused)
            {
                await docker.RunAsync(["secret", "rm", .. unused], cancellationToken);
            }
        }
        catch (CommandFailure failure)
        {
            context.WriteWarning($"could not remove an old secret: {failure.Message}");
        }
    }

    /// <summary>Creates the CAs and certificates that are missing from the TLS folder.</summary>
    public void Ensure(StackPlan stack, IReadOnlyList<SwarmHost> hosts)
    {
        var spec = cluster.Spec;
        var clientNames = Enumerable.Range(1, Math.Max(spec.Clients.Replicas, ClientNamesMin))
            .Select(number => NodeNames.NameOf(NodeNames.PodRoleOf(spec, NodeNames.Client), number));
        var hostNames = hosts.Where(_ => stack.Services.Any(service => service.Ports.Count > 0))
            .SelectMany(host => new[] { host.Name.ToLowerInvariant(), host.Address })
            .Where(name => Ascii.IsValid(name) && Uri.CheckHostName(name) != UriHostNameType.Unknown);
        var names = spec.Tls.ServerNames.Concat(hostNames).Concat(clientNames)
            .Select(name => IPAddress.TryParse(name, out var address) ? address.ToString() : name);
        var request = new TlsRequest(
            Name,
            [.. stack.Services.Select(service => (service.Name, service.Roles.ToArray()))],
            [.. names],
            [.. spec.Auth.PresentUsers.Where(user => user.Certificate && spec.Auth.Enabled).Select(user => user.Name)]);
        var isNew = !folder.Exists;
        folder.Ensure(request with { Lifetime = Lifetime });
        if (isNew)
        {
            context.WriteWarning($"created the CAs and certificates in '{folder.Root}'. Keep the folder: every later change needs it.");
        }
    }

    public void Renew() => folder.Renew(folder.Pairs, Lifetime);

    /// <summary>Returns the stack with the TLS settings, secrets and certificate labels for a stage of the TLS migration.</summary>
    public StackPlan Secure(StackPlan stack, TlsStage stage) => stage == TlsStage.Off ? stack : stack with
    {
        Services =
        [
            .. stack.Services.Select(service => service.WithTls(stage, SecretsOf(service.Name)) with
            {
                ServiceLabels = ClusterLabels.Merge(service.ServiceLabels, CertificateLabels.Of(folder, service.Name).ToLabels()),
            }),
        ],
    };

    /// <summary>
    /// Gives root's password to the client nodes of a new stack with authentication, so that it is never open. A running stack keeps what
    /// it has: a change of users must restart nothing, and applications must not be locked out before their users exist.
    /// </summary>
    /// <exception cref="CommandFailure">The password's file cannot be used.</exception>
    public StackPlan AddInitialRoot(StackPlan stack, IReadOnlyList<StackService> running)
    {
        if (!cluster.Spec.Tls.IsEnabled || FindRootSecret(running) is not { } secret)
        {
            return stack;
        }

        var services = stack.Services.Select(service => service.Roles.Contains(NodeNames.Client)
            ? service.With(NodeStart.RootVariable, secret.Path) with { Secrets = [.. service.Secrets, secret] }
            : service);
        return stack with { Services = [.. services] };
    }

    /// <summary>Checks that a rolling update is possible: nodes with old and new certificates must trust each other.</summary>
    /// <exception cref="CommandFailure">A running node's certificate has expired, or the CAs do not match.</exception>
    public void CheckRollable(StackPlan stack, IReadOnlyList<StackService> services)
    {
        const string DowntimeHint = "restart all nodes at once with --allow-downtime.";
        CertificateLabels[] desired = [.. stack.Services.Select(service => CertificateLabels.Of(folder, service.Name))];
        foreach (var (node, running) in services.Select(service => (service.Node, CertificateLabels.Of(service))))
        {
            if (running?.End < DateTimeOffset.UtcNow)
            {
                throw CommandFailure.Rejected($"A certificate of {node} expired at {running.End:u}, so a restarted node could not reach "
                    + $"it. No service was changed. To proceed, {DowntimeHint}");
            }

            if (running is not null && !desired.All(running.CanTalkTo))
            {
                throw CommandFailure.Rejected($"{node} and a node with the certificates in '{folder.Root}' would not trust each other: "
                    + "the folder has other CAs, or a step of a CA's replacement was not deployed. No service was changed. Name the "
                    + $"right folder with --tls-folder, or {DowntimeHint}");
            }
        }
    }

    private ServiceSecret? FindRootSecret(IReadOnlyList<StackService> running)
    {
        if (running.Any(service => service.Roles.Contains(NodeNames.Client)))
        {
            return running.Select(service => KeptSettings.SecretOf(service.Spec, NodeStart.RootSetting)).OfType<string>()
                .Select(name => new ServiceSecret(NodeStart.RootSetting, name, File: null)).FirstOrDefault();
        }

        if (!NodeStart.CreatesRoot(cluster.Spec))
        {
            return null;
        }

        var path = Path.Combine(folder.Root, StackUsers.RootFile);
        return StackUsers.ReadOrCreatePassword(context, AuthSpec.Root, path).Contains('\n')
            ? throw CommandFailure.Usage($"The password of root must be one line. '{path}' has several. Correct it, or remove it.")
            : Secret(NodeStart.RootSetting, AuthSpec.Root, path, salt: folder.Server.ReadKey().Text);
    }

    private ServiceSecret[] SecretsOf(string node) =>
    [
        Secret(ServiceTls.PeerCertificate, node, folder.Node(node).CertificateFile),
        Secret("peer-key-file", node, folder.Node(node).KeyFile),
        Secret("peer-trusted-ca-file", "nodes-ca", folder.NodesAuthority.TrustFile),
        Secret("cert-file", "server", folder.Server.CertificateFile),
        Secret("key-file", "server", folder.Server.KeyFile),
        Secret("trusted-ca-file", "clients-ca", folder.ClientsAuthority.TrustFile),

        // The secret's name contains a hash of its content. The salt prevents offline guessing of the password from that name.
        Secret("web-password-file", "web", folder.WebPasswordFile, salt: folder.Server.ReadKey().Text),
    ];

    // Named by its content, so that a repeated command finds its secrets again. Swarm allows 64 characters.
    private ServiceSecret Secret(string setting, string owner, string file, string salt = "")
    {
        if (string.IsNullOrWhiteSpace(SecretFile.Read("The file", file).Text))
        {
            throw CommandFailure.Rejected($"'{file}' must not be empty. Restore it, or remove it to get a new one.");
        }

        var hash = HMACSHA256.HashData(Encoding.UTF8.GetBytes(salt), File.ReadAllBytes(file));
        return new(setting, $"{Name}_{owner}_{Convert.ToHexStringLower(hash)[..12]}", file);
    }
}
