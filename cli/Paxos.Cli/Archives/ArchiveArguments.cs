using System.CommandLine;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Cli.Commands;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;

namespace Paxos.Cli.Archives;

/// <summary>The options that locate and open a backup archive. Their names and environment variables match the node's settings.</summary>
/// <remarks>
/// An archive is a folder or S3 prefix to which the learners (the nodes that store the keys) upload base backups and the log, like
/// PostgreSQL's WAL archive. It holds one history for each cluster ID and timeline (branch of that cluster's log).
/// </remarks>
internal sealed class ArchiveArguments
{
    private readonly Option<string?> url = new("--archive")
    {
        Description = "The archive: a folder, or s3://BUCKET/PREFIX. [PAXOS_ARCHIVE; default: the running cluster's]",
        HelpName = "URL",
    };

    private readonly Option<string?> keyFile = new("--archive-key-file")
    {
        Description = "The archive's encryption keys. [PAXOS_ARCHIVE_KEY_FILE]",
        HelpName = "FILE",
    };

    private readonly Option<string?> credentials = new("--archive-credentials")
    {
        Description = "A file with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. [PAXOS_ARCHIVE_CREDENTIALS; default: AWS's usual sources]",
        HelpName = "FILE",
    };

    private readonly Option<string?> caFile = new("--archive-ca-file")
    {
        Description = "The private CA of the archive's S3 server, as PEM. [PAXOS_ARCHIVE_CA_FILE]",
        HelpName = "FILE",
    };

    public ArchiveArguments(Command command) => Array.ForEach<Option>([url, keyFile, credentials, caFile], command.Add);

    /// <exception cref="CommandFailure">The text is not a point in time in the past.</exception>
    public static DateTimeOffset ParsePointInTime(string option, string text, CommandEnvironment environment) =>
        AsUsage(option, () => Moment.Parse(text, environment.Time.GetUtcNow(), environment.Time.LocalTimeZone));

    /// <summary>Runs a parser, and reports its failure as a usage error of the option.</summary>
    public static TResult AsUsage<TResult>(string option, Func<TResult> parse)
    {
        try
        {
            return parse();
        }
        catch (BackupException exception)
        {
            throw CommandFailure.Usage($"{option}: {PrintableText.FromText(exception.Message)}");
        }
    }

    /// <summary>Runs blocking work on a dedicated thread, and shows its progress if it takes long.</summary>
    public static Task<TResult> RunAsync<TResult>(
        CommandContext context, Func<WorkProgress, TResult> work, CancellationToken cancellationToken)
    {
        return !OpenSsl.IsAvailable ? throw CommandFailure.Rejected(OpenSsl.Missing("An archive"))
            : Task.Factory.StartNew(Run, cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        TResult Run()
        {
            WorkProgress? progress = null;
            using var progressLine = new SlowProgress(context.Environment, () => $"{progress}");
            return work(progress = new WorkProgress(_ =>
            {
                cancellationToken.ThrowIfCancellationRequested();
                progressLine.Update();
            }));
        }
    }

    /// <summary>Whether the command line or a variable names an archive.</summary>
    public bool IsNamed(ParseResult parsed, CommandContext context) => ReadOption(url, parsed, context) is not null;

    /// <exception cref="CommandFailure">No archive is given, and the cluster reports none.</exception>
    public async Task<ArchiveAccess> ResolveAsync(ParseResult parsed, CommandContext context, CancellationToken cancellationToken)
    {
        try
        {
            return await FindAsync(parsed, context, cancellationToken)
                ?? throw CommandFailure.Rejected("The cluster reports no archive: either none is configured, "
                    + "or you are not logged in as root.");
        }
        catch (CommandFailure failure) when (failure.ExitCode != PaxosctlExitCode.Usage)
        {
            throw new CommandFailure(failure.ExitCode, $"Specify the archive with --archive URL. {failure.Message}");
        }
    }

    /// <inheritdoc cref="ResolveAsync"/>
    public async Task<Archive> OpenAsync(ParseResult parsed, CommandContext context, CancellationToken cancellationToken) =>
        (await ResolveAsync(parsed, context, cancellationToken)).Open(context.Environment.ReadVariable, cancellationToken);

    /// <returns>Null if no archive is given, and the cluster reports none.</returns>
    public async Task<ArchiveAccess?> FindAsync(ParseResult parsed, CommandContext context, CancellationToken cancellationToken)
    {
        var text = ReadOption(url, parsed, context) ?? (await context.QueryAsync(RequestStateAsync, cancellationToken))?.Url;
        return text is null ? null : new ArchiveAccess(
            ArchiveLocation.Parse(text)
                ?? throw CommandFailure.Usage($"--archive must be {ArchiveLocation.Forms}. It is '{PrintableText.FromText(text)}'."),
            ReadOption(keyFile, parsed, context),
            ReadOption(credentials, parsed, context),
            ReadOption(caFile, parsed, context));
    }

    /// <summary>The ID (cluster ID and timeline) under which the running cluster archives; null if it reports none.</summary>
    public static async Task<HistoryId?> QueryHistoryAsync(CommandContext context, CancellationToken cancellationToken) =>
        await context.QueryAsync(RequestStateAsync, cancellationToken) is { } state
        && Archive.ParseClusterId(state.ClusterId) is { } clusterId
            ? new HistoryId(clusterId, HistoryId.ParseTimeline(state.Timeline) ?? 0)
            : null;

    /// <summary>
    /// If the archive's URL came from a running cluster, makes the restore point default to that cluster's ID and timeline.
    /// </summary>
    public async Task<RestorePoint> CompleteAsync(
        RestorePoint point, ParseResult parsed, CommandContext context, CancellationToken cancellationToken) =>
        IsNamed(parsed, context) ? point : point with { Running = await QueryHistoryAsync(context, cancellationToken) };

    private static async Task<ArchiveState?> RequestStateAsync(EndpointChannel channel, CallOptions options)
    {
        try
        {
            return await channel.Backups.GetArchiveAsync(new GetArchiveRequest(), options);
        }
        catch (RpcException rpcError) when (rpcError.StatusCode is StatusCode.FailedPrecondition or StatusCode.Unimplemented
            or StatusCode.PermissionDenied)
        {
            return null;
        }
    }

    private static string? ReadOption(Option<string?> option, ParseResult parsed, CommandContext context)
    {
        var variable = context.Environment.ReadVariable($"PAXOS_{option.Name[2..].ToUpperInvariant().Replace('-', '_')}");
        return parsed.GetValue(option) ?? (string.IsNullOrEmpty(variable) ? null : variable);
    }
}
