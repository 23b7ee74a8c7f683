using System.Runtime.InteropServices;

namespace Paxos.Api;

/// <summary>
/// Checks that OpenSSL is installed. On Linux the runtime loads OpenSSL at the first use of any cryptography, and aborts the process if
/// there is none.
/// </summary>
public static class OpenSsl
{
    private static readonly Lazy<bool> Loaded =
        new(() => NativeLibrary.TryLoad("libssl.so.3", out _) || NativeLibrary.TryLoad("libssl.so.1.1", out _));

    public static bool IsAvailable => !OperatingSystem.IsLinux() || Loaded.Value;

    /// <summary>The error message for a missing OpenSSL.</summary>
    /// <param name="subject">The feature that needs OpenSSL, as the beginning of a sentence.</param>
    public static string Missing(string subject) => $"{subject} needs OpenSSL 3; install libssl3 (libssl.so.3 cannot be loaded).";
}
