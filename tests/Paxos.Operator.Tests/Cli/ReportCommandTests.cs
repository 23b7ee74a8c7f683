using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Time.Testing;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

/// <summary><c>operator report</c> against an API server.</summary>
[Trait("Area", "kubernetes")]
public sealed class ReportCommandTests
{
    private const string Folder = "bundle/";

    [Fact]
    public async Task The_bundle_has_all_that_belongs_to_the_cluster_and_no_credential()
    {
        await using var staged = await RunningAsync();

        var run = await RunAsync(staged);
        var files = await ReadAsync(staged);

        Assert.Equal(0, run.ExitCode);
        Assert.StartsWith("Wrote ", run.Output, StringComparison.Ordinal);
        Assert.Contains("reading pods/paxos-learner-1/node.log", run.Error, StringComparison.Ordinal);
        Golden.Check("Paxos.Operator.Tests/Cli/report-files.txt", string.Concat(files.Keys.Select(name => $"{Steady(staged, name)}\n")));
        Assert.All(files, file => Assert.DoesNotContain("hunter2", file.Value, StringComparison.Ordinal));
        Assert.Contains("promised", files["pods/paxos-acceptor1-0/node.log"], StringComparison.Ordinal);
        Assert.DoesNotContain(staged.Proxy.Faults.Requests, request => request.Resource == "secrets" || request.IsWrite);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_page_with_TLS_is_read_only_with_its_password_which_stays_out_of_the_bundle(bool mayReadSecrets)
    {
        await using var staged = await RunningAsync();
        await staged.Api.MergeAsync(Kind.Pod, "paxos-client-1", """{"metadata": {"labels": {"paxos.dev/tls": "moving"}}}""");
        await staged.AddSecretAsync("paxos-web", ("password", "hunter2"));
        staged.Proxy.Faults.Answer(request => !mayReadSecrets && request.Resource == "secrets", 403);
        staged.Proxy.PodTexts = (path, _) => path;

        await RunAsync(staged);
        var files = await ReadAsync(staged);

        Assert.Equal(
            mayReadSecrets ? "https:paxos-client-1:8000/proxy/status.json" : null,
            files.GetValueOrDefault("pods/paxos-client-1/status.json"));
        Assert.Equal("paxos-client-2:8000/proxy/status.json", files["pods/paxos-client-2/status.json"]);
        Assert.All(files, file => Assert.DoesNotContain("hunter2", file.Value, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_manifest_says_what_was_taken_out_what_was_cut_and_what_could_not_be_read()
    {
        await using var staged = await RunningAsync();
        staged.Proxy.Faults.Answer(request => request is { Resource: "configmaps" }, 403, int.MaxValue);

        await RunAsync(staged);
        var manifest = JsonNode.Parse((await ReadAsync(staged))["manifest.json"])!;

        Assert.Equal(["a value after a word such as password or token"], Redacted(manifest, "pods/paxos-acceptor1-0/node.log"));
        Assert.Equal(
            ["spec.template.spec.containers[0].env[1].value"], Redacted(manifest, $"operator/{staged.Namespace}/paxos-operator.yaml"));
        Assert.True((bool)File(manifest, "pods/paxos-client-1/node.log")["cut"]!);
        Assert.Equal(1 << 20, (int)File(manifest, "pods/paxos-client-1/node.log")["bytes"]!);
        var missing = manifest["couldNotBeRead"]!.AsArray().ToDictionary(one => (string)one!["file"]!, one => (string)one!["why"]!);
        Assert.Contains("403", missing["objects/configmaps"], StringComparison.Ordinal);
        Assert.Contains("404", missing["pods/paxos-client-2/status.json"], StringComparison.Ordinal);
        Assert.Equal("example.com/paxos-operator:0.1.0", (string?)manifest["about"]!["images"]![0]);
        Assert.NotNull((string?)manifest["about"]!["kubernetes"]);
    }

    [Fact]
    public async Task Of_a_log_that_is_too_long_the_newest_part_is_kept()
    {
        await using var staged = await RunningAsync();

        await RunAsync(staged);
        var log = (await ReadAsync(staged))["pods/paxos-client-1/node.log"];

        Assert.Equal(1 << 20, log.Length);
        Assert.EndsWith("newest", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pod_that_was_restarted_has_its_previous_log_in_it()
    {
        await using var staged = await RunningAsync();
        staged.Pods.Decide = pod => pod.Name == "paxos-learner-2"
            ? new ControlPlane.Hosts.PodState { WaitingReason = "CrashLoopBackOff", Message = "it crashes", Restarts = 3 }
            : ControlPlane.Hosts.PodState.Ready;
        await staged.Api.UntilAsync(Kind.Pod, "paxos-learner-2", pod => !pod.Is("Ready"));

        await RunAsync(staged);

        Assert.Equal("it died\n", (await ReadAsync(staged))["pods/paxos-learner-2/node.previous.log"]);
    }

    [Fact]
    public async Task A_server_that_goes_away_is_not_asked_for_ever()
    {
        await using var staged = await RunningAsync();
        staged.Proxy.PodTexts = (_, _) =>
        {
            staged.Proxy.IsAway = true;
            return null;
        };

        var run = await RunAsync(staged);
        var missing = JsonNode.Parse((await ReadAsync(staged))["manifest.json"])!["couldNotBeRead"]!.AsArray();

        Assert.Equal(0, run.ExitCode);
        Assert.True(missing.Count > 10);
        Assert.Equal(
            missing.Count - 3,
            missing.Count(one => ((string)one!["why"]!).StartsWith("skipped: the server", StringComparison.Ordinal)
                || ((string)one["why"]!).Contains("404", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task An_interrupted_report_leaves_no_file()
    {
        await using var staged = await RunningAsync();
        using var interrupt = new CancellationTokenSource();
        staged.Proxy.PodTexts = (_, _) =>
        {
            interrupt.Cancel();
            return "text";
        };

        var run = await RunAsync(staged, interrupt.Token);

        Assert.Equal(3, run.ExitCode);
        Assert.Contains("Interrupted.", run.Error, StringComparison.Ordinal);
        Assert.Equal(["kubeconfig"], Directory.EnumerateFiles(staged.Folder).Select(Path.GetFileName));
    }

    [Fact]
    public async Task A_wrong_name_of_cluster_or_file_writes_nothing()
    {
        await using var staged = await RunningAsync();

        var other = await CommandLine.RunAsync(
            staged, "operator", "report", "other", "-n", staged.Namespace, "-o", Path.Combine(staged.Folder, "bundle.tar.gz"));
        var format = await CommandLine.RunAsync(staged, "operator", "report", "paxos", "-n", staged.Namespace, "-o", "json");

        Assert.Equal(1, other.ExitCode);
        Assert.Equal(
            (2, "paxosctl: --output-file must be a name that ends in .tar.gz. It is 'json'.\n"), (format.ExitCode, format.Error));
        Assert.Equal(["kubeconfig"], Directory.EnumerateFiles(staged.Folder).Select(Path.GetFileName));
    }

    [Fact]
    public async Task The_bundle_has_the_backups_and_the_verifying_Job_with_its_log()
    {
        var world = SimulatedClusters.Settled(
            NodeLayout.Combined, spec => spec with { Backup = new() { Destination = new() { S3 = new() { Bucket = "backups" } } } });
        await using var staged = await StagedCluster.CreateAsync(world);
        await staged.MakeObjectsAsync();
        var job = ArchiveDrill.Build(world.Cluster, "00000000000000aa")!.Spec.JobTemplate;
        job.Metadata.Name = "verify";
        await staged.Api.CreateAsync(new("batch/v1", "jobs"), k8s.KubernetesJson.Serialize(job));
        await staged.Api.CreateAsync(
            new(PaxosCluster.GroupVersion, PaxosBackup.Plural),
            "apiVersion: paxos.dev/v1alpha1\nkind: PaxosBackup\nmetadata: {name: now}\nspec: {cluster: paxos}");
        job.Spec.Template.Metadata.Name = "verify-1";
        await staged.Api.CreateAsync(Kind.Pod, k8s.KubernetesJson.Serialize(job.Spec.Template));
        staged.Proxy.PodTexts = (path, _) => path;

        await RunAsync(staged);
        var files = (await ReadAsync(staged)).Keys;

        Assert.Contains("objects/paxosbackups/now.yaml", files);
        Assert.Contains("objects/jobs/verify.yaml", files);
        Assert.Single(files, file => file.StartsWith("pods/verify-", StringComparison.Ordinal));
    }

    private static async Task<StagedCluster> RunningAsync()
    {
        var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.MakeObjectsAsync();
        await staged.InstallOperatorAsync();
        await staged.RecordEventAsync("Normal", "AllNodesReady", "All 10 nodes are ready.", TimeSpan.FromMinutes(1));
        const string Own = "metadata: {name: own, labels: {paxos.dev/cluster: paxos}}";
        await staged.Api.CreateAsync(Kind.Secret, $"{Own}\nstringData: {{password: hunter2}}");
        await staged.Api.CreateAsync(Kind.ConfigMap, $"{Own}\ndata: {{password: hunter2}}");
        staged.Proxy.PodTexts = (path, query) => path switch
        {
            "paxos-client-1/log" => $"oldest{new string('x', (1 << 20) - 6)}newest",
            "paxos-client-2:8000/proxy/status.json" => null,
            _ when path.EndsWith("/log", StringComparison.Ordinal) =>
                query["previous"] == "true" ? "it died\n" : "promised; token: hunter2\n",
            _ => "{}",
        };
        staged.Proxy.Faults.ForgetRequests();
        return staged;
    }

    private static Task<CommandLine> RunAsync(StagedCluster staged, CancellationToken cancellationToken = default) => CommandLine.RunAsync(
        "paxosctl",
        new() { ["KUBECONFIG"] = staged.Kubeconfig },
        new FakeTimeProvider(staged.Now),
        ["operator", "report", "paxos", "-n", staged.Namespace, "-o", Path.Combine(staged.Folder, "bundle.tar.gz")],
        cancellationToken: cancellationToken);

    private static async Task<SortedDictionary<string, string>> ReadAsync(StagedCluster staged)
    {
        var files = new SortedDictionary<string, string>(StringComparer.Ordinal);
        await using var file = System.IO.File.OpenRead(Path.Combine(staged.Folder, "bundle.tar.gz"));
        await using var tar = new TarReader(new GZipStream(file, CompressionMode.Decompress));
        while (await tar.GetNextEntryAsync(copyData: true) is { } entry)
        {
            Assert.StartsWith(Folder, entry.Name, StringComparison.Ordinal);
            using var text = new StreamReader(entry.DataStream ?? Stream.Null);
            files.Add(entry.Name[Folder.Length..], await text.ReadToEndAsync());
        }

        return files;
    }

    private static string Steady(StagedCluster staged, string name) =>
        Regex.Replace(staged.Steady(name), "paxos-operator-[0-9a-z]+-[0-9a-z]+", "paxos-operator-POD");

    private static JsonNode File(JsonNode manifest, string name) =>
        manifest["files"]!.AsArray().Single(one => (string?)one!["file"] == name)!;

    private static IEnumerable<string> Redacted(JsonNode manifest, string name) =>
        File(manifest, name)["redacted"]!.AsArray().Select(place => (string)place!);
}
