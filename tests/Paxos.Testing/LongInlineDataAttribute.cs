using System.Reflection;
using Xunit.Sdk;

namespace Paxos.Testing;

/// <summary>A row of a theory that is skipped unless <see cref="TestRun.IsLong"/>.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class LongInlineDataAttribute : DataAttribute
{
    private readonly object?[] row;

    public LongInlineDataAttribute(params object?[]? row)
    {
        // The compiler passes a single null argument as a null array.
        this.row = row ?? [null];
        Skip = TestRun.LongSkipReason;
    }

    /// <inheritdoc/>
    public override IEnumerable<object?[]> GetData(MethodInfo testMethod) => [row];
}
