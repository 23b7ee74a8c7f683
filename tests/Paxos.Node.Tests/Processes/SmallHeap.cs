using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

internal static class SmallHeap
{
    /// <summary>A program that runs the node under test with a limit on its heap, which needs no root.</summary>
    public static async Task<string> WriteProgramAsync(ScratchFolder scratch, int mebibytes)
    {
        var script = scratch.Sub("limited");
        await File.WriteAllTextAsync(script, $"#!/bin/sh\nDOTNET_GCHeapHardLimit={mebibytes << 20:x} exec '{NodeUnderTest.Path}' \"$@\"\n");
        await Command.RunAsync("/", "chmod", "u+x", script);
        return script;
    }
}
