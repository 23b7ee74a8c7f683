using System.Text.RegularExpressions;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>A piece of code on a page.</summary>
/// <param name="Language">Empty if the page names none.</param>
internal sealed partial record CodeBlock(string Language, string Text)
{
    /// <summary>Its commands, each on one line, without prompt, comment and a final ampersand. A console's output is left out.</summary>
    public IEnumerable<string> Commands =>
        from line in Text.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n')
        where Language is "" or "sh" or "bash" || (Language == "console" && line.StartsWith('$'))
        let command = Spaces().Replace(Decoration().Replace(line, ""), " ")
        where command.Length > 0
        select command;

    public static IEnumerable<CodeBlock> ReadAll(string page) =>
        Block().Matches(page).Select(block => block.Groups["fenced"].Success
            ? new CodeBlock(block.Groups["language"].Value, block.Groups["fenced"].Value)
            : new CodeBlock("", block.Value));

    [GeneratedRegex(@"^ *```(?<language>\w*)\n(?<fenced>(?:.*\n)*?) *```|(?<=\n\n)(?: {4}.*\n+)+", RegexOptions.Multiline)]
    private static partial Regex Block();

    [GeneratedRegex(@"^\s*(\$ )?(sudo )?|\s*&?\s*((?<!\S)#.*)?$")]
    private static partial Regex Decoration();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
