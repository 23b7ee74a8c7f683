using Paxos.Etcd.Tests.Replicas;
using Paxos.Etcd.Tests.Transcripts;
using Login = Paxos.Simulator.Lifecycle.Owning.Login;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>Runs the owner's paxosctl commands, and keeps the log of a run. Its calls block, as the owner's do.</summary>
internal sealed class Terminal(TextWriter log)
{
    public const string RootPassword = "top";
    public const string Root = $"root:{RootPassword}";
    public const string Guest = "guest:visit";

    /// <summary>The certificate that etcd's port demands. It names no user, so only a password gives rights.</summary>
    public const string EtcdCertificate = "replicator";

    public void Note(string text) => log.WriteLine($"{DateTimeOffset.UtcNow:HH:mm:ss.fff} {text}");

    /// <summary>Runs a command that needs no cluster.</summary>
    public Outcome Run(string line) => Run("", [], line);

    public Outcome Run(Site site, string line, Login login = Login.Root)
    {
        var files = site.Tls!.Files;
        List<string> options = ["--endpoints", site.Urls, "--cacert", files.ClientsAuthority.TrustFile];
        if (!line.Contains("--timeout", StringComparison.Ordinal))
        {
            options.AddRange("--timeout", "3s");
        }

        if (site is EtcdSite)
        {
            options.AddRange("--cert", files.User(EtcdCertificate).CertificateFile, "--key", files.User(EtcdCertificate).KeyFile);
        }

        if (login != Login.Nobody)
        {
            options.AddRange("--user", login == Login.Root ? Root : Guest);
        }

        return Run($"{login}@{site.Ports[0]}", options, line);
    }

    private Outcome Run(string prompt, List<string> options, string line)
    {
        var outcome = new PaxosctlProgram().RunAsync([.. options, .. line.Split(' ')], input: "", lines: null).GetAwaiter().GetResult();
        Note($"    {prompt}$ {line.TrimEnd('.')} -> {outcome.ExitCode} {outcome.Error.ReplaceLineEndings(" ")}");
        return outcome;
    }
}
