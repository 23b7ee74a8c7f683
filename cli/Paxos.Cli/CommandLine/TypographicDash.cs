using System.Globalization;
using Paxos.Administration.Failures;
using Paxos.Api.Text;

namespace Paxos.Cli.CommandLine;

/// <summary>
/// Rejects options whose dashes were replaced by a web page or a word processor. As an argument "–prefix" would be the end of a range, and
/// <c>del</c> would delete every key before it.
/// </summary>
internal static class TypographicDash
{
    private const char Minus = '\u2212';
    private const char SoftHyphen = '\u00AD';

    /// <param name="word">A word that is not preceded by <c>--</c>.</param>
    /// <param name="options">The known options.</param>
    /// <exception cref="CommandFailure">Usage: the word begins like an option, but with other characters than '-'.</exception>
    public static void Check(string word, IEnumerable<string> options)
    {
        var start = 0;
        while (start < word.Length && IsQuoteOrInvisible(word[start]))
        {
            start++;
        }

        var end = start;
        while (end < word.Length && IsDash(word[end]))
        {
            end++;
        }

        // Accept words with no leading dash, with only ASCII dashes, or with a space after the dash, which indicates ordinary prose.
        if (end == start || word.AsSpan(0, end).IndexOfAnyExcept('-') < 0 || (end < word.Length && char.IsWhiteSpace(word[end])))
        {
            return;
        }

        var meant = $"--{string.Concat(word[end..].TakeWhile(character => char.IsAsciiLetterOrDigit(character) || character == '-'))}";
        var signs = string.Join(' ', word[..end].Where(symbol => symbol != '-').Distinct().Select(symbol => $"U+{(int)symbol:X4}"));
        throw CommandFailure.Usage(
            $"'{word}' begins with {signs} where an option has '-'.{WordSuggestion.Suggest(meant, options)} A key or value that starts "
            + "like this goes after '--'.");
    }

    private static bool IsDash(char symbol) =>
        symbol is Minus or SoftHyphen || char.GetUnicodeCategory(symbol) == UnicodeCategory.DashPunctuation;

    private static bool IsQuoteOrInvisible(char symbol) => symbol is not (' ' or SoftHyphen)
        && (symbol is '\u201A' or '\u201E' || char.GetUnicodeCategory(symbol) is UnicodeCategory.InitialQuotePunctuation
            or UnicodeCategory.FinalQuotePunctuation or UnicodeCategory.Format or UnicodeCategory.SpaceSeparator);
}
