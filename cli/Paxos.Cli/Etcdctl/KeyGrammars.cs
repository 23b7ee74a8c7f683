using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;
using Order = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortOrder;
using Target = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortTarget;

namespace Paxos.Cli.Etcdctl;

/// <summary>The arguments of <c>get</c>, as a command and within a transaction.</summary>
internal sealed class GetGrammar
{
    private static readonly string[] Orders = ["", "ASCEND", "DESCEND"];

    // Each name's index is its value in etcd's SortTarget enum.
    private static readonly string[] Targets = ["KEY", "VERSION", "CREATE", "MODIFY", "VALUE"];

    private readonly KeyRangeArguments keyRange = new("get", "Gets");
    private readonly ConsistencyOption consistency = new();
    private readonly Option<string?> order = ChoiceOption("--order", "ASCEND|DESCEND", "The order of the results.");
    private readonly Option<string?> sortBy = ChoiceOption(
        "--sort-by", "CREATE|KEY|MODIFY|VALUE|VERSION", "The field to sort by. [default: KEY]");

    private readonly Option<long> limit = TypedOptions.Number("--limit", "The result limit; 0: no limit.", 0, long.MaxValue, fallback: 0);
    private readonly Option<long> revision = TypedOptions.Number(
        "--rev", "The revision to read at; 0: the latest.", 0, long.MaxValue, fallback: 0);

    private readonly Option<long> createdFrom = RevisionFilter("--min-create-rev", "created at or after");
    private readonly Option<long> createdUpTo = RevisionFilter("--max-create-rev", "created at or before");
    private readonly Option<long> changedFrom = RevisionFilter("--min-mod-rev", "last changed at or after");
    private readonly Option<long> changedUpTo = RevisionFilter("--max-mod-rev", "last changed at or before");
    private readonly Option<bool> keysOnly = new("--keys-only") { Description = "Gets the keys without their values." };
    private readonly Option<bool> countOnly = new("--count-only") { Description = "Gets only the number of keys; with -w fields or json." };
    private readonly Option<bool> valueOnly = new("--print-value-only") { Description = "Prints the values without their keys." };

    public GetGrammar()
    {
        Command = new EtcdctlCommand("get", "Gets a key or a range of keys.", showsKeys: true)
        {
            consistency, order, sortBy, limit, revision, createdFrom, createdUpTo, changedFrom, changedUpTo, keysOnly, countOnly, valueOnly,
        };
        keyRange.AddTo(Command);
    }

    public EtcdctlCommand Command { get; }

    /// <exception cref="CommandFailure">Arguments are missing, or contradict each other.</exception>
    public RangeRequest ToRequest(ParseResult parsed)
    {
        var (key, end) = keyRange.Parse(parsed);
        return new RangeRequest
        {
            Key = key,
            RangeEnd = end,
            Limit = parsed.GetValue(limit),
            Revision = parsed.GetValue(revision),
            KeysOnly = parsed.GetValue(keysOnly),
            CountOnly = parsed.GetValue(countOnly),
            Serializable = consistency.IsSerializable(parsed),
            MinCreateRevision = parsed.GetValue(createdFrom),
            MaxCreateRevision = parsed.GetValue(createdUpTo),
            MinModRevision = parsed.GetValue(changedFrom),
            MaxModRevision = parsed.GetValue(changedUpTo),
            SortOrder = (Order)IndexOfChoice(Orders, parsed.GetValue(order) ?? "", "order"),
            SortTarget = (Target)IndexOfChoice(Targets, parsed.GetValue(sortBy) ?? Targets[0], "target"),
        };
    }

    /// <exception cref="CommandFailure">The format does not support the options.</exception>
    public bool PrintsValueOnly(ParseResult parsed, OutputFormat format)
    {
        if (parsed.GetValue(valueOnly) && format != OutputFormat.Simple)
        {
            throw EtcdctlFailure.BadArguments("print-value-only is only for `--write-out=simple`");
        }

        return parsed.GetValue(countOnly) && format == OutputFormat.Simple
            ? throw EtcdctlFailure.BadArguments("--count-only is only for `--write-out=fields` and `--write-out=json`")
            : parsed.GetValue(valueOnly);
    }

    private static Option<string?> ChoiceOption(string name, string words, string description) =>
        new(name) { HelpName = words, Description = description };

    private static Option<long> RevisionFilter(string name, string condition) =>
        TypedOptions.Number(name, $"Gets only keys that were {condition} this revision.", 0, long.MaxValue);

    private static int IndexOfChoice(string[] words, string word, string what) =>
        Array.IndexOf(words, word.ToUpperInvariant()) is >= 0 and var index
            ? index
            : throw EtcdctlFailure.BadFeature($"bad sort {what} {word}");
}

/// <summary>The arguments of <c>put</c>, as a command and within a transaction.</summary>
internal sealed class PutGrammar
{
    private readonly Argument<string?> key = Operand.Create("KEY", "The key.");

    private readonly Argument<string?> value = Operand.Create(
        "VALUE", "The value; without one it is read from standard input. One that starts with '-' goes after '--'.");

    private readonly Option<string?> lease = new("--lease")
    {
        HelpName = "ID",
        Description = "The lease to attach the key to, in hexadecimal.",
    };

    private readonly Option<bool> previousPair = new("--prev-kv") { Description = "Prints the previous key-value pair." };
    private readonly Option<bool> ignoreValue = new("--ignore-value") { Description = "Updates the key, keeping its current value." };
    private readonly Option<bool> ignoreLease = new("--ignore-lease") { Description = "Updates the key, keeping its current lease." };

    public PutGrammar() => Command = new EtcdctlCommand("put", "Puts a value under a key.", showsKeys: true)
    {
        key, value, lease, previousPair, ignoreValue, ignoreLease,
    };

    public EtcdctlCommand Command { get; }

    /// <param name="input">The source of a value that is not an argument; null within a transaction.</param>
    /// <exception cref="CommandFailure">Arguments are missing, or contradict each other.</exception>
    public async Task<PutRequest> ToRequestAsync(ParseResult parsed, Stream? input, CancellationToken cancellationToken)
    {
        var keepsValue = parsed.GetValue(ignoreValue);
        var valueText = parsed.GetValue(value);
        if (keepsValue && valueText is not null)
        {
            throw EtcdctlFailure.BadArguments("put command needs only 1 argument when 'ignore-value' is set");
        }

        if (parsed.GetValue(key) is not { } name || (valueText is null && input is null && !keepsValue))
        {
            throw MissingArguments();
        }

        return new PutRequest
        {
            Key = ByteText.Encode(name),
            Value = valueText switch
            {
                not null => ByteText.Encode(valueText),
                null when keepsValue => ByteString.Empty,
                null => await ReadInputAsync(input!, cancellationToken),
            },
            Lease = parsed.GetValue(lease) is { } id ? LeaseId.Parse(id) : 0,
            PrevKv = parsed.GetValue(previousPair),
            IgnoreValue = keepsValue,
            IgnoreLease = parsed.GetValue(ignoreLease),
        };
    }

    // Empty input counts as a missing value: in a script, 'put key $UNSET' would otherwise silently store an empty value. To store an empty
    // value, pass "" as the argument.
    private static async Task<ByteString> ReadInputAsync(Stream input, CancellationToken cancellationToken) =>
        await StoreValue.LoadAsync("-", input, cancellationToken) is { IsEmpty: false } value ? value : throw MissingArguments();

    private static EtcdctlFailure MissingArguments() =>
        EtcdctlFailure.BadArguments("put command needs 1 argument and input from stdin or 2 arguments");
}

/// <summary>The arguments of <c>del</c>, as a command and within a transaction.</summary>
internal sealed class DelGrammar
{
    private readonly KeyRangeArguments keyRange = new("del", "Deletes");
    private readonly Option<bool> previousPair = new("--prev-kv") { Description = "Prints the deleted keys and their values." };

    public DelGrammar()
    {
        // Without --range etcdctl waits two seconds before it deletes up to a RANGE_END.
        Command = new EtcdctlCommand("del", "Deletes a key or a range of keys.", showsKeys: true)
        {
            previousPair, new Option<bool>("--range") { Hidden = true },
        };
        keyRange.AddTo(Command);
    }

    public EtcdctlCommand Command { get; }

    /// <exception cref="CommandFailure">Arguments are missing, or contradict each other.</exception>
    public DeleteRangeRequest ToRequest(ParseResult parsed)
    {
        var (key, end) = keyRange.Parse(parsed);
        return new DeleteRangeRequest { Key = key, RangeEnd = end, PrevKv = parsed.GetValue(previousPair) };
    }
}
