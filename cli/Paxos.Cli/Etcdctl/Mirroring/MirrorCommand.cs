using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Etcdctl.Mirroring;

/// <summary><c>make-mirror</c>: parses the options and runs a <see cref="Mirror"/>.</summary>
internal static class MirrorCommand
{
    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(30);

    public static Command Create(CommandBinder binder)
    {
        var destination = Operand.Create("DESTINATION", "The other cluster: HOST:PORT, or several with commas between them.");
        var prefix = new Option<string?>("--prefix")
        {
            Description = "Mirrors only the keys that start with this prefix.",
            HelpName = "PREFIX",
        };
        var replacement = new Option<string?>("--dest-prefix") { Description = "Replaces --prefix in the copies.", HelpName = "PREFIX" };
        var strip = new Option<bool>("--no-dest-prefix") { Description = "Removes --prefix from the copies." };
        var revision = TypedOptions.Number(
            "--rev", "Mirrors only the changes from this revision on; 0 or 1: copies all keys first.", 0, long.MaxValue, fallback: 0);
        var maxOperations = TypedOptions.Number(
            "--max-txn-ops", "The maximum number of operations per transaction at the destination.", 1, int.MaxValue, fallback: 128);
        var command = new EtcdctlCommand("make-mirror", "Copies keys to another cluster, and then their changes until Ctrl-C.")
        {
            HasDestination = true,
            Arguments = { destination },
            Options = { prefix, replacement, strip, revision, maxOperations },
        };
        var security = SecurityOptions.AddForDestination(command);
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var endpoints = Endpoint.ParseList(
                parsed.GetValue(destination) ?? throw EtcdctlFailure.BadArguments("make-mirror takes one destination argument"));
            var sourcePrefix = parsed.GetValue(prefix) ?? "";
            var targetPrefix = DestinationPrefix(sourcePrefix, parsed.GetValue(replacement) ?? "", parsed.GetValue(strip));
            if (targetPrefix.StartsWith(sourcePrefix, StringComparison.Ordinal)
                && endpoints.Any(one => context.Endpoints.Any(one.HasAddressOf)))
            {
                throw EtcdctlFailure.BadArguments(
                    $"'{parsed.GetValue(destination)}' is also the source cluster, so each mirrored key would be copied again. "
                    + "Name another cluster, or a --dest-prefix outside of --prefix.");
            }

            var settings = await security.ReadAsync(new(parsed), defaults: null, context.Environment, cancellationToken);
            using var connection = new StoreConnection([.. endpoints.Select(one => one with { Settings = settings })], context.Timeout);
            var mirror = new Mirror(
                context, connection, ByteText.Encode(sourcePrefix), ByteText.Encode(targetPrefix), (int)parsed.GetValue(maxOperations));
            var mirroring = context.FollowAsync(token => mirror.RunAsync(parsed.GetValue(revision), token), cancellationToken);
            using var timer = new PeriodicTimer(ReportInterval, context.Environment.Time);
            while (await Task.WhenAny(mirroring, timer.WaitForNextTickAsync(CancellationToken.None).AsTask()) != mirroring)
            {
                printer.WriteLine($"{mirror.Written}");
            }

            await mirroring;
        });
    }

    private static string DestinationPrefix(string prefix, string replacement, bool strip) => (replacement, strip) switch
    {
        ("", false) => prefix,
        (not "", true) =>
            throw EtcdctlFailure.BadArguments("`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one"),
        _ => replacement,
    };
}
