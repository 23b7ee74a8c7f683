using System.CommandLine;
using System.Globalization;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Api.Text;

namespace Paxos.Cli.CommandLine;

/// <summary>
/// Converts the form <c>HOST PORT COMMAND …</c> to <c>--endpoints HOST:PORT COMMAND …</c>. Errors before the command are found here,
/// because only here it is known which form was meant.
/// </summary>
/// <param name="isEtcdctl">Whether commands may be abbreviated.</param>
internal sealed class LeadingArguments(RootCommand root, GlobalOptions globals, bool isEtcdctl = false)
{
    // Command names from other tools, mapped to ours. The spelling-based suggestions would not find these.
    private static readonly Dictionary<string, string> Synonyms = new(StringComparer.Ordinal)
    {
        ["delete"] = "del",
        ["remove"] = "del",
        ["rm"] = "del",
        ["set"] = "put",
        ["ls"] = "get --prefix",
        ["list"] = "get --prefix",
        ["leader"] = "status",
        ["info"] = "status",
        ["health"] = "endpoint health",
        ["mirror"] = "make-mirror",
        ["backup"] = "snapshot save",
        ["restore"] = "backup restore",
        ["up"] = "local up",
        ["start"] = "local up",
        ["down"] = "local down",
        ["stop"] = "local down",
    };

    private IEnumerable<string> CommandNames => root.Subcommands.Select(command => command.Name);

    /// <exception cref="CommandFailure">Usage: the command is missing or unknown, or the port is invalid.</exception>
    public IReadOnlyList<string> Normalise(IReadOnlyList<string> arguments)
    {
        var wordIndex = IndexOfFirstWord(arguments);
        if (wordIndex == arguments.Count)
        {
            return arguments.Any(IsRootOption)
                ? arguments
                : throw CommandFailure.Usage("A command is missing; 'paxosctl --help' lists them.");
        }

        // 'help' and 'version' ignore extra options, as in 'help get --prefix' and kubectl's 'version --client'.
        switch (arguments[wordIndex])
        {
            case "help" or "version" when arguments.Count == wordIndex + 2 && arguments[^1] is "--help" or "-h":
                return arguments;
            case "help":
                return [.. arguments.Skip(wordIndex).TakeWhile(word => !word.StartsWith('-'))];
            case "version":
                return ["version"];
            case var word when IsCommand(word):
                return arguments;
        }

        var rest = arguments.Skip(wordIndex).ToArray();
        if (!BeginsWithEndpoint(rest))
        {
            throw UnknownCommand(rest[0]);
        }

        var endpoint = Endpoint.Parse(rest[0], rest[1]);
        if (arguments.Take(wordIndex).Any(argument => argument.Split('=')[0] == globals.Endpoints.Name))
        {
            throw CommandFailure.Usage($"Endpoints are given twice: as --endpoints and as '{rest[0]} {rest[1]}'. Omit one.");
        }

        var leadingOptions = arguments.Take(wordIndex).Append(globals.Endpoints.Name).Append(endpoint.ToString());
        return [.. leadingOptions, .. Normalise([.. rest.Skip(2)], rest[0], rest[1])];
    }

    private string[] Normalise(string[] afterEndpoint, string host, string port)
    {
        var wordIndex = IndexOfFirstWord(afterEndpoint);
        if (wordIndex == afterEndpoint.Length)
        {
            throw CommandFailure.Usage($"A command is missing after '{host} {port}'; 'paxosctl --help' lists them.");
        }

        return IsCommand(afterEndpoint[wordIndex]) ? afterEndpoint : throw UnknownCommand(afterEndpoint[wordIndex]);
    }

    private bool IsCommand(string word) => root.Subcommands.Any(command => command.Name == word || command.Aliases.Contains(word))
        || (isEtcdctl && EtcdctlCommand.FindAbbreviated(root, word) is not null);

    // The first two words are HOST PORT if the second is a number, or if the third is a command and the first does not look like a misspelt
    // command.
    private bool BeginsWithEndpoint(string[] rest) =>
        rest.Length >= 2
        && (long.TryParse(rest[1], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _)
            || (rest.Length >= 3 && IsCommand(rest[2]) && WordSuggestion.FindNearest(rest[0], CommandNames) is null));

    private CommandFailure UnknownCommand(string word)
    {
        TypographicDash.Check(word, globals.All.SelectMany(option => option.Aliases.Append(option.Name)));
        return CommandFailure.Usage($"Unknown command '{word}'.{Hint(word)} The commands are {string.Join(", ", CommandNames)}.");
    }

    private string Hint(string word) =>
        Synonyms.TryGetValue(word, out var synonym) ? $" Did you mean '{synonym}'?"
        : WordSuggestion.Suggest(word, CommandNames);

    private static bool IsRootOption(string argument) => argument is "--help" or "-h" or "-?" or "--version";

    private int IndexOfFirstWord(IReadOnlyList<string> arguments)
    {
        var position = 0;
        while (position < arguments.Count && arguments[position].StartsWith('-'))
        {
            position += TakesValue(arguments[position]) ? 2 : 1;
        }

        return Math.Min(position, arguments.Count);
    }

    private bool TakesValue(string argument) =>
        globals.All.Any(option => option.ValueType != typeof(bool) && (option.Name == argument || option.Aliases.Contains(argument)));
}
