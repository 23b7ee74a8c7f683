using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Bench;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl.Endpoints;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Checks;

/// <summary>One of etcdctl's values of <c>--load</c>.</summary>
/// <param name="WritesPerSecond">The rate of <c>check perf</c>.</param>
/// <param name="Keys">The number of keys of <c>check datascale</c>.</param>
internal sealed record LoadModel(int Clients, int WritesPerSecond, int Keys);

/// <summary>The options that <c>check perf</c> and <c>check datascale</c> share, and the setup and cleanup around a measurement.</summary>
internal sealed class CheckGrammar
{
    private static readonly TimeSpan CleanupTimeout = TimeSpan.FromSeconds(30);

    private readonly Option<string> load;
    private readonly Option<string> prefix;
    private readonly Option<bool> compact = new("--auto-compact") { Description = "Compacts the whole store after the check." };
    private readonly Option<bool> defragment = new("--auto-defrag") { Description = "Afterwards defragments each endpoint." };

    public CheckGrammar(string name, string description, string loadHelp)
    {
        load = new("--load") { Description = loadHelp, HelpName = "s|m|l|xl", DefaultValueFactory = _ => "s" };
        load.CompletionSources.Add("s", "m", "l", "xl");
        prefix = new("--prefix")
        {
            Description = "The key prefix for the test data. It must be unused. The check deletes only its own keys.",
            HelpName = "PREFIX",
            DefaultValueFactory = _ => $"/etcdctl-check-{name}/",
        };
        Command = new(name, description) { load, prefix, compact, defragment };
    }

    public EtcdctlCommand Command { get; }

    /// <exception cref="CommandFailure">The load is unknown.</exception>
    public LoadModel ParseLoad(ParseResult parsed) => parsed.GetValue(load) switch
    {
        "s" or "small" => new(Clients: 50, WritesPerSecond: 150, Keys: 10_000),
        "m" or "medium" => new(Clients: 200, WritesPerSecond: 1_000, Keys: 100_000),
        "l" or "large" => new(Clients: 500, WritesPerSecond: 8_000, Keys: 1_000_000),
        "xl" or "xLarge" => new(Clients: 1_000, WritesPerSecond: 15_000, Keys: 3_000_000),
        var other => throw EtcdctlFailure.BadFeature($"unknown load option {other}; it must be s, m, l or xl"),
    };

    /// <summary>Runs a measurement below a prefix that is its own, and deletes its keys however it ends.</summary>
    /// <exception cref="CommandFailure">The prefix has keys, or the cluster is unavailable.</exception>
    public async Task<TResult> MeasureAsync<TResult>(
        ParseResult parsed,
        CommandContext context,
        EtcdctlPrinter printer,
        Func<ByteString, IReadOnlyList<Endpoint>, Task<TResult>> measure,
        CancellationToken cancellationToken)
    {
        var named = ByteText.Encode(parsed.GetRequiredValue(prefix));
        if (named.IsEmpty)
        {
            throw EtcdctlFailure.BadArguments("--prefix must not be empty. Leave the option out.");
        }

        var request = new RangeRequest { Key = named, RangeEnd = StoreKey.EndOfPrefix(named), Limit = 1, KeysOnly = true };
        var existing = await context.CallAsync(
            Effect.None, (channel, options) => channel.Etcd.Keys.RangeAsync(request, options), cancellationToken);
        if (existing.Kvs.Count > 0)
        {
            throw EtcdctlFailure.InvalidInput($"prefix {GoText.Quote(named.Span)} has keys. Give an unused one with --prefix");
        }

        // A prefix that is unused now may get an application's keys during the check.
        var key = ByteText.Encode(parsed.GetRequiredValue(prefix) + BenchKeys.DrawRunName());
        var endpoints = await context.FindEndpointsAsync(cancellationToken);
        using var cleanupContext = context.Fork(context.Timeout > CleanupTimeout ? context.Timeout : CleanupTimeout);
        TResult result;
        long revision;
        try
        {
            result = await measure(key, endpoints);
        }
        finally
        {
            revision = await DeleteAsync(cleanupContext, key);
        }

        if (parsed.GetValue(compact))
        {
            printer.WriteLine($"Compacting with revision {revision}");
            var compaction = new CompactionRequest { Revision = revision, Physical = true };
            await cleanupContext.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.CompactAsync(compaction, options), cancellationToken);
            printer.WriteLine($"Compacted with revision {revision}");
        }

        foreach (var endpoint in parsed.GetValue(defragment) ? endpoints : [])
        {
            printer.WriteLine($"Defragmenting \"{endpoint}\"");
            var failure = await DefragCommand.TryDefragmentAsync(cleanupContext, endpoint, cancellationToken);
            printer.WriteLine(failure is null ? $"Defragmented \"{endpoint}\"" : throw failure);
        }

        return result;
    }

    private static async Task<long> DeleteAsync(CommandContext context, ByteString key)
    {
        var request = new DeleteRangeRequest { Key = key, RangeEnd = StoreKey.EndOfPrefix(key) };
        try
        {
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.DeleteRangeAsync(request, options), CancellationToken.None);
            return response.Header.Revision;
        }
        catch (CommandFailure failure)
        {
            throw CommandFailure.Rejected(
                $"Cleanup failed during key deletion: {failure.Message} Delete with 'paxosctl del --prefix {GoText.Quote(key.Span)}'.");
        }
    }
}
