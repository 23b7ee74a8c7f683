using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Commands;

/// <summary>
/// <c>watch-values</c>: prints new values of all keys by polling for higher mod revisions. Unlike <c>watch</c> it opens no watch stream, so
/// it misses deletions, and values that are overwritten between two polls.
/// </summary>
internal static class WatchValuesCommand
{
    private static readonly TimeSpan DefaultInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ShortestInterval = TimeSpan.FromMilliseconds(20);

    public static Command Create(CommandBinder binder)
    {
        var from = TypedOptions.Number(
            "--from", "Starts with values written at this revision; 0 for only future values.",
            0, long.MaxValue, fallback: 0);
        var interval = TypedOptions.Duration("--interval", "The polling interval, at least 20ms. [default: 250ms]");
        var command = new Command(
            "watch-values",
            "Follows new values until Ctrl-C. If a key is written twice between polls, only the newer value is shown.")
        {
            from, interval,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var period = parsed.GetValue(interval) ?? DefaultInterval;
            if (period < ShortestInterval)
            {
                throw CommandFailure.Usage($"--interval must be at least 20ms. It is {period.TotalMilliseconds}ms.");
            }

            await context.FollowAsync(token => FollowAsync(context, parsed.GetValue(from), period, token), cancellationToken);
        });
    }

    private static async Task FollowAsync(
        CommandContext context, long from, TimeSpan period, CancellationToken cancellationToken)
    {
        var reader = new PagedRangeReader(context);

        // The first request is not repeated, so that a wrong endpoint is reported at once.
        var currentRevision = await CurrentRevisionAsync(reader, cancellationToken);
        var nextRevision = from > 0 ? from : currentRevision + 1;
        using var timer = new PeriodicTimer(period);
        var isFailing = false;
        do
        {
            try
            {
                nextRevision = await PrintFromAsync(context, reader, nextRevision, cancellationToken);
                isFailing = false;
            }
            catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable)
            {
                if (!isFailing)
                {
                    context.WriteWarning($"{failure.Message} Still trying.");
                }

                isFailing = true;
            }
        }
        while (await timer.WaitForNextTickAsync(cancellationToken));
    }

    private static async Task<long> PrintFromAsync(
        CommandContext context, PagedRangeReader reader, long nextRevision, CancellationToken cancellationToken)
    {
        if (await CurrentRevisionAsync(reader, cancellationToken) < nextRevision)
        {
            return nextRevision;
        }

        var allKeys = new RangeRequest { Key = StoreKey.Smallest, RangeEnd = StoreKey.NoEnd, MinModRevision = nextRevision };
        var (revision, pairs) = await reader.ReadOldestFirstAsync(allKeys, limit: 0, cancellationToken);
        foreach (var pair in pairs)
        {
            context.Printer.PrintItem(KeyValueOutput.KeyValue(pair), KeyValueOutput.Line(pair, context.Printer.Wide));
        }

        return Math.Max(nextRevision, revision + 1);
    }

    // Reading one key costs the store almost nothing. The whole range is read only when the revision has changed.
    private static async Task<long> CurrentRevisionAsync(PagedRangeReader reader, CancellationToken cancellationToken)
    {
        var oneKey = new RangeRequest { Key = StoreKey.Smallest, RangeEnd = ByteString.Empty };
        var (revision, _) = await reader.ReadOldestFirstAsync(oneKey, limit: 1, cancellationToken);
        return revision;
    }
}
