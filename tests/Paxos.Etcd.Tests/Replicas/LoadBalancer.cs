using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Paxos.Etcd.Tests.Servers;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>Debian's HAProxy with the sample's configuration, in which only addresses and paths are replaced.</summary>
internal sealed class LoadBalancer : Site
{
    private const string Sample = "samples/haproxy/haproxy.cfg";

    private readonly string folder = ServerFolder.Create();
    private readonly ConcurrentQueue<string> log = new();
    private readonly Process process;

    public LoadBalancer(Site east, Site? west = null, Site? etcd = null)
    {
        Tls = east.Tls;
        Login = east.Login;
        Directory.CreateDirectory(folder);
        if (Tls?.Files is { } files)
        {
            var user = files.User("root");
            File.Copy(files.ClientsAuthority.TrustFile, $"{folder}/ca.crt");
            File.WriteAllLines($"{folder}/check.pem", [File.ReadAllText(user.CertificateFile), File.ReadAllText(user.KeyFile)]);
        }

        File.WriteAllText($"{folder}/haproxy.cfg", Configure(new() { ["east"] = east, ["west"] = west, ["etcd"] = etcd }));
        process = NodeRun.Start(new(EtcdPrograms.HAProxy, ["-db", "-f", $"{folder}/haproxy.cfg"]) { RedirectStandardError = true });
        process.ErrorDataReceived += (_, line) => log.Enqueue($"haproxy: {line.Data}");
        process.BeginErrorReadLine();
    }

    public override IReadOnlyList<int> Ports { get; } = [FreePorts.Take()];

    public override ClusterTls? Tls { get; }

    public Task UntilLoggedAsync(string pattern) =>
        Wait.UntilAsync($"HAProxy logs '{pattern}'", () => Task.FromResult(HasLogged(pattern)), evidence: EvidenceAsync);

    public override Task<string> EvidenceAsync() => Task.FromResult($"\n{string.Join('\n', log.TakeLast(12))}");

    public override async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private bool HasLogged(string pattern) => log.Any(line => Regex.IsMatch(line, pattern));

    private string Configure(Dictionary<string, Site?> sites)
    {
        // The sample's optional lines have no space after their "#": one for TLS, and the others for etcd.
        var text = File.ReadAllText(Path.Combine(Repository.Root, Sample));
        text = Tls is null ? text : Regex.Replace(text, "#(?=default-server)", "");
        text = sites["etcd"] is null ? text : Regex.Replace(text, "(?m)(?<=^ *)#(?! |default-server)", "");
        text = Regex.Replace(text, @"bind \S+", $"bind 127.0.0.1:{Ports[0]}").Replace("/etc/haproxy", folder, StringComparison.Ordinal);
        return Regex.Replace(text, @"(?m)^ +server (\S+) \S+", server =>
        {
            var name = server.Groups[1].Value;
            var port = sites[name[..^1]]?.Ports.ElementAtOrDefault(name[^1] - '1');
            return port > 0 ? $" server {name} 127.0.0.1:{port}" : "#";
        });
    }
}
