using Paxos.Consensus.Reports;

namespace Paxos.Node.Settings.Memory;

/// <summary>How much memory the process may take.</summary>
/// <param name="Bytes">The limit.</param>
/// <param name="Source">Where it comes from, and so how it is raised.</param>
internal sealed record MemoryLimit(long Bytes, MemorySource Source)
{
    // Machine code, stacks and OpenSSL.
    private const long NativeBytes = 48 << 20;

    /// <summary>
    /// The limit for the managed heap. The runtime's default of 75% leaves a small container too little native memory, and wastes a fifth
    /// of a large one. One sixteenth is reserved for GC tables, sockets and dirty pages.
    /// </summary>
    public long HeapBytes => Source == MemorySource.HeapLimit ? Bytes : Math.Max(Bytes / 2, Bytes - NativeBytes - (Bytes / 16));

    /// <summary>The name of the setting or limit to raise, for messages.</summary>
    public string SettingName => NameOf(Source);

    public static string NameOf(MemorySource source) => source switch
    {
        MemorySource.Setting => "memory-mebibytes",
        MemorySource.Container => "the container's memory limit",
        MemorySource.HeapLimit => "DOTNET_GCHeapHardLimit",
        _ => "the machine's memory",
    };

    /// <summary>The tightest of the limits that there are: a setting above the container's would get the process killed.</summary>
    /// <param name="setting">Bytes of <c>memory-mebibytes</c>.</param>
    /// <param name="container">Bytes that the process's control group may take.</param>
    /// <param name="heap">Bytes that the runtime's own variable gives the heap.</param>
    /// <param name="machine">Bytes of the machine.</param>
    public static MemoryLimit Choose(long? setting, long? container, long? heap, long machine)
    {
        (long? Bytes, MemorySource Source)[] limits =
        [
            (setting, MemorySource.Setting), (container, MemorySource.Container), (heap, MemorySource.HeapLimit),
            (machine, MemorySource.Machine),
        ];
        return limits.Where(limit => limit.Bytes is not null)
            .Select(limit => new MemoryLimit(limit.Bytes!.Value, limit.Source))
            .MinBy(limit => limit.HeapBytes)!;
    }

    /// <summary>The limit with its origin, for messages.</summary>
    public override string ToString() => $"{Bytes >> 20} MiB ({SettingName})";
}
