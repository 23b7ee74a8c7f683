using System.CommandLine;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;
using Result = Paxos.Node.Protos.Etcd.Compare.Types.CompareResult;
using Target = Paxos.Node.Protos.Etcd.Compare.Types.CompareTarget;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>txn</c>: runs a transaction from standard input, as in etcdctl.</summary>
internal static class TxnCommand
{
    private const string Description =
        "Runs a transaction. Input: comparisons, requests on success, requests on failure; an empty line after each.";

    public static Command Create(CommandBinder binder)
    {
        var interactive = new Option<bool>("--interactive", "-i") { Description = "Prompts for the comparisons and both branches." };
        var command = new EtcdctlCommand("txn", Description, showsKeys: true) { interactive };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = await new TransactionInput().ReadAsync(
                context.Environment.Input, parsed.GetValue(interactive) ? printer.Output : null, cancellationToken);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Keys.TxnAsync(request, options), cancellationToken);
            KeyResponseOutput.Print(printer, response);
        });
    }
}

/// <summary>
/// Reads a transaction in etcdctl's format: lines with comparisons, lines with the operations when all hold, and lines with the operations
/// otherwise. An empty line ends each of the three parts.
/// </summary>
internal sealed partial class TransactionInput
{
    // Some editors begin a file with it.
    private const char ByteOrderMark = '\uFEFF';

    private static readonly Dictionary<string, Result> Operators = new(StringComparer.Ordinal)
    {
        ["="] = Result.Equal,
        ["!="] = Result.NotEqual,
        [">"] = Result.Greater,
        ["<"] = Result.Less,
    };

    private readonly GetGrammar get = new();
    private readonly PutGrammar put = new();
    private readonly DelGrammar del = new();
    private readonly RootCommand operations;

    public TransactionInput() => operations = [get.Command, put.Command, del.Command];

    /// <param name="input">Bytes that need not be valid text.</param>
    /// <param name="prompt">The output for prompts; null without prompts.</param>
    /// <exception cref="CommandFailure">A line is invalid, or the input ends too early.</exception>
    public async Task<TxnRequest> ReadAsync(Stream input, TextWriter? prompt, CancellationToken cancellationToken)
    {
        // In Latin-1 every byte is a character, so lines can be split before their bytes are interpreted.
        using var lines = new StreamReader(new BoundedInput(input), Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
        var transaction = new TxnRequest();
        await foreach (var line in LinesAsync(lines, prompt, "compares:", cancellationToken))
        {
            transaction.Compare.Add(ParseComparison(line));
        }

        var successLines = LinesAsync(lines, prompt, "success requests (get, put, del):", cancellationToken);
        await AddAsync(transaction.Success, successLines, cancellationToken);
        var failureLines = LinesAsync(lines, prompt, "failure requests (get, put, del):", cancellationToken);
        await AddAsync(transaction.Failure, failureLines, cancellationToken);
        return transaction;
    }

    private static async IAsyncEnumerable<string> LinesAsync(
        TextReader input, TextWriter? prompt, string promptText, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (prompt is not null)
        {
            await prompt.WriteLineAsync(promptText.AsMemory(), cancellationToken);
            await prompt.FlushAsync(cancellationToken);
        }

        while (true)
        {
            var line = await input.ReadLineAsync(cancellationToken)
                ?? throw EtcdctlFailure.InvalidInput(
                    "A transaction must have three parts, each with an empty line at its end. The input ended too early.");
            var text = ByteText.Decode(Encoding.Latin1.GetBytes(line)).TrimStart(ByteOrderMark);
            if (text.Trim().Length == 0)
            {
                yield break;
            }

            yield return text;
        }
    }

    private static Compare ParseComparison(string line)
    {
        var match = ComparisonLine().Match(line);
        if (!match.Success)
        {
            throw EtcdctlFailure.InvalidInput($"malformed comparison: {line}");
        }

        var value = QuotedText.Parse(match.Groups["value"].Value);
        var key = QuotedText.Parse(match.Groups["key"].Value);
        Compare comparison = match.Groups["target"].Value switch
        {
            "ver" or "version" => new() { Target = Target.Version, Version = ParseNumber(line, value) },
            "c" or "create" => new() { Target = Target.Create, CreateRevision = ParseNumber(line, value) },
            "m" or "mod" => new() { Target = Target.Mod, ModRevision = ParseNumber(line, value) },
            "val" or "value" => new() { Target = Target.Value, Value = value },
            "lease" => new() { Target = Target.Lease, Lease = LeaseId.Parse(value.ToStringUtf8()) },
            var other => throw EtcdctlFailure.InvalidInput($"malformed comparison: {line} (unknown target {other})"),
        };
        comparison.Key = key;
        comparison.Result = Operators[match.Groups["operator"].Value];
        return comparison;
    }

    private static long ParseNumber(string line, ByteString value) =>
        long.TryParse(value.ToStringUtf8(), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw EtcdctlFailure.InvalidInput($"invalid txn compare request: {line}");

    private async Task AddAsync(RepeatedField<RequestOp> list, IAsyncEnumerable<string> lines, CancellationToken cancellationToken)
    {
        await foreach (var line in lines)
        {
            list.Add(await ParseOperationAsync(line, cancellationToken));
        }
    }

    private async Task<RequestOp> ParseOperationAsync(string line, CancellationToken cancellationToken)
    {
        var words = QuotedText.SplitWords(line);
        var parsed = operations.Parse(new ArgumentNormaliser(operations).Normalise(words));
        if (parsed.Errors.Count > 0)
        {
            throw EtcdctlFailure.InvalidInput($"invalid txn request: {line}");
        }

        var command = parsed.CommandResult.Command;
        if (command == get.Command)
        {
            return new RequestOp { RequestRange = get.ToRequest(parsed) };
        }

        if (command == put.Command)
        {
            return new RequestOp { RequestPut = await put.ToRequestAsync(parsed, input: null, cancellationToken) };
        }

        return new RequestOp { RequestDeleteRange = del.ToRequest(parsed) };
    }

    [GeneratedRegex("""^\s*(?<target>\w+)\("(?<key>(?:[^"\\]|\\.)*)"\)\s*(?<operator>=|!=|<|>)\s*"(?<value>(?:[^"\\]|\\.)*)"\s*$""")]
    private static partial Regex ComparisonLine();

    private sealed class BoundedInput(Stream input) : UnseekableStream
    {
        // Enough for the largest request that a node can accept, with every byte written as an escape.
        private const int MebibytesMax = 16;

        private long bytes;

        public override bool CanRead => true;

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var count = await input.ReadAsync(buffer, cancellationToken);
            bytes += count;
            return bytes <= MebibytesMax << 20
                ? count
                : throw EtcdctlFailure.InvalidInput($"A transaction's input must have at most {MebibytesMax} MiB. Check standard input.");
        }

        public override void Flush() => throw new NotSupportedException();
    }
}
