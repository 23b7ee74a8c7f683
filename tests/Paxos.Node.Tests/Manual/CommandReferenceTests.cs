using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Cli;
using Paxos.Cli.Streams;
using static Paxos.Testing.GeneratedPage;

namespace Paxos.Node.Tests.Manual;

public sealed partial class CommandReferenceTests
{
    private static readonly Command Root = new Paxosctl(new CommandEnvironment
    {
        Input = Stream.Null,
        Output = TextWriter.Null,
        Error = TextWriter.Null,
        ReadVariable = _ => null,
    }).Grammar;

    [Fact]
    public void The_reference_has_every_command_and_option() =>
        Check("commands.md", $"\n## Options of all commands\n{Parameters(Root)}{Sections(Root, "paxosctl")}");

    [Fact]
    public void Every_option_that_the_manual_gives_a_command_is_one_of_that_command()
    {
        var calls = Directory.EnumerateFiles(Path.Combine(Repository.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .SelectMany(page => Call().Matches(File.ReadAllText(page))).Select(call => call.Groups[1].Value.Split(" -- ")[0]).ToList();

        var unknown = calls.SelectMany(call => LongOption().Matches(call).Select(option => option.Value).Except(OptionsOf(call))
            .Select(option => $"{option} in paxosctl {call}"));

        Assert.True(calls.Count > 100);
        Assert.False(unknown.Any(), string.Join('\n', unknown));
    }

    private static IEnumerable<string> OptionsOf(string call)
    {
        var command = Root;
        var options = Root.Options.ToList();
        foreach (var word in call.Split(' '))
        {
            command = command.Subcommands.FirstOrDefault(verb => verb.Name == word) ?? command;
            options.AddRange(command.Options);
        }

        return options.SelectMany(option => option.Aliases.Append(option.Name));
    }

    private static string Sections(Command parent, string path) => string.Concat(
        from verb in parent.Subcommands.OrderBy(verb => verb.Name, StringComparer.Ordinal)
        where !verb.Hidden
        let name = $"{path} {verb.Name}"
        let aliases = verb.Aliases.Count == 0 ? "" : $" Also called {string.Join(", ", verb.Aliases.Select(Code))}."
        select $"\n{(parent == Root ? "##" : "###")} {name}\n{verb.Description}{aliases}\n{Parameters(verb)}{Sections(verb, name)}");

    private static string Parameters(Command command)
    {
        string[][] rows =
        [
            .. command.Arguments.Where(one => !one.Hidden).Select(one => new[] { Code(one.HelpName ?? one.Name), one.Description ?? "" }),
            .. command.Options.Where(one => !one.Hidden).Select(one => new[] { Usage(one), one.Description + Default(one) }),
        ];
        return rows.Length == 0 ? "" : Table(["argument or option", "meaning"], rows);
    }

    private static string Usage(Option option) => Code(
        $"{string.Join(", ", option.Aliases.Append(option.Name).OrderBy(name => name.Length))} {option.HelpName}".TrimEnd());

    private static string Default(Option option)
    {
        if (option.Required)
        {
            return " Required.";
        }

        if (option.HasDefaultValue && option.GetDefaultValue() is (string { Length: > 0 } or long or int or true) and var value)
        {
            return string.Create(CultureInfo.InvariantCulture, $" Default: `{value}`.");
        }

        return "";
    }

    // As a line of a block, or between backticks.
    [GeneratedRegex(@"(?:^ {4,}|^\$ |`)(?:\./)?paxosctl ([^`#|\n]+)", RegexOptions.Multiline)]
    private static partial Regex Call();

    [GeneratedRegex(@"(?<![\w-])--[a-z][a-z-]+")]
    private static partial Regex LongOption();
}
