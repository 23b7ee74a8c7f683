using System.Reflection;
using Paxos.Consensus.Roles;
using Paxos.Testing.Roles;

namespace Paxos.Simulator.Tests;

/// <summary>What is shipped has no trace of the bugs that the simulator's build has planted in it.</summary>
public sealed class ShippedAssemblyTests
{
    [Theory]
    [InlineData("Planted")]
    [InlineData("PLANTED_BUGS")]
    [InlineData("SkipsPhase1")]
    [InlineData("ReleaseAtOnce")]
    public void The_core_that_is_shipped_has_no_trace_of_planted_bugs(string word)
    {
        Assert.DoesNotContain(CoreTypes.Assemblies, assembly => AssemblyText.Contains(assembly.Location, word));
    }

    [Fact]
    public void The_shipped_core_has_no_type_for_them()
    {
        var types = CoreTypes.All.ToList();

        Assert.DoesNotContain(types, type => type.Name.Contains("Planted", StringComparison.Ordinal));
    }

    // Otherwise the tests above would pass because they look in the wrong way.
    [Theory]
    [Trait("Area", "node")]
    [InlineData("PlantedBug")]
    [InlineData("SkipsPhase1")]
    public void The_simulators_program_has_them(string word)
    {
        Assert.True(AssemblyText.Contains(SimulatorProgram.Path, word));
    }

    [Fact]
    public void These_tests_run_the_core_that_is_shipped()
    {
        Assert.Equal("Paxos.Consensus", typeof(Acceptor).Assembly.GetName().Name);
        Assert.Null(Assembly.GetExecutingAssembly().GetType(typeof(Acceptor).FullName!));
    }
}
