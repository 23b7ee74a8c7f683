using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Commands;

/// <summary>Binds commands to their actions, and gives each run a context from the global options.</summary>
internal sealed class CommandBinder(CommandEnvironment environment, GlobalOptions globals, EndpointResolver resolver, bool connects = true)
{
    public delegate Task CommandAction(ParseResult parsed, CommandContext context, CancellationToken cancellationToken);

    /// <summary>The action of a command of etcdctl, with a printer for etcdctl's formats.</summary>
    public delegate Task EtcdctlAction(
        ParseResult parsed, CommandContext context, EtcdctlPrinter printer, CancellationToken cancellationToken);

    /// <summary>A binder for commands that do not call the endpoints: it reads no credentials and applies no default endpoints.</summary>
    public CommandBinder Offline => new(environment, globals, resolver, connects: false);

    /// <param name="ownEndpoints">An option of the command that takes the place of <c>--endpoints</c>.</param>
    public Command Bind(Command command, CommandAction action, Option<string?>? ownEndpoints = null)
    {
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var format = parsed.GetValue(globals.Output) ?? OutputFormat.Table;
            if (format is OutputFormat.Simple or OutputFormat.Fields or OutputFormat.Protobuf)
            {
                var formatName = format.ToString().ToLowerInvariant();
                throw CommandFailure.Usage($"--output must be one of table, wide, json, yaml for '{command.Name}'. It is '{formatName}'.");
            }

            using var context = await CreateContextAsync(parsed, format, ownEndpoints, cancellationToken);
            await action(parsed, context, cancellationToken);
            return PaxosctlExitCode.Done;
        });
        return command;
    }

    public Command Bind(EtcdctlCommand command, EtcdctlAction action)
    {
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var format = ValuesOf(parsed).Value(globals.Output) ?? OutputFormat.Simple;
            if (format is OutputFormat.Wide or OutputFormat.Yaml)
            {
                throw EtcdctlFailure.BadFeature($"{format.ToString().ToLowerInvariant()} not supported as output format");
            }

            using var context = await CreateContextAsync(parsed, format, ownEndpoints: null, cancellationToken);
            var inHexadecimal = parsed.GetValue(command.Hexadecimal) || ValuesOf(parsed).IsSet(globals.Transport.Hexadecimal);
            var printer = new EtcdctlPrinter(format, environment.Output) { InHexadecimal = inHexadecimal };
            await action(parsed, context, printer, cancellationToken);
            return PaxosctlExitCode.Done;
        });
        return command;
    }

    /// <summary>
    /// Reads the credentials on the command line, for an <see cref="Offline"/> command that finds its endpoints by itself.
    /// </summary>
    public async Task<Credentials?> ReadCredentialsAsync(ParseResult parsed, CancellationToken cancellationToken) =>
        (await globals.Security.ReadAsync(new(parsed), defaults: null, environment, cancellationToken)).Credentials;

    /// <summary>The global <c>--tls-folder</c>, which a line has if it gives that option before a command that has its own.</summary>
    public string? ReadTlsFolder(ParseResult parsed) => parsed.GetValue(globals.Security.Folder);

    // The ETCDCTL_ environment variables for the format and the timeout apply only when invoked as etcdctl, where scripts expect them.
    private OptionValues ValuesOf(ParseResult parsed) =>
        new(parsed, ProgramInvocation.FromPath(environment.ProgramPath).IsEtcdctl ? environment.ReadVariable : null);

    private async Task<CommandContext> CreateContextAsync(
        ParseResult parsed, OutputFormat format, Option<string?>? ownEndpoints, CancellationToken cancellationToken)
    {
        var userEndpoints = ownEndpoints is not null && parsed.GetValue(ownEndpoints) is { } list
            ? Endpoint.ParseList(list)
            : resolver.FindNamed(parsed);
        var (endpoints, advice) = connects
            ? await resolver.ResolveAsync(parsed, userEndpoints, cancellationToken)
            : (userEndpoints ?? [], null);
        return new(environment, endpoints, format, ValuesOf(parsed).Value(globals.Timeout), advice);
    }
}
