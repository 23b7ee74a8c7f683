using System.Text;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;

namespace Paxos.Cli.Etcdctl.Watching;

/// <summary><c>watch -i</c>: runs the watches that lines of standard input ask for.</summary>
/// <param name="presetKeys">The key and range end from the ETCDCTL_WATCH_ environment variables, if set.</param>
internal sealed class InteractiveWatch(CommandContext context, EtcdctlPrinter printer, string[] presetKeys)
{
    // Each watch uses its own connection, and a process is often limited to 1,024 open files.
    private const int WatchesMax = 512;

    private readonly WatchGrammar grammar = new(showsKeys: false);
    private readonly Dictionary<Task, ResumingWatch> running = [];

    /// <exception cref="CommandFailure">The input has ended, which is a failure in etcdctl; or a watch or a command has failed.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);

        // In Latin-1 every byte is a character, so keys may be any bytes.
        using var input = new StreamReader(
            context.Environment.Input, Encoding.Latin1, detectEncodingFromByteOrderMarks: true, leaveOpen: true);
        try
        {
            while (true)
            {
                var line = ReadLineAsync(input, stop.Token);
                await SuperviseUntilAsync(line);
                await SuperviseUntilAsync(Execute(await line, stop.Token));
            }
        }
        finally
        {
            // Wait for the watches, so that their child commands do not outlive this process. Their errors are ignored, because an earlier
            // exception is already propagating.
            await stop.CancelAsync();
            await Task.WhenAny(Task.WhenAll(running.Keys));
        }
    }

    private static async Task<string> ReadLineAsync(StreamReader input, CancellationToken cancellationToken)
    {
        var line = new StringBuilder();
        var next = new char[1];
        while (await input.ReadAsync(next, cancellationToken) > 0)
        {
            if (next[0] == '\n')
            {
                var text = line.ToString().TrimEnd('\r');
                return input.CurrentEncoding.Equals(Encoding.Latin1) ? ByteText.Decode(Encoding.Latin1.GetBytes(text)) : text;
            }

            if (line.Append(next).Length > StoreValue.BytesMax)
            {
                throw EtcdctlFailure.InvalidInput("A line of watch -i must be 'watch …' or 'progress'. This one has more than 1.5 MiB.");
            }
        }

        throw EtcdctlFailure.InvalidInput("error reading watch request line: EOF");
    }

    // A failed watch stops all of them. A watch that the server cancels does not affect the others.
    private async Task SuperviseUntilAsync(Task awaited)
    {
        Task completed;
        do
        {
            completed = await Task.WhenAny([.. running.Keys, awaited]);
            await completed;
        }
        while (running.Remove(completed));
    }

    private Task Execute(string line, CancellationToken cancellationToken)
    {
        try
        {
            return QuotedText.SplitWords(line) switch
            {
                [] => Task.CompletedTask,
                ["progress", ..] => RequestProgressAsync([.. running.Values], cancellationToken),
                ["watch", .. var words] => StartWatch(words, cancellationToken).Begun,
                _ => throw CommandFailure.Usage("watch and progress supported"),
            };
        }
        catch (CommandFailure failure)
        {
            context.WriteError($"Invalid command {line} ({failure.Message})");
            return Task.CompletedTask;
        }
    }

    private ResumingWatch StartWatch(string[] words, CancellationToken cancellationToken)
    {
        var parsed = grammar.Command.Parse(
            new ArgumentNormaliser(grammar.Command).Normalise(words), new() { ResponseFileTokenReplacer = null });
        if (parsed.Errors is [var error, ..])
        {
            throw CommandFailure.Usage(error.Message);
        }

        if (running.Count == WatchesMax)
        {
            throw CommandFailure.Usage($"at most {WatchesMax} watches run at once; one with --prefix covers many keys");
        }

        var (request, command) = grammar.Parse(parsed, context, presetKeys);
        var watch = new ResumingWatch(request);
        running.Add(FollowAsync(), watch);
        return watch;

        async Task FollowAsync()
        {
            using var watchContext = context.Fork();
            await watch.FollowAsync(
                watchContext,
                response => WatchOutput.ReportAsync(context, printer, response, command, cancellationToken),
                cancellationToken);
        }
    }

    private async Task RequestProgressAsync(ResumingWatch[] watches, CancellationToken cancellationToken)
    {
        var sent = await Task.WhenAll(watches.Select(watch => watch.RequestProgressAsync(cancellationToken)));
        if (sent.Contains(false))
        {
            context.WriteWarning("A watch has no connection at the moment, and missed the progress request. Enter 'progress' again.");
        }
    }
}
