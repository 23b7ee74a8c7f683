using System.Runtime.InteropServices;

namespace Paxos.Node.Hosting;

/// <summary>The C library's environment, which native code reads. <see cref="Environment"/> changes only the runtime's copy.</summary>
internal static partial class NativeEnvironment
{
    /// <summary>Sets a variable. Call it only at the start, because the C library does not lock the environment.</summary>
    public static bool TrySet(string name, string value) => SetVariable(name, value, overwrite: 1) == 0;

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetVariable(string name, string value, int overwrite);
}
