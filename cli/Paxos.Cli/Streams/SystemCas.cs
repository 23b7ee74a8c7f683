using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Paxos.Cli.Streams;

/// <summary>
/// The runtime parses all of the system's CAs for its first chain of certificates, even where it is told to trust none of them. That takes
/// two thirds of a short command's time.
/// </summary>
internal static class SystemCas
{
    private static readonly string[] Variables = ["SSL_CERT_FILE", "SSL_CERT_DIR"];

    /// <summary>
    /// Makes the runtime find none, for the rest of this process. Call it before any connection: the C library does not lock the
    /// environment. The variables are restored for the programs that this one starts.
    /// </summary>
    public static void Skip()
    {
        var saved = Array.ConvertAll(Variables, Environment.GetEnvironmentVariable);
        Array.ForEach(Variables, name => Set(name, "/dev/null"));
        using var store = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        _ = store.Certificates;
        foreach (var (name, value) in Variables.Zip(saved))
        {
            Set(name, value);
        }
    }

    // OpenSSL reads the C library's environment, which Environment does not change.
    private static void Set(string name, string? value) =>
        _ = value is null ? RemoveVariable(Terminated(name)) : SetVariable(Terminated(name), Terminated(value), overwrite: 1);

    private static byte[] Terminated(string text) => Encoding.UTF8.GetBytes($"{text}\0");

    [DllImport("libc", EntryPoint = "setenv")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetVariable(byte[] name, byte[] value, int overwrite);

    [DllImport("libc", EntryPoint = "unsetenv")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int RemoveVariable(byte[] name);
}
