using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Issues the TLS certificates of a cluster on Docker Swarm, and gives them to its services as Swarm secrets. Those cannot be read back, so
/// the CAs, certificates and keys are kept in a folder on the machine that runs paxosctl (<c>--tls-folder</c>).
/// </summary>
/// <param name="services">Those that run. If they have certificates, their folder must exist.</param>
/// <param name="hosts">The server certificate names them if ports are published.</param>
internal sealed class StackCertificates(
    RolloutContext context, PaxosCluster cluster, StackAccess access, IReadOnlyList<StackService> services, IReadOnlyList<SwarmHost> hosts)
{
    /// <summary>The server certificate covers at least this many client nodes, because adding a name later restarts every node.</summary>
    private const int ClientNamesMin = 9;

    private readonly TlsFolder folder = access.OpenFolder(services);

    private string Name => cluster.Metadata.Name;

    private string GenerationFile => Path.Combine(folder.Root, TlsRules.GenerationFile);

    private TimeSpan Lifetime => cluster.Spec.Tls.ValidityDays is { } days ? TimeSpan.FromDays(days) : TlsFolder.DefaultLifetime;

    /// <summary>Removes the stack's secrets that none of its nodes has any more.</summary>
    public static async Task RemoveUnusedAsync(RolloutContext context, DockerCli docker, string stack, CancellationToken cancellationToken)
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
            context.Reporter.Warn($"could not remove an old secret: {failure.Message}");
        }
    }

    /// <summary>Tells what <see cref="Ensure"/> would issue, and writes nothing.</summary>
    public FolderObservation Observe(StackPlan stack, TlsStage stage, IReadOnlyList<StackService> running, bool renews)
    {
        var issued = folder.FindMissing(BuildRequest(stack)).Concat(renews ? folder.Pairs : []).DistinctBy(pair => pair.Stem).ToList();
        var unwritten = issued.SelectMany(pair => new[] { pair.CertificateFile, pair.KeyFile }).ToHashSet();
        var secured = Secure(running.Count > 0 ? AddInitialRoot(stack, running, creates: false) : stack, stage, unwritten);
        return new(folder.Root, ReadCredentials(), [.. issued.Select(pair => Path.GetFileName(pair.Stem))], secured)
        {
            Resource = access.Resource,
        };
    }

    /// <summary>Creates the CAs and certificates that are missing from the TLS folder.</summary>
    /// <param name="renews">Whether all others are issued again.</param>
    /// <param name="readsArchive">Whether the caller will ask the archive for the CA and passwords of a new folder.</param>
    public void Ensure(StackPlan stack, bool renews, bool readsArchive = false)
    {
        var isNew = !folder.Exists;
        try
        {
            SecretFile.CreateFolder(folder.Root);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Rejected($"The stack's certificates and passwords need a folder, and '{folder.Root}' cannot be created: "
                + $"{FileErrorText.FromException(exception)} Name another with --tls-folder.");
        }

        if (isNew && readsArchive && cluster.Spec is { Backup: not null } or { Bootstrap: not null })
        {
            folder.CreateProvisional();
        }

        folder.Ensure(BuildRequest(stack));
        if (isNew)
        {
            context.Reporter.Warn($"created the CAs and certificates in '{folder.Root}'. Keep the folder: every later change needs it.");
        }

        if (renews)
        {
            folder.Renew(folder.Pairs, Lifetime);
        }

        folder.DescribeDueAuthorities().ToList().ForEach(context.Reporter.Warn);
    }

    /// <summary>Lets this user's paxosctl find the folder for the stack's published ports.</summary>
    public void Remember(StackPlan stack)
    {
        var ports = stack.Services.SelectMany(plan => plan.Ports).Where(port => port.Target == NodeImage.ClientPort);
        new KnownStacks(context.ReadVariable).Add(folder.Root, [.. ports.Select(port => port.Published)]);
    }

    /// <summary>Returns null if there is no folder.</summary>
    public CredentialsRecord? ReadCredentials()
    {
        if (!folder.Exists)
        {
            return null;
        }

        var authorities = folder.Authorities.Where(authority => File.Exists(authority.TrustFile));
        var text = File.Exists(GenerationFile) ? SecretFile.Read("The file", GenerationFile).Text.Trim() : "0";
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var generation)
            ? new(generation, FolderDigest.Of(folder),
                CertificateLabels.Fingerprints(authorities.SelectMany(authority => authority.Trusted)))
            : throw CommandFailure.Usage($"'{GenerationFile}' must have one whole number. Restore it, or remove it.");
    }

    public void WriteGeneration(int generation)
    {
        // The folder may be mounted read-only while nothing in it changes.
        if (ReadCredentials()!.Generation != generation)
        {
            SecretFile.WriteAll((GenerationFile, $"{generation}\n"));
        }
    }

    /// <summary>Returns the stack with the TLS settings, secrets and certificate labels for a stage of the TLS migration.</summary>
    /// <param name="unwritten">For a plan, the files that will be written again; missing files then get a placeholder too.</param>
    public StackPlan Secure(StackPlan stack, TlsStage stage, IReadOnlySet<string>? unwritten = null) => stage == TlsStage.Off ? stack
        : stack with
        {
            Services =
            [
                .. stack.Services.Select(service => service.WithTls(stage, SecretsOf(service.Name, unwritten)) with
                {
                    ServiceLabels = ClusterLabels.Merge(service.ServiceLabels, LabelsOf(service.Name)),
                }),
            ],
        };

    /// <summary>
    /// Gives root's password to the client nodes of a new stack with authentication, so that it is never open. A running stack keeps what
    /// it has: a change of users must restart nothing, and applications must not be locked out before their users exist.
    /// </summary>
    /// <exception cref="CommandFailure">The password's file cannot be used.</exception>
    public StackPlan AddInitialRoot(StackPlan stack, IReadOnlyList<StackService> running, bool creates = true)
    {
        if (!cluster.Spec.Tls.IsEnabled || FindRootSecret(running, creates) is not { } secret)
        {
            return stack;
        }

        var plans = stack.Services.Select(service => service.Roles.Contains(NodeNames.Client)
            ? service.With(NodeStart.RootVariable, secret.Path) with { Secrets = [.. service.Secrets, secret] }
            : service);
        return stack with { Services = [.. plans] };
    }

    private TlsRequest BuildRequest(StackPlan stack)
    {
        var spec = cluster.Spec;
        var clientNames = Enumerable.Range(1, Math.Max(spec.Clients.Replicas, ClientNamesMin))
            .Select(number => NodeNames.NameOf(NodeNames.PodRoleOf(spec, NodeNames.Client), number))
            .SelectMany(name => new[] { name, ServiceAlias.Of(Name, name) });
        var hostNames = hosts.Where(_ => stack.Services.Any(service => service.Ports.Count > 0))
            .SelectMany(host => new[] { host.Name.ToLowerInvariant(), host.Address })
            .Where(name => Ascii.IsValid(name) && Uri.CheckHostName(name) != UriHostNameType.Unknown);
        var names = spec.Tls.ServerNames.Concat(hostNames).Concat(clientNames)
            .Select(name => IPAddress.TryParse(name, out var address) ? address.ToString() : name);
        var users = spec.Auth.PresentUsers.Where(user => user.Certificate && spec.Auth.Enabled).Select(user => user.Name);
        return new(Name, [.. stack.Services.Select(service => (service.Name, service.Roles.ToArray()))], [.. names], [.. users])
        {
            Lifetime = Lifetime,
        };
    }

    private OrderedDictionary<string, string> LabelsOf(string node) =>
        folder.Node(node).Exists && folder.Server.Exists && folder.Authorities.All(authority => File.Exists(authority.TrustFile))
            ? CertificateLabels.Of(folder, node).ToLabels()
            : [];

    private ServiceSecret? FindRootSecret(IReadOnlyList<StackService> running, bool creates)
    {
        if (running.Any(service => service.Roles.Contains(NodeNames.Client)))
        {
            return running.Select(service => KeptSettings.SecretOf(service.Spec, NodeStart.RootSetting)).OfType<string>()
                .Select(name => new ServiceSecret(NodeStart.RootSetting, name, File: null)).FirstOrDefault();
        }

        if (!creates || !cluster.Spec.Auth.Enabled)
        {
            return null;
        }

        var path = Path.Combine(folder.Root, StackUsers.RootFile);
        return StackUsers.ReadOrCreatePassword(context, AuthSpec.Root, path).Contains('\n')
            ? throw CommandFailure.Usage($"The password of root must be one line. '{path}' has several. Correct it, or remove it.")
            : Secret(NodeStart.RootSetting, AuthSpec.Root, path, isSalted: true);
    }

    private ServiceSecret[] SecretsOf(string node, IReadOnlySet<string>? unwritten)
    {
        (string Setting, string Owner, string File)[] files =
        [
            (ServiceTls.PeerCertificate, node, folder.Node(node).CertificateFile),
            ("peer-key-file", node, folder.Node(node).KeyFile),
            ("peer-trusted-ca-file", "nodes-ca", folder.NodesAuthority.TrustFile),
            ("cert-file", "server", folder.Server.CertificateFile),
            ("key-file", "server", folder.Server.KeyFile),
            ("trusted-ca-file", "clients-ca", folder.ClientsAuthority.TrustFile),
            ("web-password-file", "web", folder.WebPasswordFile),
        ];
        return
        [
            .. from it in files
               let isPassword = it.File == folder.WebPasswordFile
               select unwritten is not null && (!File.Exists(it.File) || unwritten.Contains(isPassword ? folder.Server.KeyFile : it.File))
                   ? new(it.Setting, "unwritten", it.File)
                   : Secret(it.Setting, it.Owner, it.File, isSalted: isPassword),
        ];
    }

    // Named by a hash of its content, so that a repeated command finds its secrets again. Swarm allows 64 characters. A salt prevents
    // offline guessing of a password from that name.
    private ServiceSecret Secret(string setting, string owner, string file, bool isSalted)
    {
        if (string.IsNullOrWhiteSpace(SecretFile.Read("The file", file).Text))
        {
            throw CommandFailure.Rejected($"'{file}' must not be empty. Restore it, or remove it to get a new one.");
        }

        var hash = HMACSHA256.HashData(Encoding.UTF8.GetBytes(isSalted ? folder.Server.ReadKey().Text : ""), File.ReadAllBytes(file));
        return new(setting, $"{Name}_{owner}_{Convert.ToHexStringLower(hash)[..12]}", file);
    }
}
