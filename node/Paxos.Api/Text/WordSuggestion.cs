namespace Paxos.Api.Text;

/// <summary>Finds the word that a user has misspelt.</summary>
public static class WordSuggestion
{
    // A shorter prefix would match too many words.
    private const int PrefixLengthMin = 3;

    /// <summary>
    /// The shortest known word that begins with <paramref name="word"/>, or the one with the fewest edits; null when a third of its letters
    /// or more would have to change. Upper and lower case are equal.
    /// </summary>
    public static string? FindNearest(string word, IEnumerable<string> known)
    {
        var completion = word.TrimStart('-').Length < PrefixLengthMin ? null
            : known.Where(candidate => candidate.StartsWith(word, StringComparison.OrdinalIgnoreCase)).MinBy(candidate => candidate.Length);
        return completion ?? known
            .Select(candidate => (Word: candidate, Edits: CountEdits(word.ToUpperInvariant(), candidate.ToUpperInvariant())))
            .Where(candidate => candidate.Edits * 3 < candidate.Word.TrimStart('-').Length + 2)
            .OrderBy(candidate => candidate.Edits)
            .ThenBy(candidate => candidate.Word, StringComparer.Ordinal)
            .FirstOrDefault().Word;
    }

    /// <summary>The end of a message, such as <c> Did you mean 'write'?</c>; empty when no word is near.</summary>
    public static string Suggest(string word, IEnumerable<string> known) =>
        FindNearest(word, known) is { } nearest ? $" Did you mean '{nearest}'?" : "";

    // The restricted Damerau-Levenshtein distance. Swapping two adjacent letters, the most frequent typo, counts as one edit.
    private static int CountEdits(string left, string right)
    {
        var edits = new int[left.Length + 1, right.Length + 1];
        for (var i = 0; i <= left.Length; i++)
        {
            for (var j = 0; j <= right.Length; j++)
            {
                edits[i, j] = i == 0 || j == 0 ? i + j
                    : Math.Min(edits[i - 1, j - 1] + (left[i - 1] == right[j - 1] ? 0 : 1), 1 + Math.Min(edits[i - 1, j], edits[i, j - 1]));
                if (i > 1 && j > 1 && left[i - 1] == right[j - 2] && left[i - 2] == right[j - 1])
                {
                    edits[i, j] = Math.Min(edits[i, j], edits[i - 2, j - 2] + 1);
                }
            }
        }

        return edits[left.Length, right.Length];
    }
}
