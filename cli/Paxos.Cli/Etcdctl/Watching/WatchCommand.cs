using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Watching;

/// <summary><c>watch</c>, as in etcdctl.</summary>
internal static class WatchCommand
{
    public static Command Create(CommandBinder binder)
    {
        var grammar = new WatchGrammar(showsKeys: true);
        var interactive = new Option<bool>("--interactive", "-i")
        {
            Description = "Reads lines from standard input: 'watch …' adds a watch, 'progress' requests progress notifications.",
        };
        grammar.Command.Add(interactive);
        return binder.Bind(grammar.Command, async (parsed, context, printer, cancellationToken) =>
        {
            var presetKeys = WatchGrammar.ReadKeyVariables(context);
            if (parsed.GetValue(interactive))
            {
                if (grammar.Words(parsed) is [var word, ..])
                {
                    throw EtcdctlFailure.BadArguments($"watch -i takes no argument, and has '{word}'. Type 'watch KEY' as its input.");
                }

                await context.FollowAsync(new InteractiveWatch(context, printer, presetKeys).RunAsync, cancellationToken);
                return;
            }

            var (request, command) = grammar.Parse(parsed, context, presetKeys);
            await context.FollowAsync(
                async token =>
                {
                    await new ResumingWatch(request).FollowAsync(
                        context, response => WatchOutput.ReportAsync(context, printer, response, command, token), token);
                    throw new EtcdctlFailure(EtcdctlExitCode.Interrupted, "watch is canceled by the server");
                },
                cancellationToken);
        });
    }
}

/// <summary>The arguments and options of one watch, on the command line or in a line of <c>watch -i</c>.</summary>
internal sealed class WatchGrammar
{
    private const string KeyVariable = "ETCDCTL_WATCH_KEY";
    private const string EndVariable = "ETCDCTL_WATCH_RANGE_END";
    private const string Separator = "--";

    private readonly KeyRangeArguments keyRange = new("watch", "Watches");
    private readonly Option<bool> previousPair = new("--prev-kv") { Description = "Also prints the previous key-value pair." };
    private readonly Option<bool> progress = new("--progress-notify") { Description = "Requests periodic progress notifications." };

    private readonly Option<long> revision = TypedOptions.Number(
        "--rev", "The revision to start at; 0: only future changes.", 0, long.MaxValue, fallback: 0);

    private readonly Argument<string[]> commandWords = new("COMMAND")
    {
        Description = "A command after '--' to run for each event; gets ETCD_WATCH_REVISION, _EVENT_TYPE, _KEY and _VALUE.",
    };

    public WatchGrammar(bool showsKeys)
    {
        Command = new("watch", "Follows the changes of a key or a range of keys until Ctrl-C.", showsKeys)
        {
            KeepsSeparator = true,
            Options = { revision, previousPair, progress },
        };
        keyRange.AddTo(Command);
        Command.Add(commandWords);
    }

    public EtcdctlCommand Command { get; }

    /// <summary>Reads the key and the range end from etcdctl's environment variables. Returns only those that are set.</summary>
    /// <exception cref="CommandFailure">There is an end without a key.</exception>
    public static string[] ReadKeyVariables(CommandContext context) =>
        (context.Environment.ReadVariable(KeyVariable) ?? "", context.Environment.ReadVariable(EndVariable) ?? "") switch
        {
            ("", "") => [],
            ("", var end) => throw EtcdctlFailure.BadArguments($"{KeyVariable} is empty but got {EndVariable}=\"{end}\""),
            (var key, "") => [key],
            var (key, end) => [key, end],
        };

    /// <summary>All arguments, with the separator.</summary>
    public string[] Words(ParseResult parsed) => [.. keyRange.Words(parsed), .. parsed.GetValue(commandWords) ?? []];

    /// <exception cref="CommandFailure">Arguments are missing or contradict each other, or the command does not exist.</exception>
    public (WatchCreateRequest Request, ChildCommand? Command) Parse(ParseResult parsed, CommandContext context, string[] presetKeys)
    {
        // A leading "--" only ends the options, so that the key may begin with '-'. A "--" after the key starts the command to run.
        var words = Words(parsed);
        var start = presetKeys is [] && words is [Separator, _, ..] ? 1 : 0;
        var separator = Array.IndexOf(words, Separator, start == 0 ? 0 : start + 1);
        var (keyWords, command) = separator < 0 ? (words[start..], null) : (words[start..separator], words[(separator + 1)..]);
        var error = keyWords.Length switch
        {
            _ when command is [] => "found separator --, but no commands",
            > 0 when presetKeys.Length > 0 => $"found conflicting environment key {KeyVariable}",
            > 2 => $"'{keyWords[2]}' follows the key and the end of the range; a command goes after 'KEY --'",
            _ => null,
        };
        if (error is not null)
        {
            throw EtcdctlFailure.BadArguments($"bad number of arguments ({error})");
        }

        string[] keys = [.. presetKeys, .. keyWords];
        var (key, end) = keyRange.Parse(parsed, keys.ElementAtOrDefault(0), keys.ElementAtOrDefault(1));
        var request = new WatchCreateRequest
        {
            Key = key,
            RangeEnd = end,
            StartRevision = parsed.GetValue(revision),
            PrevKv = parsed.GetValue(previousPair),
            ProgressNotify = parsed.GetValue(progress),
        };
        return (request, command is null ? null : new ChildCommand(context, command));
    }
}
