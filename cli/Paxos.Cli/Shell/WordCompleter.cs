using System.CommandLine;
using System.CommandLine.Completions;

namespace Paxos.Cli.Shell;

/// <summary>
/// Completes the last word of a command line, in the format that kubectl expects of a plugin: a line for each candidate, with its
/// description after a tab, then a line that says whether the shell should also offer file names.
/// </summary>
internal static class WordCompleter
{
    private const string FileNames = ":0";
    private const string NoFileNames = ":4";

    /// <param name="words">The arguments up to the cursor. The last one is incomplete, and may be empty.</param>
    public static IEnumerable<string> Complete(Command root, IReadOnlyList<string> words)
    {
        var command = root;
        var options = root.Options.ToList();
        Option? awaitingValue = null;
        foreach (var word in words.SkipLast(1).SkipWhile(word => word == "help"))
        {
            if (awaitingValue is null && command.Subcommands.FirstOrDefault(child => IsNamed(child, word)) is { } subcommand)
            {
                command = subcommand;
                options = [.. subcommand.Options, .. options.Where(option => option.Recursive)];
            }

            awaitingValue = awaitingValue is null && Find(options, word) is { Arity.MinimumNumberOfValues: > 0 } found ? found : null;
        }

        var partialWord = words is [.., var last] ? last : "";
        var (candidates, takesPath) = (awaitingValue, partialWord.Split('=', 2)) switch
        {
            ({ } option, _) => Values(option, prefix: ""),
            (_, [var name, _]) when Find(options, name) is { } option => Values(option, $"{name}="),
            _ when partialWord.StartsWith('-') =>
                (options.SelectMany(option => Describe(option, option.Aliases.Append(option.Name))), false),
            _ => (command.Subcommands.SelectMany(child => Describe(child, [child.Name])), command.Arguments.Any(IsPath)),
        };
        return candidates
            .Where(line => line.StartsWith(partialWord, StringComparison.Ordinal))
            .DistinctBy(line => line.Split('\t')[0])
            .Append(takesPath ? FileNames : NoFileNames);
    }

    private static bool IsNamed(Command child, string word) => child.Name == word || child.Aliases.Contains(word);

    private static Option? Find(List<Option> options, string word) =>
        options.Find(option => option.Name == word || option.Aliases.Contains(word));

    // The parser lists the names of an enumeration as C# spells them; the options take them in lower case.
    private static (IEnumerable<string> Candidates, bool TakesPath) Values(Option option, string prefix) =>
        (option.GetCompletions(CompletionContext.Empty).Select(item => prefix + item.Label.ToLowerInvariant()), IsPath(option));

    private static bool IsPath(Symbol symbol) => ((symbol as Option)?.HelpName ?? symbol.Name) is "FILE" or "FOLDER";

    private static IEnumerable<string> Describe(Symbol symbol, IEnumerable<string> names) =>
        symbol.Hidden ? [] : names.Select(name => $"{name}\t{symbol.Description?.ReplaceLineEndings(" ").Split(". ")[0].TrimEnd('.')}");
}
