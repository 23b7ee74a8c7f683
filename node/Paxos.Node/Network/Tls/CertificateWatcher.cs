using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Tls;

/// <summary>Reloads the TLS files, revalidates open connections against them, and warns of expiring certificates.</summary>
internal sealed partial class CertificateWatcher(
    NodeCertificates certificates, OpenConnections connections, AuditLog audit, ILogger<CertificateWatcher> logger)
{
    /// <summary>Short, because a poll only reads a few cached kilobytes, and a certificate rotation waits for it at each node.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan WarningInterval = TimeSpan.FromDays(1);

    private readonly Dictionary<WatchedFiles, (string Text, long At)> lastWarnings = [];

    /// <summary>Loads the files, and watches them until the node stops.</summary>
    /// <exception cref="TlsFileException">A file cannot be used.</exception>
    public void Start(CancellationToken stopping)
    {
        certificates.Load();
        AuditAndWarn(certificates.Files);

        // Dialling is the certificate for outgoing peer connections.
        if (certificates is { PeerCas: not null, Dialling: { } pair } && NodeUri.ReadAll(pair.Current.Context.TargetCertificate).Count == 0)
        {
            LogMissingNodeUri(pair.File.Path);
        }

        if (certificates.Files.Any())
        {
            // A dedicated thread, so that a hung volume blocks neither the thread pool nor the shutdown.
            new Thread(() => Run(stopping)) { IsBackground = true, Name = "certificates" }.Start();
        }
    }

    private void Run(CancellationToken stopping)
    {
        while (!stopping.WaitHandle.WaitOne(Interval))
        {
            AuditAndWarn([.. certificates.Files.Where(files => files.Refresh())]);
            connections.Revalidate();
        }
    }

    private void AuditAndWarn(IEnumerable<WatchedFiles> loaded)
    {
        foreach (var files in loaded)
        {
            audit.Write(certificates.Options.Name, "local", $"read {files.File.Setting}", $"taken: {files.Summary}");
        }

        foreach (var files in certificates.Files)
        {
            Warn(files);
        }
    }

    private void Warn(WatchedFiles files)
    {
        if (files.FindWarning() is not { } text)
        {
            lastWarnings.Remove(files);
        }
        else if (!lastWarnings.TryGetValue(files, out var last) || last.Text != text
            || certificates.TimeProvider.GetElapsedTime(last.At) >= WarningInterval)
        {
            lastWarnings[files] = (text, certificates.TimeProvider.GetTimestamp());
            LogWarning(text);
        }
    }

    [LoggerMessage(3603, LogLevel.Warning, "{Warning}")]
    private partial void LogWarning(string warning);

    [LoggerMessage(
        3604,
        LogLevel.Warning,
        "The peer certificate {Path} has no paxos:// URI. Such certificates are checked by etcd's rules (CA, host, allowed names), so "
        + "whoever holds one can speak as any member. Let the peer CA issue certificates only to members, "
        + "or set --peer-cert-allowed-cn.")]
    private partial void LogMissingNodeUri(string path);
}
