using Paxos.Parsers.Tests.Inputs;
using Paxos.Parsers.Tests.Targets;

// Time and allocation are measured for the whole process.
[assembly: CollectionBehavior(DisableTestParallelization = true)]

namespace Paxos.Parsers.Tests;

public sealed class AnyBytesTests
{
    public static TheoryData<string> Names => [.. AllTargets.Names];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Bytes_are_read_or_clearly_refused_within_bounds(string name)
    {
        var count = AllTargets.InputsInTests(name);
        var taken = 0;
        var current = Array.Empty<byte>();

        var run = Task.Run(() =>
        {
            using var target = AllTargets.Create(name);
            Seeded.ForAll(Damage.To(target.Samples), count, input => taken += target.Check(current = input) ? 1 : 0, Convert.ToHexString);
        });

        Assert.True(await Task.WhenAny(run, Task.Delay(TimeLimits.Parsing)) == run, $"No end of reading {Convert.ToHexString(current)}");
        await run;

        // Inputs that are all refused, or all accepted, would try one half of a parser only.
        Assert.InRange(taken, count / 50, count - (count / 50));
    }
}
