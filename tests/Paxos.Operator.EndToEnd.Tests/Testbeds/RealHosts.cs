using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Paxos.ControlPlane.Client;
using Paxos.Processes;

namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>The Kubernetes of <c>tests/hosts/hosts.sh</c>, within which this process runs. All its tests share it.</summary>
internal static class RealHosts
{
    private const string Script = "tests/hosts/hosts.sh";

    private static readonly ConcurrentDictionary<string, Lazy<Task>> Steps = [];
    private static readonly Lazy<HttpClient> Administrator = new(() => Connect(ReadFile("admin.token")));

    /// <exception cref="InvalidOperationException">This process runs outside.</exception>
    public static string Folder => Environment.GetEnvironmentVariable("TEST_HOSTS_ENTERED")
        ?? throw new InvalidOperationException($"This test needs real hosts. Run it by: {Script} run dotnet test --no-build ...");

    /// <summary>The administrator's client, for all namespaces.</summary>
    public static ApiClient Api => new(Administrator.Value, @namespace: null);

    public static HttpClient Connect(string token) =>
        ApiClient.Connect(new Uri(ReadFile("server.url")), X509Certificate2.CreateFromPem(ReadFile("server.crt")), token);

    /// <summary>Runs a command of the script, and returns what it has printed.</summary>
    public static async Task<string> RunAsync(params string[] arguments) =>
        (await Command.RunAsync(Repository.Root, "bash", [Script, .. arguments])).Trim();

    /// <summary>Gives the hosts an image of a native program.</summary>
    /// <param name="tags">Names with tags, separated by commas. Kubelets would try to pull an image without a tag.</param>
    /// <param name="command">The program's name in the image.</param>
    /// <param name="others">Further programs, each as NAME=PATH.</param>
    public static Task AddImageAsync(string tags, string path, string command, params string[] others) =>
        OnceAsync(tags, () => RunAsync(["image", tags, $"{command}={path}", .. others]));

    /// <summary>Does a step for the first test that asks for it; the others wait for it.</summary>
    public static Task OnceAsync(string name, Func<Task> step) => Steps.GetOrAdd(name, _ => new Lazy<Task>(step)).Value;

    /// <summary>The kubelets' log files of the pods whose <c>NAMESPACE_NAME_UID</c> matches a pattern.</summary>
    public static IEnumerable<string> LogsOf(string pattern) => Directory.EnumerateDirectories(Folder, "h?")
        .SelectMany(host => Directory.EnumerateDirectories(Path.Combine(host, "log", "pods"), pattern))
        .SelectMany(pod => Directory.EnumerateFiles(pod, "*.log", SearchOption.AllDirectories));

    private static string ReadFile(string name) => File.ReadAllText(Path.Combine(Folder, name)).Trim();
}
