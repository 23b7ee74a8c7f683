using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Inspecting;

/// <summary><c>quota set|list|remove</c>: manages the size limits of key prefixes.</summary>
internal static class QuotaCommand
{
    public static Command Create(CommandBinder binder) => new("quota", "Limits the size of a prefix, so that it cannot fill the store.")
    {
        CreateSet(binder), CreateList(binder), CreateRemove(binder),
    };

    private static Argument<string> CreatePrefix() => new("PREFIX") { Description = "The key prefix, such as app/." };

    private static Option<bool> CreateYes() => new("--yes") { Description = "Makes the change although there are warnings." };

    private static Command CreateSet(CommandBinder binder)
    {
        var prefix = CreatePrefix();
        var yes = CreateYes();
        var size = new Argument<string>("SIZE")
        {
            Description = "The size limit, such as 256MiB. Counts keys, values and 240 bytes per key.",
        };
        var command = new Command("set", "Sets or changes a quota. Beyond it, writes that enlarge the prefix are refused.")
        {
            prefix, size, yes,
        };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var quota = new Quota
            {
                Prefix = ByteText.Encode(parsed.GetRequiredValue(prefix)),
                LimitBytes = ByteSize.Parse(parsed.GetRequiredValue(size)),
            };
            quota.UsedBytes = await ChangeAsync(quota, parsed.GetValue(yes), context, cancellationToken);
            context.Printer.Print(ToJson(quota), output => WriteTable(output, [quota]));
        });
    }

    private static Command CreateList(CommandBinder binder) => binder.Bind(
        new Command("list", "Shows each quota, and how much of it is used."),
        async (_, context, cancellationToken) =>
        {
            var quotas = await ListAsync(context, cancellationToken);
            context.Printer.Print(
                new JsonObject { ["quotas"] = new JsonArray([.. quotas.Select(ToJson)]) }, output => WriteTable(output, quotas));
        });

    private static Command CreateRemove(CommandBinder binder)
    {
        var prefix = CreatePrefix();
        var yes = CreateYes();
        var command = new Command("remove", "Removes a quota. The keys stay.") { prefix, yes };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var name = ByteText.Encode(parsed.GetRequiredValue(prefix));
            if ((await ListAsync(context, cancellationToken)).All(quota => quota.Prefix != name))
            {
                throw CommandFailure.Rejected($"'{name.Printable()}' has no quota. "
                    + "'paxosctl quota list' shows the prefixes that have one.");
            }

            await ChangeAsync(new Quota { Prefix = name }, parsed.GetValue(yes), context, cancellationToken);
            context.Printer.PrintMessage($"Removed the quota of {name.Printable()}");
        });
    }

    private static async Task<IReadOnlyList<Quota>> ListAsync(CommandContext context, CancellationToken cancellationToken) =>
        (await context.CallAsync(Effect.None, (channel, it) => channel.Usage.ListQuotasAsync(new(), it), cancellationToken)).Quotas;

    /// <returns>The bytes currently used under the prefix.</returns>
    private static async Task<long> ChangeAsync(Quota quota, bool isForced, CommandContext context, CancellationToken cancellationToken)
    {
        // Setting a quota scans all keys under the prefix, so it needs a longer timeout.
        using var scanContext = context.Fork(context.TimeoutOr(DiskUsageCommand.WalkTimeout));
        var request = new SetQuotaRequest { Quota = quota, Force = isForced };
        var response = await scanContext.CallAsync(
            Effect.Changes, (channel, options) => channel.Usage.SetQuotaAsync(request, options), cancellationToken);
        foreach (var warning in response.Warnings)
        {
            context.WriteWarning($"warning: {PrintableText.FromText(warning)}");
        }

        return response.Done ? response.UsedBytes : throw CommandFailure.Rejected("Nothing was changed. Add --yes to ignore the warnings.");
    }

    // A managed quota was set by the operator from the PaxosCluster resource, rather than manually.
    private static JsonObject ToJson(Quota quota) => new JsonObject
    {
        ["usedBytes"] = quota.UsedBytes,
        ["limitBytes"] = quota.LimitBytes,
        ["managed"] = quota.Managed,
    }.Named("prefix", quota.Prefix);

    private static void WriteTable(TextWriter output, IEnumerable<Quota> quotas) => Table.Write(
        output,
        ["PREFIX", "USED", "QUOTA", "USE", "SET BY"],
        quotas.Select(IReadOnlyList<string> (quota) =>
        [
            quota.Prefix.Printable(), ByteSize.Format(quota.UsedBytes), ByteSize.Format(quota.LimitBytes),
            $"{100 * quota.UsedBytes / quota.LimitBytes}%", quota.Managed ? "PaxosCluster" : "hand",
        ]));
}
