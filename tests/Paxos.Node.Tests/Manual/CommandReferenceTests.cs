using System.CommandLine;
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
        Check("commands.md", new CommandReference(Root).Write());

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

    // As a line of a block, or between backticks.
    [GeneratedRegex(@"(?:^ {4,}|^\$ |`)(?:\./)?paxosctl ([^`#|\n]+)", RegexOptions.Multiline)]
    private static partial Regex Call();

    [GeneratedRegex(@"(?<![\w-])--[a-z][a-z-]+")]
    private static partial Regex LongOption();
}
