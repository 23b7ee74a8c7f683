using System.Text.RegularExpressions;

namespace Paxos.Api.Yaml;

/// <summary>A node of a YAML document, with the position at which it begins.</summary>
public abstract record DocumentNode(TextPosition Position);

/// <summary>A single value.</summary>
/// <param name="Text">The value without quotes.</param>
/// <param name="IsPlain">Whether it has no quotes, so that YAML may read it as a number or a boolean.</param>
public sealed partial record DocumentScalar(TextPosition Position, string Text, bool IsPlain) : DocumentNode(Position)
{
    /// <summary>Whether it is null in YAML.</summary>
    public bool IsEmpty => IsPlain && Text is ("" or "~" or "null" or "Null" or "NULL");

    /// <summary>Its value if it is true or false in YAML 1.2, which also has the spellings that Python and Ansible write.</summary>
    public bool? Boolean => !IsPlain ? null : Text switch
    {
        "true" or "True" or "TRUE" => true,
        "false" or "False" or "FALSE" => false,
        _ => null,
    };

    /// <summary>Whether it is a string in YAML 1.2. Kubernetes rejects other values in fields of the type string.</summary>
    public bool IsText => !IsPlain || !(IsEmpty || Boolean is not null || Number().IsMatch(Text));

    /// <summary>Whether it is a number with a point. An API server accepts only integers and strings as quantities.</summary>
    public bool IsFraction => !IsText && Text.Contains('.', StringComparison.Ordinal);

    [GeneratedRegex(@"^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$|^0x[0-9a-fA-F]+$|^0o[0-7]+$|^[-+]?\.inf$|^\.nan$")]
    private static partial Regex Number();
}

public sealed record DocumentSequence(TextPosition Position, IReadOnlyList<DocumentNode> Items) : DocumentNode(Position);

/// <summary>A mapping of names to values. A name that was given twice is in it twice.</summary>
/// <param name="Entries">Names and values in the order of the document.</param>
public sealed record DocumentMapping(
    TextPosition Position, IReadOnlyList<(DocumentNode Key, DocumentNode Value)> Entries) : DocumentNode(Position)
{
    /// <summary>Returns the first value of a name; null if there is none.</summary>
    public DocumentNode? Find(string name) =>
        Entries.FirstOrDefault(entry => entry.Key is DocumentScalar key && key.Text == name).Value;
}

/// <summary>A position in a text. Both numbers begin at 1.</summary>
public readonly record struct TextPosition(long Line, long Column)
{
    public override string ToString() => $"line {Line}, column {Column}";
}
