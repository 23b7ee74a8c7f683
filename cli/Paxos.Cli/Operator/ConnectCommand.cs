using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Administration.Security;
using Paxos.Api.Text;
using Paxos.Cli.Commands;
using Paxos.Cli.Issuing;
using Paxos.Cli.Kubernetes;
using Paxos.Cli.Local;
using Paxos.Deployment;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;

namespace Paxos.Cli.Operator;

/// <summary><c>operator connect NAME</c> saves what a client of a cluster needs, and <c>operator disconnect NAME</c> deletes it.</summary>
internal static class ConnectCommand
{
    // Chosen not to collide with a local cluster or etcd.
    private const int ForwardedPort = 16001;

    public static Command Create(CommandBinder binder)
    {
        var arguments = new ClusterArguments();
        var user = new Option<string?>("--user")
        {
            Description = "root, or a user of spec.auth.users. [default: app, if the cluster has it]",
            HelpName = "NAME",
        };
        var command = arguments.CreateCommand(
            "connect", "Saves a cluster's CA and a user's credentials from their Secrets as paxosctl's default connection.", user);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var saved = Open(context, arguments.Name(parsed));
            using var api = new ClusterApi(arguments.Target(parsed, context.Environment), context.Timeout);
            var resource = await ClusterFinder.FindAsync(api, saved.Name, cancellationToken);
            var cluster = ApiReader.ReadEffective(resource);
            var hasDefaultUser = cluster is { Spec.Auth.Enabled: true, Security.Record.DefaultUser: true };
            var name = parsed.GetValue(user) ?? (hasDefaultUser ? AuthSpec.DefaultUser : null);
            var sources = FindSources(cluster, name);
            var service = (string?)resource["status"]?["endpoints"]?["client"] is { Length: > 0 } address
                ? Endpoint.ParseList(address)[0]
                : throw CommandFailure.Rejected($"'{saved.Name}' has no endpoint yet. 'kubectl paxos status {saved.Name}' says why.");
            var values = await ReadAsync(api, sources, cancellationToken);
            if (values.ContainsKey(ClusterSecrets.PasswordKey))
            {
                values[ClusterSecrets.UserNameKey] = name!;
            }

            // Without a kubeconfig context, paxosctl is running in a pod and can reach the Service without port forwarding.
            IReadOnlyList<Endpoint>? inCluster = api.Target.Context is null ? [service] : null;
            var endpoints = context.Endpoints is [_, ..] specified ? specified : inCluster;
            if (endpoints is null)
            {
                values[SavedConnection.ForwardKey] = $"{arguments.Kubectl(parsed, api.Target)} port-forward "
                    + $"service/{service.Host.Split('.')[0]} {ForwardedPort}:{service.Port}";
            }

            values[SavedConnection.EndpointsKey] = string.Join(',', (endpoints ?? [new("localhost", ForwardedPort)])
                .Select(endpoint => cluster.Spec.Tls.IsEnabled ? endpoint with { Scheme = Uri.UriSchemeHttps } : endpoint));
            saved.Save(values);
            Print(context, saved, name);
            if (cluster.Spec.Tls.ServerSecret is { } secret && context.Endpoints.Count == 0)
            {
                context.WriteWarning($"warning: the certificate in the Secret '{secret}' may not cover the endpoint's host name. Pass a "
                    + "name that it covers with --endpoints.");
            }
        });
    }

    public static Command CreateDisconnect(CommandBinder binder)
    {
        var name = new Argument<string>("NAME") { Description = "The PaxosCluster's name." };
        return binder.Bind(new Command("disconnect",
            "Deletes the connection that 'connect' saved on this machine.") { name }, (parsed, context, _) =>
        {
            var saved = Open(context, parsed.GetRequiredValue(name));
            if (saved.Endpoints is null)
            {
                throw CommandFailure.Rejected($"There is no saved connection in '{saved.Folder}'.");
            }

            saved.Delete();
            context.Printer.PrintMessage($"Deleted the connection in {saved.Folder}.");
            return Task.CompletedTask;
        });
    }

    private static SavedConnection Open(CommandContext context, string name) => new(
        SavedConnection.FindRoot(context.Environment.ReadVariable)
            ?? throw CommandFailure.Usage("Connections are saved under XDG_CONFIG_HOME or HOME. Set one of them to an absolute path."),
        TlsNames.ParseLabel("A PaxosCluster", name));

    private static List<SecretSource> FindSources(PaxosCluster cluster, string? name)
    {
        var auth = cluster.Spec.Auth;
        var secrets = new ClusterSecrets(cluster.Metadata.Name);

        // PresentUsers are the users in the spec that are not marked for deletion.
        var user = auth.PresentUsers.FirstOrDefault(entry => entry.Name == name);
        string[] userNames = [AuthSpec.Root, .. auth.PresentUsers.Select(entry => entry.Name)];
        List<SecretSource> sources = user switch
        {
            { Certificate: true } => FromUserSecret(ClusterSecrets.CertificateKey, ClusterSecrets.PrivateKeyKey),
            { PasswordSecret: { } secret } => [new(ClusterSecrets.PasswordKey, secret.Name, secret.Key)],
            not null => FromUserSecret(ClusterSecrets.PasswordKey),
            _ when !auth.Enabled => name is null ? [] : throw CommandFailure.Usage(
                $"'{secrets.Cluster}' has no Secret for the user '{name}', and spec.auth.enabled is false. Omit --user."),
            _ when name == AuthSpec.Root => [new(ClusterSecrets.PasswordKey, secrets.Root, ClusterSecrets.PasswordKey)],
            _ => throw CommandFailure.Usage($"--user must be one of the users of '{secrets.Cluster}': {string.Join(", ", userNames)}. "
                + (name is null ? "It is missing." : $"It is '{name}'.{WordSuggestion.Suggest(name, userNames)}")),
        };
        return cluster.Spec.Tls.IsEnabled && !sources.Exists(source => source.File == ClusterSecrets.AuthorityKey)
            ? [.. sources, new(ClusterSecrets.AuthorityKey, secrets.Trust, ClusterSecrets.AuthorityKey)]
            : sources;

        // The user's Secret also contains the CA, so no other Secret has to be readable.
        List<SecretSource> FromUserSecret(params string[] keys) =>
            [.. keys.Append(ClusterSecrets.AuthorityKey).Select(key => new SecretSource(key, secrets.OfUser(name!), key))];
    }

    // Each Secret is read once, so that a renewal cannot come between a certificate and its key.
    private static async Task<Dictionary<string, string>> ReadAsync(
        ClusterApi api, List<SecretSource> sources, CancellationToken cancellationToken)
    {
        var values = new Dictionary<string, string>();
        foreach (var group in sources.GroupBy(source => source.Secret))
        {
            var secret = $"Secret '{group.Key}' in namespace '{api.Target.Namespace}'";
            try
            {
                var data = await api.ReadSecretAsync(group.Key, cancellationToken);
                foreach (var source in group)
                {
                    values[source.File] = data.GetValueOrDefault(source.Key) is { Length: > 0 } text ? text
                        : throw CommandFailure.Rejected($"The {secret} has no value for the key '{source.Key}'. Nothing was saved.");
                }
            }
            catch (ApiServerException failure)
            {
                throw failure.IsNotFound
                    ? CommandFailure.Rejected($"There is no {secret}. 'kubectl paxos status' says what the operator waits for.")
                    : api.ToCommandFailure(failure, $"to read the {secret}");
            }
        }

        return values;
    }

    private static void Print(CommandContext context, SavedConnection saved, string? user)
    {
        var etcdctl = $"etcdctl --endpoints {ShellWord.Quote(saved.Endpoints!)}{saved.Files.ToOptions()}";
        context.Printer.Print(
            new JsonObject
            {
                ["folder"] = saved.Folder,
                ["endpoints"] = saved.Endpoints,
                ["user"] = user,
                ["portForward"] = saved.ForwardCommand,
                ["etcdctl"] = etcdctl,
            },
            output => output.WriteLine(
                $"Saved in {saved.Folder}. paxosctl uses '{saved.Name}'{(user is null ? "" : $" as {user}")} unless you pass endpoints, "
                + $"until 'kubectl paxos disconnect {saved.Name}'.\n"
                + (saved.ForwardCommand is { } forward ? $"Keep this running in another terminal:\n  {forward}\n" : "")
                + $"Try:\n  paxosctl status\n  {etcdctl} member list"));
        if (NodeProcessFinder.IsAnyRunning())
        {
            context.WriteWarning("warning: a local cluster is running, and remains paxosctl's default until you stop it.");
        }
    }

    /// <summary>A file of the saved connection, and the Secret and key that it is copied from.</summary>
    private sealed record SecretSource(string File, string Secret, string Key);
}
