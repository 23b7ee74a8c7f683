using System.Runtime.CompilerServices;

namespace Paxos.Primitives;

/// <summary>Checks rules that only a bug can break, in release builds too.</summary>
public static class Invariant
{
    /// <summary>Throws if <paramref name="holds"/> is false. The message is only formatted then.</summary>
    /// <param name="message">Rule number, rule and values, for example <c>A1: promise 0.3.1 would fall to 0.2.9</c>.</param>
    /// <exception cref="InvariantException">The rule does not hold.</exception>
    public static void Check(bool holds, [InterpolatedStringHandlerArgument(nameof(holds))] InvariantMessage message)
    {
        if (!holds)
        {
            throw new InvariantException(message.ToString());
        }
    }
}

/// <summary>
/// An <see cref="Invariant.Check"/> failed. The process must exit, because its state can no longer be trusted, so only the top-level
/// handler may catch this exception.
/// </summary>
public sealed class InvariantException(string message) : Exception(message);

/// <summary>An interpolated string that is not formatted while the rule holds, so that checks allocate nothing.</summary>
[InterpolatedStringHandler]
public ref struct InvariantMessage
{
    private DefaultInterpolatedStringHandler text;

    /// <summary>Called by the compiler, which formats the parts only if <paramref name="holds"/> is false.</summary>
    public InvariantMessage(int literalLength, int formattedCount, bool holds, out bool shouldAppend)
    {
        shouldAppend = !holds;
        text = holds ? default : new DefaultInterpolatedStringHandler(literalLength, formattedCount);
    }

    /// <summary>Adds literal text.</summary>
    public void AppendLiteral(string value) => text.AppendLiteral(value);

    /// <summary>Adds a value.</summary>
    public void AppendFormatted<T>(T value) => text.AppendFormatted(value);

    /// <summary>The whole message.</summary>
    public override string ToString() => text.ToStringAndClear();
}
