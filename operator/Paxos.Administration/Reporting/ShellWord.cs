namespace Paxos.Administration.Reporting;

/// <summary>Quotes arguments for the shell commands that messages suggest.</summary>
public static class ShellWord
{
    /// <summary>Returns a text as one word of a command that can be pasted into a shell.</summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(letter => char.IsLetterOrDigit(letter) || letter is '/' or '.' or '-' or '_' or ':' or ',')
            ? text
            : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
