namespace Paxos.Processes;

/// <summary>Environment variables that give a node the runtime of another machine.</summary>
internal static class RuntimeVariables
{
    /// <summary>On a small machine a node has one worker, so its handlers never race. With these they do.</summary>
    public static IReadOnlyDictionary<string, string> ManyWorkers { get; } = Workers(16);

    /// <summary>One worker and one socket thread, and no more when they block. So whatever blocks either stops the node for sure.</summary>
    public static IReadOnlyDictionary<string, string> NoSpareThreads { get; } = new Dictionary<string, string>
    {
        ["DOTNET_ThreadPool_ForceMinWorkerThreads"] = "1",
        ["DOTNET_ThreadPool_ForceMaxWorkerThreads"] = "1",
        ["DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT"] = "1",
    };

    public static IReadOnlyDictionary<string, string> Processors(int count) =>
        new Dictionary<string, string> { ["DOTNET_PROCESSOR_COUNT"] = $"{count}" };

    public static IReadOnlyDictionary<string, string> Workers(int count) => Processors(2 * count);

    /// <summary>A limit on memory that needs no root.</summary>
    public static IReadOnlyDictionary<string, string> HeapLimit(int mebibytes) =>
        new Dictionary<string, string> { ["DOTNET_GCHeapHardLimit"] = $"{mebibytes << 20:x}" };
}
