using Paxos.Parsers.Tests.Inputs;
using Paxos.Parsers.Tests.Targets;

// Time and allocation are measured for the whole process.
[assembly: CollectionBehavior(DisableTestParallelization = true)]

namespace Paxos.Parsers.Tests;

public sealed class AnyBytesTests
{
    // A parser that never returns cannot be measured afterwards. This is some hundred times what a target takes for all its inputs.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    public static TheoryData<string> Names => [.. AllTargets.Names];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Bytes_are_read_or_clearly_refused_within_bounds(string name)
    {
        var (count, taken, current) = (AllTargets.InputsInTests(name), 0, Array.Empty<byte>());

        var run = Task.Run(() =>
        {
            using var target = AllTargets.Create(name);
            Seeded.ForAll(Damage.To(target.Samples), count, input => taken += target.Check(current = input) ? 1 : 0, Convert.ToHexString);
        });

        Assert.True(await Task.WhenAny(run, Task.Delay(Patience)) == run, $"No end of reading {Convert.ToHexString(current)}");
        await run;

        // Inputs that are all refused, or all taken, would try one half of a parser only.
        Assert.InRange(taken, count / 50, count - (count / 50));
    }
}
