using System.Text.RegularExpressions;

namespace Paxos.Administration.Failures;

/// <summary>Turns file system exceptions, such as for a read-only folder or a full disk, into error messages.</summary>
public static partial class FileErrorText
{
    public static string FromException(Exception exception)
    {
        // Some messages only refer to the inner exception. All others name the path, which their inner exception does not.
        var described = exception.Message.Contains("inner exception", StringComparison.Ordinal) ? exception.GetBaseException() : exception;

        // For a folder .NET reports that the file is missing, or that access is denied.
        var path = QuotedPath().Match(described.Message).Groups["path"].Value;
        return described is FileNotFoundException or UnauthorizedAccessException && Directory.Exists(path)
            ? $"'{path}' is a folder, but a file is required."
            : described.Message;
    }

    [GeneratedRegex("'(?<path>[^']+)'")]
    private static partial Regex QuotedPath();
}
