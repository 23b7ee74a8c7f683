using System.Runtime.Versioning;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>
/// A program in place of <c>docker</c> that knows one stack, notes what it is asked, and does at once what a real engine takes seconds
/// for. Its state is files, one for each service, so that a test can look and change.
/// </summary>
[SupportedOSPlatform("linux")]
internal sealed class FakeDocker : IDisposable
{
    private const string Script =
        """
        #!/usr/bin/env bash
        cd "$(dirname "$0")"
        echo "$*" >> calls
        if [[ -e fails ]]; then
          cat fails >&2
          exit 1
        fi
        if [[ -e conflicts-$1-$2 && $(grep -c "^$1 $2" calls) -le $(< "conflicts-$1-$2") ]]; then
          echo "Error response from daemon: rpc error: code = Unknown desc = update out of sequence" >&2
          exit 1
        fi
        last=${*: -1}
        case "$1 $2" in
          "info --format") [[ $3 == *Logging* ]] && echo json-file || cat swarm ;;
          "version --format") printf '%s\n' 28.2.2 20.10.24 ;;
          "node ls") grep -o '"ID":"[^"]*"' nodes | cut -d'"' -f4 ;;
          "node inspect") cat nodes ;;
          "volume ls") [[ ! -e volumes ]] || cat volumes ;;
          "volume inspect") [[ -e volume-labels ]] && cat volume-labels || echo null ;;
          "network ls") [[ ! -d services && ! -e network-stays ]] || echo paxos_nodes ;;
          "network inspect") cat network ;;
          "config ls") [[ ! -d configs ]] || ls configs ;;
          "config inspect") cat "configs/$last" ;;
          "config create") mkdir -p configs && cat > "configs/$5" ;;
          "config rm") (cd configs && rm "${@:3}") ;;
          "image inspect")
            grep -q "^$last " images || { echo "Error: No such image: $last" >&2; exit 1; }
            grep "^$last " images | cut -d' ' -f2- | tr ' ' '\n' ;;
          "image tag") grep -qw "$3" images || { echo "Error: No such image: $3" >&2; exit 1; } ;;
          "image ls") [[ ! -e pinned ]] || cat pinned ;;
          "pull --quiet") grep "^$last " registry >> images || { echo "pull access denied for $last" >&2; exit 1; } ;;
          "service ls") [[ ! -d services ]] || ls services ;;
          "service inspect") echo "[$(cat services/* | paste -sd,)]" ;;
          "service rm") for name in "${@:3}"; do rm "services/$name" "tasks/$name"; done ;;
          "service update")
            [[ -e keeps-labels ]] || for label in $(grep -oP -- '--label-add \K\S+' <<< "$*"); do
              sed -i "s|\"${label%%=*}\":\"[^\"]*\"|\"${label%%=*}\":\"${label#*=}\"|g" "services/$last"
            done
            image=$(grep -oP -- '--image \K\S+' <<< "$*") || exit 0
            sed -i "s|\"Image\":\"[^\"]*\"|\"Image\":\"$image\"|" "services/$last" "tasks/$last"
            sed -i "s|\"ID\":\"[^\"]*\"|\"ID\":\"task$(wc -l < calls)\"|" "tasks/$last"
            if [[ -e bad-image && $(cat bad-image) == "$image" ]]; then
              sed -i 's|"CurrentState":"[^"]*","Error":""|"CurrentState":"Rejected 1 second ago","Error":"no such file"|' "tasks/$last"
              sed -i 's|^{|{"UpdateStatus":{"State":"paused"},|' "services/$last"
            fi ;;
          "ps --quiet") [[ ! -e container ]] || cat container ;;
          "exec --interactive")
            [[ $3 != gone ]] || { echo "Error response from daemon: container gone is not running" >&2; exit 1; }
            # A container's id is the port of the test's client node.
            exec 3<> "/dev/tcp/127.0.0.1/$3"
            cat <&3 &
            cat >&3
            kill $! ;;
          "service logs") echo "$last says why" >&2 ;;
          "stack ps") cat tasks/* | grep . || { echo "nothing found in stack: $last" >&2; exit 1; } ;;
          "stack deploy")
            cat > deployed.yml
            nodes=$(sed -n '/^services:/,/^networks:/s/^  \([a-z]*[0-9]*\):$/\1/p' deployed.yml)
            echo $nodes >> deployments
            mkdir -p services tasks
            for node in $nodes; do
              for kind in services tasks; do
                [[ ! -e coming/$kind/${last}_$node ]] || mv "coming/$kind/${last}_$node" $kind
              done
              [[ ! -e tasks/${last}_$node ]] || sed -i "s|\"ID\":\"[^\"]*\"|\"ID\":\"task$(wc -l < calls)\"|" "tasks/${last}_$node"
            done ;;
        esac
        """;

    private static readonly JsonSerializerOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly string folder = Directory.CreateTempSubdirectory("paxos-engine-").FullName;

    /// <summary>An engine that manages a swarm of one and runs nothing.</summary>
    public FakeDocker()
    {
        Executable.Write(Program, Script);
        Write("swarm", """{"LocalNodeState":"active","ControlAvailable":true,"NodeID":"host1id"}""");
        WriteHosts(Host("host1id", "host1"));
        Write("network", "{}");
        Write("images", "paxos-node:0.8.0 sha256:111\npaxos-node:0.8.1 sha256:222\n");
        Write("registry", "paxos-node:0.9.0 sha256:999\n");
    }

    /// <summary>The program.</summary>
    public string Program => Path.Combine(folder, "docker");

    /// <summary>Its command lines, in order.</summary>
    public IReadOnlyList<string> Calls =>
        Path.Exists(Path.Combine(folder, "calls")) ? File.ReadAllLines(Path.Combine(folder, "calls")) : [];

    /// <summary>Which services were given another image, in order.</summary>
    public IReadOnlyList<string> Updated =>
        [.. Calls.Where(call => call.StartsWith("service update", StringComparison.Ordinal)).Select(call => call.Split('_')[^1])];

    /// <summary>What was deployed last; empty where nothing was.</summary>
    public string Deployed => Path.Exists(Path.Combine(folder, "deployed.yml")) ? Read("deployed.yml") : "";

    /// <summary>The nodes of each stack file that was deployed, in order.</summary>
    public IReadOnlyList<string> Deployments =>
        Path.Exists(Path.Combine(folder, "deployments")) ? File.ReadAllLines(Path.Combine(folder, "deployments")) : [];

    /// <summary>A host that is up.</summary>
    public static JsonObject Host(string id, string name, params string[] labels) => new()
    {
        ["ID"] = id,
        ["Spec"] = new JsonObject
        {
            ["Labels"] = new JsonObject(labels.Select(label => KeyValuePair.Create<string, JsonNode?>(label, "true"))),
            ["Availability"] = "active",
        },
        ["Description"] = new JsonObject { ["Hostname"] = name },
        ["Status"] = new JsonObject { ["State"] = "ready", ["Addr"] = "127.0.0.1" },
    };

    /// <summary>Sets the hosts of the swarm.</summary>
    public void WriteHosts(params JsonObject[] hosts) => Write("nodes", new JsonArray([.. hosts]).ToJsonString());

    /// <summary>Writes a resource with the documented nodes, whose client nodes answer from that port on, and gives its path.</summary>
    public string WriteResource(int clientPort, Func<ClusterSpec, ClusterSpec>? change = null)
    {
        Write("cluster.yaml", ClusterWriter.Write(Documented(clientPort, change)));
        return Path.Combine(folder, "cluster.yaml");
    }

    /// <summary>The documented nodes, whose client nodes answer from that port on.</summary>
    public static PaxosCluster Documented(int clientPort, Func<ClusterSpec, ClusterSpec>? change = null)
    {
        var cluster = new StackCase("documented").Read();
        var spec = cluster.Spec with { Version = "0.8.0", Publish = new PublishSpec { ClientFrom = clientPort }, Page = new() };
        return cluster with { Spec = change?.Invoke(spec) ?? spec };
    }

    /// <summary>Lets a stack run, as the engine would keep it.</summary>
    /// <param name="cluster">What it was made of.</param>
    /// <param name="image">What its nodes run; else what the resource says.</param>
    /// <param name="host">Where each runs.</param>
    /// <param name="afterDeployment">Whether each service is so only once it was deployed.</param>
    public void Run(
        PaxosCluster cluster,
        string? image = null,
        Func<string, string>? host = null,
        bool afterDeployment = false,
        Func<ServicePlan, ServicePlan>? change = null)
    {
        var place = afterDeployment ? "coming/" : "";
        Directory.CreateDirectory(Path.Combine(folder, $"{place}services"));
        Directory.CreateDirectory(Path.Combine(folder, $"{place}tasks"));
        var stack = StackGenerator.Generate(cluster);
        var name = cluster.Metadata.Name;
        foreach (var plan in stack.Services)
        {
            var service = $"{name}_{plan.Name}";
            var spec = DockerServiceSpec.FromPlan(change?.Invoke(plan) ?? plan);
            var runs = image ?? plan.Image;
            spec["TaskTemplate"]!["ContainerSpec"]!["Image"] = runs;
            spec["Labels"]![ServicePlan.ImageLabel] = plan.Image;
            Write($"{place}services/{service}", Service(service, spec));
            Write($"{place}tasks/{service}", Task(service, runs, host?.Invoke(plan.Name) ?? "host1id"));
        }
    }

    /// <summary>Lets a service run that is no node.</summary>
    public void RunForeignService()
    {
        Directory.CreateDirectory(Path.Combine(folder, "services"));
        Directory.CreateDirectory(Path.Combine(folder, "tasks"));
        var spec = new JsonObject
        {
            ["Labels"] = new JsonObject { ["owner"] = "somebody" },
            ["TaskTemplate"] = new JsonObject { ["ContainerSpec"] = new JsonObject { ["Image"] = "nginx:1" } },
        };
        Write("services/paxos_web", Service("paxos_web", spec));
        Write("tasks/paxos_web", Task("paxos_web", "nginx:1", "host1id"));
    }

    /// <summary>Writes one of the files that the program answers from.</summary>
    public void Write(string file, string text) => File.WriteAllText(Path.Combine(folder, file), text);

    /// <summary>Replaces text in one of the files that the program answers from.</summary>
    public void Change(string file, string before, string after)
    {
        var text = Read(file);
        Assert.Contains(before, text, StringComparison.Ordinal);
        Write(file, text.Replace(before, after, StringComparison.Ordinal));
    }

    /// <summary>Gives one node another image than the others have.</summary>
    public void ChangeImage(string node, string before, string after)
    {
        Change($"services/paxos_{node}", $"\"Image\":\"{before}\"", $"\"Image\":\"{after}\"");
        Change($"tasks/paxos_{node}", before, after);
    }

    /// <inheritdoc/>
    public void Dispose() => Directory.Delete(folder, recursive: true);

    private string Read(string file) => File.ReadAllText(Path.Combine(folder, file));

    // Its id is its name here.
    private static string Service(string name, JsonObject spec)
    {
        spec["Name"] = name;
        return new JsonObject { ["ID"] = name, ["Spec"] = spec }.ToJsonString(Plain) + "\n";
    }

    private static string Task(string service, string image, string host) => new JsonObject
    {
        ["ID"] = "task",
        ["Name"] = $"{service}.1",
        ["Node"] = host,
        ["Image"] = image,
        ["CurrentState"] = "Running 5 minutes ago",
        ["Error"] = "",
    }.ToJsonString(Plain) + "\n";
}
