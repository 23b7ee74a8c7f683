using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Commands;

/// <summary>What is known of a cluster that <c>local up</c> has started.</summary>
internal interface ILocalDiscovery
{
    public bool IsRunning { get; }

    /// <summary>Whether any process of this machine listens on a TCP port.</summary>
    public bool IsListening(int port);

    /// <summary>The cluster's certificates, if it runs with TLS and these endpoints are its own.</summary>
    public ConnectionFiles? FindFiles(IReadOnlyList<Endpoint> endpoints);
}

/// <summary>Finds the endpoints of a Swarm stack. <paramref name="readSettings"/> gets the stack's own files as defaults.</summary>
internal delegate Task<IReadOnlyList<Endpoint>> StackResolver(
    Func<string, string?> readVariable, string stack, Func<ConnectionFiles?, Task<ClientSettings>> readSettings, CancellationToken token);

/// <summary>Decides which cluster a command line means, and how to connect to it.</summary>
/// <remarks>
/// Endpoints from the command line or the environment come first. Next is the connection saved by <c>kubectl paxos connect</c>, unless a
/// local cluster (<c>paxosctl local up</c>) is running. Last are a local cluster's ports on localhost, or etcd's port for
/// <c>etcdctl</c> while no local cluster runs. A local cluster, and a Swarm stack that was deployed from here, need no options for TLS.
/// </remarks>
internal sealed class EndpointResolver(
    CommandEnvironment environment, GlobalOptions globals, ILocalDiscovery local, StackResolver resolveStack)
{
    private const string EtcdctlVariable = "ETCDCTL_ENDPOINTS";

    private static readonly Endpoint EtcdDefault = new("127.0.0.1", 2379);

    private bool IsEtcdctl => ProgramInvocation.FromPath(environment.ProgramPath).IsEtcdctl;

    private string? EtcdctlEndpoints => environment.ReadVariable(EtcdctlVariable) is { Length: > 0 } value ? value : null;

    /// <returns>
    /// The endpoints with their settings, and the error message for when none responds. The message is null if the user gave the endpoints.
    /// </returns>
    public async Task<(IReadOnlyList<Endpoint>, string? Advice)> ResolveAsync(
        ParseResult parsed, IReadOnlyList<Endpoint>? userEndpoints, CancellationToken cancellationToken)
    {
        if (userEndpoints is null && FindStack(parsed) is { } stack)
        {
            // ETCDCTL_ variables would belong to another store.
            var ofStack = resolveStack(environment.ReadVariable, stack, it => ReadSettingsAsync(new(parsed), it), cancellationToken);
            return (await ofStack, null);
        }

        var saved = userEndpoints is null && SavedConnection.FindDefault(SavedConnection.FindRoot(environment.ReadVariable)) is { } found
            && !local.IsRunning ? found : null;
        var endpoints = userEndpoints ?? (saved is null ? FindDefaults() : Parse($"The endpoint in '{saved.Folder}'", saved.Endpoints!));

        // If ETCDCTL_ENDPOINTS names another store, the other ETCDCTL_ variables, including the password, belong to that store.
        var isOtherStore = EtcdctlEndpoints is { } list && !endpoints.Any(endpoint => ListContains(list, endpoint));
        var values = new OptionValues(parsed, isOtherStore ? null : environment.ReadVariable);
        var files = saved?.Files ?? local.FindFiles(endpoints) ?? await FindStackFilesAsync(values, endpoints, cancellationToken);
        var settings = await ReadSettingsAsync(values, files);
        endpoints = [.. endpoints.Select(endpoint => endpoint with { Settings = settings })];
        if (values.IsSet(globals.Transport.Debug))
        {
            await environment.Error.WriteLineAsync($"paxosctl: endpoints {string.Join(',', endpoints.Select(endpoint => endpoint.Uri))}, "
                + $"certificate {settings.Tls?.Certificate?.Subject ?? "none"}, user {settings.Credentials?.User ?? "none"}");
        }

        if (saved is not null && environment.ErrorIsTerminal)
        {
            await environment.Error.WriteLineAsync($"paxosctl: using the saved connection '{saved.Name}'.");
        }

        var stackHint = files is null ? FindStackHint(endpoints) : null;
        if (userEndpoints is not null)
        {
            return (endpoints, stackHint is null ? null : $"No node responds at {string.Join(" or ", endpoints)}.{stackHint}");
        }

        return (endpoints, saved is null ? AdviseDefault(endpoints) + stackHint : AdviseSaved(saved));

        async Task<ClientSettings> ReadSettingsAsync(OptionValues given, ConnectionFiles? defaults) =>
            globals.Transport.Apply(given, await globals.Security.ReadAsync(given, defaults, environment, cancellationToken));
    }

    /// <summary>The endpoints of the command line or the environment; null if there are none, or they name a stack.</summary>
    /// <remarks>ETCDCTL_ENDPOINTS applies only when invoked as etcdctl: it may name another store, which would get the writes.</remarks>
    public IReadOnlyList<Endpoint>? FindNamed(ParseResult parsed)
    {
        if (FindStack(parsed) is not null)
        {
            return null;
        }

        if (parsed.GetValue(globals.Endpoints) is { } given)
        {
            return Endpoint.ParseList(given);
        }

        if (environment.ReadVariable(GlobalOptions.EndpointsVariable) is { Length: > 0 } paxosList)
        {
            return Parse(GlobalOptions.EndpointsVariable, paxosList);
        }

        if (IsEtcdctl && EtcdctlEndpoints is { } list)
        {
            return Parse(EtcdctlVariable, list);
        }

        return null;
    }

    private static bool ListContains(string list, Endpoint endpoint)
    {
        try
        {
            return Endpoint.ParseList(list).Any(endpoint.HasAddressOf);
        }
        catch (CommandFailure)
        {
            // etcdctl also takes forms such as unix://.
            return false;
        }
    }

    private static IReadOnlyList<Endpoint> Parse(string source, string list)
    {
        try
        {
            return Endpoint.ParseList(list);
        }
        catch (CommandFailure failure)
        {
            throw CommandFailure.Usage($"{source} is '{list}'. {failure.Message}");
        }
    }

    private static string AdviseSaved(SavedConnection saved) =>
        $"No node responds at {saved.Endpoints}, the saved connection '{saved.Name}'. "
        + (saved.ForwardCommand is { } forward ? $"It needs '{forward}' to run. " : "")
        + $"'kubectl paxos disconnect {saved.Name}' deletes the saved connection.";

    private async Task<ConnectionFiles?> FindStackFilesAsync(
        OptionValues values, IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        var folders = new KnownStacks(environment.ReadVariable).ListFolders(endpoints);
        return folders.Count == 0 || globals.Security.NameTrust(values)
            ? null
            : await KnownStacks.FindFilesAsync(folders, endpoints, cancellationToken);
    }

    // Swarm opens a published port only on the host that runs the node. The list is only a hint, so no call goes there unasked.
    private string? FindStackHint(IReadOnlyList<Endpoint> endpoints) =>
        IsEtcdctl || new KnownStacks(environment.ReadVariable).ListFolders(endpoints) is []
        || endpoints.Any(it => local.IsListening(it.Port))
            ? null
            : " A Swarm stack opens its port only on the host of that client node, which 'paxosctl swarm status' shows. On a manager, "
                + $"use --endpoints {Endpoint.StackScheme}NAME.";

    private string? FindStack(ParseResult parsed) =>
        (parsed.GetValue(globals.Endpoints) ?? environment.ReadVariable(GlobalOptions.EndpointsVariable)) is { } text
        && text.StartsWith(Endpoint.StackScheme, StringComparison.Ordinal) ? text[Endpoint.StackScheme.Length..] : null;

    // One or the other: 'endpoint health' asks every endpoint. A node with its own default port is still found through the link.
    private IReadOnlyList<Endpoint> FindDefaults() =>
        IsEtcdctl && !local.IsRunning && !Endpoint.Defaults.Any(own => local.IsListening(own.Port) && !local.IsListening(EtcdDefault.Port))
            ? [EtcdDefault]
            : Endpoint.Defaults;

    private string AdviseDefault(IReadOnlyList<Endpoint> defaults)
    {
        var start = File.Exists("run.sh") ? "./run.sh" : "'paxosctl local up'";
        var variableHint = EtcdctlEndpoints is { } value
            ? $"; {EtcdctlVariable} is ignored by paxosctl; to use its value, pass --endpoints {value}"
            : $" or {GlobalOptions.EndpointsVariable}";
        return $"No node responds at {string.Join(" or ", defaults)}. Start a cluster on this machine with {start}, or name the "
            + $"client nodes of another one with --endpoints HOST:PORT,…{variableHint}.";
    }
}
