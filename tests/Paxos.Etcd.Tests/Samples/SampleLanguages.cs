using Paxos.Processes;

namespace Paxos.Etcd.Tests.Samples;

/// <summary>The samples of each language, ready to be started.</summary>
public sealed class SampleLanguages : IAsyncLifetime
{
    private static readonly string Folder = Path.Combine(Repository.Root, "samples");

    public static IReadOnlyList<string> All { get; } = ["csharp", "go", "python", "javascript"];

    /// <summary>The program and its first arguments.</summary>
    public static string[] CommandOf(string language, string sample) => language switch
    {
        "csharp" => [Path.Combine(Folder, "csharp", "bin", Configuration, "net10.0", "Samples"), sample],
        "go" => [Path.Combine(Repository.Root, "artifacts", "samples", "go"), sample],
        "python" => ["/usr/bin/python3", "-B", Path.Combine(Folder, "python", $"{sample}.py")],
        _ => ["node", Path.Combine(Folder, "javascript", $"{sample}.js")],
    };

    private static string Configuration => new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    public Task InitializeAsync() => Command.RunAsync(Repository.Root, "bash", "tests/samples/prepare.sh");

    public Task DisposeAsync() => Task.CompletedTask;
}
