using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Text;

namespace Paxos.Cli.CommandLine;

/// <summary>
/// Brings a command line into the one form that the parser cannot misread: options as NAME=VALUE, then the arguments after a <c>--</c>. The
/// parser alone would take the word after a boolean option for its value, the key "/h" for a request for help, and a misspelt option for a
/// value.
/// </summary>
internal sealed class ArgumentNormaliser(Command root)
{
    private readonly List<string> options = [];
    private readonly List<string> arguments = [];

    /// <summary>The subcommand that the arguments read so far have selected.</summary>
    public Command Command { get; private set; } = root;

    /// <summary>Whether etcdctl's habits apply: commands may be abbreviated, and a repeated option replaces the earlier one.</summary>
    public bool IsEtcdctl { get; init; }

    private bool KeepsSeparator => Command is EtcdctlCommand { KeepsSeparator: true };

    /// <exception cref="CommandFailure">Usage: an option is unknown, lacks its value or takes none.</exception>
    public IReadOnlyList<string> Normalise(IReadOnlyList<string> words)
    {
        for (var position = 0; position < words.Count; position++)
        {
            var word = words[position];
            if (word == "--")
            {
                arguments.AddRange(words.Skip(KeepsSeparator ? position : position + 1));
                break;
            }

            if (!LooksLikeOption(word))
            {
                AddWord(word);
            }
            else if (AddOption(word, words.ElementAtOrDefault(position + 1)))
            {
                position++;
            }
        }

        for (var position = 0; position < arguments.Count && !KeepsSeparator; position++)
        {
            CheckUtf8(Command.Arguments.ElementAtOrDefault(position)?.Name ?? "An argument", arguments[position]);
        }

        if (arguments.Count == 0)
        {
            return options;
        }

        if (Command.Subcommands.Count > 0)
        {
            return [.. options, .. arguments];
        }

        return [.. options, "--", .. arguments];
    }

    /// <summary>Whether a word is meant as an option. A negative number is not.</summary>
    public static bool LooksLikeOption(string word) =>
        word.StartsWith("--", StringComparison.Ordinal)
        || (word.Length >= 2 && word[0] == '-' && (char.IsAsciiLetter(word[1]) || word == "-?"));

    private void AddWord(string word)
    {
        TypographicDash.Check(word, OptionNames());
        var next = arguments.Count > 0 ? null
            : Command.Subcommands.FirstOrDefault(command => command.Name == word || command.Aliases.Contains(word))
                ?? (IsEtcdctl ? EtcdctlCommand.FindAbbreviated(Command, word) : null);
        if (next is null)
        {
            arguments.Add(word);
        }
        else
        {
            Command = next is Signpost signpost ? throw signpost.Refuse() : next;
            options.Add(next.Name);
        }
    }

    // Returns whether the next word was the option's value.
    private bool AddOption(string word, string? next)
    {
        var (option, name, value) = ParseOption(word);
        if (option.Arity.MaximumNumberOfValues == 0)
        {
            options.Add(word);
            return false;
        }

        if (option.ValueType == typeof(bool))
        {
            // The last occurrence wins, so that a user can override an option set by a shell alias.
            options.RemoveAll(earlier => earlier.StartsWith($"{option.Name}=", StringComparison.Ordinal));
            options.Add($"{option.Name}={(ParseBoolean(name, value) ? "true" : "false")}");
            return false;
        }

        if (value is null && (next is null || LooksLikeOption(next)))
        {
            throw CommandFailure.Usage(
                $"Required argument missing for option: '{name}'. A value that starts with '-' is written {name}=VALUE.");
        }

        if (value is null)
        {
            TypographicDash.Check(next!, OptionNames());
        }

        AddValue(option, value ?? next!);
        return value is null;
    }

    private void AddValue(Option option, string value)
    {
        CheckUtf8(option.Name, value);
        var earlier = options.FindIndex(word => word.StartsWith($"{option.Name}=", StringComparison.Ordinal));
        if (earlier >= 0 && option.Name == GlobalOptions.EndpointsName)
        {
            options[earlier] += $",{value}";
            return;
        }

        if (earlier >= 0 && IsEtcdctl && option.Arity.MaximumNumberOfValues == 1)
        {
            options.RemoveAt(earlier);
        }

        // The parser takes no empty value after an equals sign.
        options.AddRange(value.Length > 0 ? [$"{option.Name}={value}"] : [option.Name, value]);
    }

    // Options have the forms --name, --name=value, -n, -n=value and, as in kubectl and etcdctl, -nvalue.
    private (Option Option, string Name, string? Value) ParseOption(string word)
    {
        var equalsIndex = word.IndexOf('=');
        var name = equalsIndex < 0 ? word : word[..equalsIndex];
        var value = equalsIndex < 0 ? null : word[(equalsIndex + 1)..];
        if (FindOption(name) is { } option)
        {
            return (option, name, value);
        }

        // A long name after one dash is an error, and not a short option with its value.
        return word[1] != '-' && FindOption($"-{name}") is null && FindOption(word[..2]) is { } shortOption
            && shortOption.ValueType != typeof(bool) && shortOption.Arity.MaximumNumberOfValues > 0
                ? (shortOption, word[..2], word[2..])
                : throw CommandFailure.Usage(
                    $"Unknown option '{name}'.{WordSuggestion.Suggest(name, OptionNames())} A value that starts with '-' goes after '--'.");
    }

    private Option? FindOption(string name) => Options().FirstOrDefault(option => option.Name == name || option.Aliases.Contains(name));

    private IEnumerable<string> OptionNames() => Options().SelectMany(option => option.Aliases.Append(option.Name));

    private IEnumerable<Option> Options()
    {
        var known = Command.Options.AsEnumerable();
        for (var parent = ParentOf(Command); parent is not null; parent = ParentOf(parent))
        {
            known = known.Concat(parent.Options.Where(option => option.Recursive));
        }

        return known;
    }

    // Only keys and values may be arbitrary bytes. In a file name, .NET would replace an invalid byte and so open a different file.
    private static void CheckUtf8(string name, string value)
    {
        if (name is not ("KEY" or "RANGE_END" or "VALUE" or "--key") && !ByteText.IsText(value))
        {
            throw CommandFailure.Usage($"{name} must be text in UTF-8. It is {PrintableText.FromBytes(ByteText.Encode(value).Span)}.");
        }
    }

    private static Command? ParentOf(Command command) => command.Parents.OfType<Command>().FirstOrDefault();

    // These are the values of Go's ParseBool.
    public static bool ParseBoolean(string name, string? value) => value switch
    {
        null or "1" or "t" or "T" or "true" or "TRUE" or "True" => true,
        "0" or "f" or "F" or "false" or "FALSE" or "False" => false,
        _ => throw CommandFailure.Usage($"{name} must be true or false. It is '{value}'."),
    };
}
