using System.CommandLine;
using System.Globalization;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Etcdctl;

/// <summary>A positional argument. The parser treats it as optional, because etcdctl has its own message for each missing one.</summary>
internal static class Operand
{
    public static Argument<string?> Create(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.ZeroOrOne };
}

/// <summary>The id of a lease, which users see and type in hexadecimal.</summary>
internal static class LeaseId
{
    public static Argument<string?> Argument() => Operand.Create("ID", "The lease, in hexadecimal.");

    /// <exception cref="CommandFailure">The text is not hexadecimal.</exception>
    public static long Parse(string text) =>
        long.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id)
            ? id
            : throw EtcdctlFailure.BadArguments($"bad lease ID arg \"{text}\", expecting ID in Hex");

    public static string Format(long id) => id.ToString("x16", CultureInfo.InvariantCulture);
}

/// <summary>The arguments that select keys: KEY, KEY to RANGE_END, a prefix, or all keys from KEY on.</summary>
/// <param name="commandName">The command's name, for error messages.</param>
/// <param name="helpVerb">What the command does to the keys, for the help.</param>
internal sealed class KeyRangeArguments(string commandName, string helpVerb)
{
    private readonly Argument<string?> key = Operand.Create("KEY", "The key.");

    private readonly Argument<string?> end = Operand.Create(
        "RANGE_END", "The end of the range, exclusive; without it only KEY is used.");

    private readonly Option<bool> prefix = new("--prefix")
    {
        Description = $"{helpVerb} all keys that start with KEY; an empty KEY matches every key.",
    };

    private readonly Option<bool> fromKey = new("--from-key") { Description = $"{helpVerb} KEY and all keys after it." };

    public void AddTo(Command command)
    {
        command.Add(key);
        command.Add(end);
        command.Add(prefix);
        command.Add(fromKey);
    }

    /// <summary>Returns the first key and the end of the range, as etcd's API defines it.</summary>
    /// <exception cref="CommandFailure">Arguments are missing, or contradict each other.</exception>
    public (ByteString Key, ByteString RangeEnd) Parse(ParseResult parsed) => Parse(parsed, parsed.GetValue(key), parsed.GetValue(end));

    /// <summary>The KEY and RANGE_END arguments as typed, omitting those that are missing.</summary>
    public IEnumerable<string> Words(ParseResult parsed) => new[] { parsed.GetValue(key), parsed.GetValue(end) }.OfType<string>();

    /// <inheritdoc cref="Parse(ParseResult)"/>
    public (ByteString Key, ByteString RangeEnd) Parse(ParseResult parsed, string? keyText, string? endText)
    {
        if (parsed.GetValue(prefix) && parsed.GetValue(fromKey))
        {
            throw EtcdctlFailure.BadArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }

        var startKey = ByteText.Encode(keyText
            ?? throw EtcdctlFailure.BadArguments($"{commandName} command needs one argument as key and an optional argument as range_end"));
        var hasRangeOption = parsed.GetValue(prefix) || parsed.GetValue(fromKey);
        if (endText is not null)
        {
            return hasRangeOption
                ? throw EtcdctlFailure.BadArguments("too many arguments, only accept one argument when `--prefix` or `--from-key` is set")
                : (startKey, ByteText.Encode(endText));
        }

        if (!hasRangeOption)
        {
            return (startKey, ByteString.Empty);
        }

        if (startKey.IsEmpty)
        {
            return (StoreKey.Smallest, StoreKey.NoEnd);
        }

        return (startKey, parsed.GetValue(prefix) ? StoreKey.EndOfPrefix(startKey) : StoreKey.NoEnd);
    }
}
