using System.CommandLine;
using System.Globalization;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>get</c>, <c>put</c>, <c>del</c> and <c>compaction</c>, as in etcdctl.</summary>
internal static class KeyCommands
{
    public static IEnumerable<Command> Create(CommandBinder binder) => [Get(binder), Put(binder), Del(binder), Compaction(binder)];

    private static Command Get(CommandBinder binder)
    {
        var arguments = new GetGrammar();
        var stream = new Option<bool>("--stream") { Description = "Gets the keys in chunks, applying the timeout to each chunk." };
        arguments.Command.Add(stream);
        return binder.Bind(arguments.Command, async (parsed, context, printer, cancellationToken) =>
        {
            var valueOnly = arguments.PrintsValueOnly(parsed, printer.Format);
            var request = arguments.ToRequest(parsed);
            var response = await (parsed.GetValue(stream)
                ? new StreamedRange(context, printer, valueOnly).ReadAsync(request, cancellationToken)
                : context.CallAsync(Effect.None, (channel, options) => channel.Etcd.Keys.RangeAsync(request, options), cancellationToken));
            KeyResponseOutput.Print(printer, response, valueOnly);
        });
    }

    private static Command Put(CommandBinder binder)
    {
        var arguments = new PutGrammar();
        return binder.Bind(arguments.Command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = await arguments.ToRequestAsync(parsed, context.Environment.Input, cancellationToken);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.PutAsync(request, options), cancellationToken);
            KeyResponseOutput.Print(printer, response);
        });
    }

    private static Command Del(CommandBinder binder)
    {
        var arguments = new DelGrammar();
        return binder.Bind(arguments.Command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = arguments.ToRequest(parsed);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.DeleteRangeAsync(request, options), cancellationToken);
            KeyResponseOutput.Print(printer, response);
        });
    }

    private static Command Compaction(CommandBinder binder)
    {
        var revision = Operand.Create("REVISION", "The oldest revision that can still be read.");
        var physical = new Option<bool>("--physical") { Description = "Waits until the compacted revisions are physically removed." };
        var command = new EtcdctlCommand("compaction", "Compacts the history before a revision.") { revision, physical };
        command.Aliases.Add("compact");
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var text = parsed.GetValue(revision) ?? throw EtcdctlFailure.BadArguments("compaction command needs 1 argument");
            if (!long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            {
                throw new EtcdctlFailure(EtcdctlExitCode.Error, $"A revision must be a whole number. It is '{text}'.");
            }

            var request = new CompactionRequest { Revision = number, Physical = parsed.GetValue(physical) };
            await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.CompactAsync(request, options), cancellationToken);
            printer.Output.WriteLine($"compacted revision {number}");
        });
    }
}
