using System.Text.RegularExpressions;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>One way to start a store that the project ships or teaches.</summary>
/// <param name="FollowsEtcd">Whether it is etcd's command line as a page's reader types it, which promises no more than etcd does.</param>
internal sealed record Deployment(Func<Site, Task<IReadOnlyList<HostSetup>>> SetUpAsync, bool FollowsEtcd = false);

/// <summary>
/// All deployments, from the files: the samples, the charts, and the commands of the manual. What looks like one and is of no known kind
/// becomes a deployment that fails.
/// </summary>
internal sealed partial class Catalogue
{
    private const string DebSettings = "build/deb/node.yaml";

    // It starts etcd itself, and no node of this store.
    private const string WayBackToEtcd = "manifests/back-to-etcd/etcd.yaml";

    // It runs the node's program only to verify an archive, which opens no port.
    private const string Monitoring = "swarm/monitoring/stack.yml";

    private static readonly string[] SampleFolders = ["manifests", "manifests/samples", "samples/control-plane", "swarm"];
    private static readonly string[] PageFolders = ["docs", "charts", "build/archive", "samples"];

    private readonly SortedDictionary<string, Deployment> found = new(StringComparer.Ordinal);

    private Catalogue()
    {
        foreach (var path in SampleFolders.SelectMany(folder => Find(folder, "*.y*ml", SearchOption.TopDirectoryOnly)))
        {
            AddYaml(path, Read(path));
        }

        foreach (var chart in Find("charts", "Chart.yaml", SearchOption.AllDirectories).Select(path => Path.GetDirectoryName(path)!))
        {
            found[chart] = new(site => Pods.OfChartAsync(site, chart));
        }

        var settings = new Dictionary<string, string> { ["/etc/paxos/node.yaml"] = Read(DebSettings) };
        Add(DebSettings, () => [new("machine", ["paxos-node", "--config", settings.Keys.Single()]) { Files = settings }]);

        var pages = PageFolders.SelectMany(folder => Find(folder, "*.md", SearchOption.AllDirectories))
            .Where(page => !page.StartsWith("docs/internals/", StringComparison.Ordinal));
        foreach (var page in pages.Concat(Find(".", "README*.md", SearchOption.TopDirectoryOnly)))
        {
            AddPage(page);
        }
    }

    public static IReadOnlyDictionary<string, Deployment> All { get; } = new Catalogue().found;

    private static string Read(string path) => File.ReadAllText(Path.Combine(Repository.Root, path));

    private static IEnumerable<string> Find(string folder, string pattern, SearchOption depth) =>
        Directory.EnumerateFiles(Path.Combine(Repository.Root, folder), pattern, depth)
            .Select(path => Path.GetRelativePath(Repository.Root, path))
            .Where(path => !path.Contains("/node_modules/", StringComparison.Ordinal));

    private void Add(string name, Func<IReadOnlyList<HostSetup>> setUp) => found[name] = new(_ => Task.FromResult(setUp()));

    private void AddUnknown(string name) =>
        Add(name, () => throw new InvalidOperationException($"This may start a store. Tell {nameof(Catalogue)} how, or why it does not."));

    private void AddYaml(string name, string text)
    {
        var objects = YamlJson.Read(text);
        var kinds = objects.Select(one => (string?)one["kind"]).ToList();
        if (kinds.Contains("PaxosCluster"))
        {
            Add($"{name} on Kubernetes", () => Pods.OfResource(text));
            found[$"{name} on Swarm"] = new(site => Containers.OfResourceAsync(site, text));
        }
        else if (kinds is ["Pod"])
        {
            Add($"{name} as a static pod", () => Machines.OfStaticPod(objects[0]));
        }
        else if (kinds.Exists(kind => kind is "Deployment" or "StatefulSet" or "Job"))
        {
            Add(name, () => Pods.OfManifest(text));
        }
        else if (objects is [var file] && file.ContainsKey("services"))
        {
            Add(name, () => Containers.OfFile(Path.Combine(Repository.Root, name)));
        }
        else
        {
            AddUnknown(name);
        }
    }

    // Later blocks with a node's command line build on the page's prose and on the first block. They add to its cluster or vary it.
    private void AddPage(string page)
    {
        var preparation = new List<string>();
        var hasStarted = false;
        foreach (var block in CodeBlock.ReadAll(Read(page)))
        {
            var isFirst = !hasStarted;
            if (block.Language == "yaml" && WholeWorkload().IsMatch(block.Text))
            {
                AddYaml(isFirst ? page : $"{page} ({found.Count})", block.Text);
                hasStarted = true;
            }

            foreach (var command in block.Commands)
            {
                if (Preparation().IsMatch(command))
                {
                    preparation.Add(command);
                }
                else if (NodeCommand().IsMatch(command))
                {
                    hasStarted |= isFirst && TryAddNode(page, string.Join('\n', preparation), command);
                }
                else if (ToolCommand().IsMatch(command))
                {
                    AddTool(page, command);
                }
            }
        }
    }

    /// <returns>False for an excerpt, and for a node that only joins a cluster.</returns>
    private bool TryAddNode(string page, string preparation, string command)
    {
        if (command.Contains('…') || command.Contains("--join-only", StringComparison.Ordinal))
        {
            return false;
        }

        var followsEtcd = command.Split(' ').Take(2).Contains("etcd");
        found[$"{page}: {string.Join(' ', command.Split(' ').Take(4))}"] =
            new(site => Machines.OfCommandAsync(site, preparation, command), followsEtcd);
        return true;
    }

    private void AddTool(string page, string command)
    {
        var words = command.Split(' ');
        if (LocalCluster().Match(command) is { Success: true } local)
        {
            var options = local.Groups[1].Value.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            var setup = new HostSetup("machine", ["paxosctl", "local", "up", .. options]).WithoutBackups();
            Add(string.Join(' ', setup.Command), () => [setup]);
        }
        else if (words is ["docker", "run", .. var options])
        {
            Add($"{page}: docker run", () => [Containers.OfRun(options)]);
        }
        else if (words is [.., "generate", "-f", var resource, "--output-file", var stack] && found.ContainsKey($"{resource} on Swarm"))
        {
            found[stack] = found[$"{resource} on Swarm"];
        }
        else if (words is not (["kubectl", "apply", "-f", WayBackToEtcd] or ["docker", "stack", "deploy", _, Monitoring, _])
            && !UsesOnlyFiles(page, command))
        {
            AddUnknown($"{page}: {command}");
        }
    }

    // Whether a command deploys its reader's file, or one of the list as it is: a sample, a chart, or its page's resource.
    private bool UsesOnlyFiles(string page, string command)
    {
        if (command.Contains("--set", StringComparison.Ordinal) || command.Contains("--values", StringComparison.Ordinal))
        {
            // No value of the operator's chart gives it a store or reaches a node's settings.
            return command.Contains("paxos-operator", StringComparison.Ordinal);
        }

        var file = NamedFile().Match(command).Value;
        var isReadersOwn = command.Contains(" -f FILE", StringComparison.Ordinal);
        return isReadersOwn || DefaultFile().IsMatch(command) || (file.Length > 0 && found.Keys.Any(name => IsNameOf(name, file)));

        bool IsNameOf(string name, string file) => name.Split(' ')[0] == file
            || (!file.Contains('/') && name == $"{page} on Kubernetes")
            || (command.Contains("/releases/download/", StringComparison.Ordinal) && Path.GetFileName(name) == Path.GetFileName(file));
    }

    [GeneratedRegex(@"^kind: PaxosCluster$(?s:.*)\bversion:|^ *-? *image: \S*paxos-(node|etcd)", RegexOptions.Multiline)]
    private static partial Regex WholeWorkload();

    [GeneratedRegex(@"^\w+=\S+$|^paxosctl tls create ")]
    private static partial Regex Preparation();

    [GeneratedRegex(@"^(\S*/)?(paxos-node|etcd)( (?!--(help|version|check))|$)")]
    private static partial Regex NodeCommand();

    [GeneratedRegex(
        @"run\.sh(?! (stop|status))|local up|swarm (deploy|recover|generate .*--output-file)|"
        + @"docker (run|compose .*up|stack deploy|service create)|podman "
        + @"|helm (install|upgrade)|kubectl .*(apply|create -f)|systemctl (enable|start|restart)|^\w+=\S+ .*(paxos-node|etcd) ")]
    private static partial Regex ToolCommand();

    [GeneratedRegex(@"^\./run\.sh( -.*)?$|^(?:\./)?paxosctl local up(?<1>.*)$")]
    private static partial Regex LocalCluster();

    [GeneratedRegex(@"[\w./-]+\.ya?ml|charts/[\w-]+")]
    private static partial Regex NamedFile();

    // These mean documented.yaml, compose.yaml, the deb's settings and the operator's chart.
    [GeneratedRegex(
        @"^(\./run\.sh swarm|docker compose up [-\w ]*|systemctl enable --now paxos-node|helm install \S+ paxos/paxos-operator .*)$")]
    private static partial Regex DefaultFile();
}
