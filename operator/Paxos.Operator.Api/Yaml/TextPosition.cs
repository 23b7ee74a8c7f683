namespace Paxos.Operator.Api.Yaml;

/// <summary>A position in a text. Both numbers begin at 1.</summary>
public readonly record struct TextPosition(long Line, long Column)
{
    public override string ToString() => $"line {Line}, column {Column}";
}
